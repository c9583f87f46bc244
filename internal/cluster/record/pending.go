package record

import (
	"slices"
	"strconv"
	"strings"

	"gossip/internal/core/wire"
)

// Pending names what commands have changed in the record of a node, but not yet in its process. The process is sent the
// recorded values of only these peers and topics, so that it keeps the changes that clients have made.
type Pending struct {
	Peers      Selection `json:"peers,omitempty"`      // the IDs of the peers to add or to remove
	Topics     Selection `json:"topics,omitempty"`     // the topics to add or to remove
	Conditions bool      `json:"conditions,omitempty"` // faults have changed the conditions of the node's links
}

// HasPeer reports whether the link to a peer is to be added or removed.
func (p Pending) HasPeer(id int) bool { return p.Peers != "" && p.Peers.Has(strconv.Itoa(id)) }

// A Selection is Everything, or a set of words that are separated by spaces. Unlike a slice, it keeps Node comparable.
type Selection string

// Everything selects all peers or all topics.
const Everything Selection = "*"

// Has reports whether a word is selected.
func (s Selection) Has(word string) bool {
	return s == Everything || strings.Contains(" "+string(s)+" ", " "+word+" ")
}

// With returns the selection with some more words.
func (s Selection) With(words ...string) Selection {
	all := append(strings.Fields(string(s)), words...)
	if slices.Contains(all, string(Everything)) {
		return Everything
	}

	slices.Sort(all)
	return Selection(strings.Join(slices.Compact(all), " "))
}

// PendingOf returns the pending changes of a node that exists, for the caller to change them.
func (r *Network) PendingOf(id int) *Pending {
	at, _ := r.Position(id)
	return &r.Nodes[at].Pending
}

// markEdge makes the edge between two nodes pending at both ends.
func (r *Network) markEdge(a, b int) {
	r.PendingOf(a).Peers = r.PendingOf(a).Peers.With(strconv.Itoa(b))
	r.PendingOf(b).Peers = r.PendingOf(b).Peers.With(strconv.Itoa(a))
}

// MarkUndo makes everything pending in which the record differs from failed, the record of a change that has failed
// after some nodes may have received it.
func (r *Network) MarkUndo(failed *Network) {
	for i, node := range r.Nodes {
		changed, _ := failed.Node(node.ID)
		pending := &r.Nodes[i].Pending

		var peerIDs []string
		for _, peer := range inOnlyOne(r.plainPeers(node), failed.plainPeers(changed)) {
			peerIDs = append(peerIDs, strconv.Itoa(peer.ID))
		}
		pending.Peers = pending.Peers.With(peerIDs...)
		pending.Topics = pending.Topics.With(inOnlyOne(node.TopicList(), changed.TopicList())...)
	}
}

// inOnlyOne returns the symmetric difference of two sets, in any order.
func inOnlyOne[T wire.Peer | string](a, b []T) []T {
	all := slices.Concat(a, b)
	counts := make(map[T]int)
	for _, element := range all {
		counts[element]++
	}
	return slices.DeleteFunc(all, func(element T) bool { return counts[element] > 1 })
}

// ConvertUntold replaces Node.Untold by Node.Pending. Earlier releases did not record what a node had missed, so
// everything is pending.
func (r *Network) ConvertUntold() {
	for i, node := range r.Nodes {
		if node.Untold {
			r.Nodes[i].Untold = false
			r.Nodes[i].Pending = Pending{Peers: Everything, Topics: Everything, Conditions: true}
		}
	}
}
