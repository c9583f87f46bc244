package flood

import (
	"cmp"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/internal/core/slab"
	"gossip/protocol"
)

// counters say how often each stored message crossed each link of a node.
type counters struct {
	first  linkCounts                 // the counters of the message at position 0
	more   *slab.Chunks[linkCounts]   // the counters of the later messages: message i is at index i-1
	memory *slab.Allocator[linkCount] // the allocator of counters, shared with the other nodes of the arena

	linkChanges uint32 // the number of times that a link came up or went down
}

// linkCounts says how often one message crossed each link of the node.
type linkCounts struct {
	// counts has one entry for each peer, in the order that the peer list had when the message arrived. The entries of
	// peers that were added later are at the end.
	counts []linkCount

	// exhaustedIn is the epoch in which relay found the message exhausted, or 0 if that has not happened. A message is
	// exhausted when every peer has been sent as many copies as the relay limit allows. For the rest of that epoch,
	// relay has nothing to send.
	exhaustedIn uint32
}

// linkCount says how often a message was sent to one peer, and accepted from it.
type linkCount struct {
	peer           protocol.NodeID
	sent, accepted uint8
}

// prepare returns the setup for nodes whose counters share one allocator.
func prepare(protocol.Values) (protocol.Setup, error) {
	memory := new(slab.Allocator[linkCount])
	newNode := func() protocol.Behavior { return &flood{counters: counters{memory: memory}} }
	return protocol.Setup{New: newNode}, nil
}

// countsOf returns the counters of the message at position i, and creates them on first use.
func (f *flood) countsOf(e gossip.InnerEnv, i int) *linkCounts {
	c := &f.first
	if i > 0 {
		for f.moreCounts().Len() < i {
			f.more.Add(linkCounts{})
		}
		c = f.more.At(i - 1)
	}

	if c.counts == nil {
		c.counts = f.memory.Take(e.Peers().Len())
		for k := range c.counts {
			c.counts[k].peer = e.Peers().At(k)
		}
	}
	return c
}

// moreCounts returns f.more, and creates it on first use.
func (f *flood) moreCounts() *slab.Chunks[linkCounts] {
	if f.more == nil {
		f.more = new(slab.Chunks[linkCounts])
	}
	return f.more
}

// Forgot drops the counters of the messages that have left the store.
func (f *flood) Forgot(e protocol.Env) {
	firstStored := gossip.Inner(e).Store().Start()
	f.moreCounts().DropBefore(firstStored - 1) // message i is at index i-1
}

// countScanLimit is the number of counters up to which a linear scan is faster than a binary search.
const countScanLimit = 16

// at returns the counter for a peer, and adds one if there is none. hint is a guess at the index of the counter, and
// is tried first. In a long list, a binary search comes next. That search can miss, because the list is usually but
// not always in ascending order of the peers, so a linear scan comes last.
func (c *linkCounts) at(peer protocol.NodeID, hint int) *linkCount {
	if hint < len(c.counts) && c.counts[hint].peer == peer {
		return &c.counts[hint]
	}

	if len(c.counts) > countScanLimit {
		k, found := slices.BinarySearchFunc(c.counts, peer, func(l linkCount, id protocol.NodeID) int {
			return cmp.Compare(l.peer, id)
		})
		if found {
			return &c.counts[k]
		}
	}

	for k := range c.counts {
		if c.counts[k].peer == peer {
			return &c.counts[k]
		}
	}

	c.counts = append(c.counts, linkCount{peer: peer})
	return &c.counts[len(c.counts)-1]
}

// epoch numbers the periods between link changes. It starts at 1, so that 0 can mean no epoch.
func (f *flood) epoch() uint32 { return f.linkChanges + 1 }

// isExhausted reports whether a message is known to have no copy left for any of the current peers.
func (f *flood) isExhausted(c *linkCounts) bool { return c.exhaustedIn == f.epoch() }

// markExhausted notes that a message has no copy left for any peer. The mark holds until a link changes.
func (f *flood) markExhausted(c *linkCounts) { c.exhaustedIn = f.epoch() }

// LinkChanged starts a new epoch, because a new peer may have joined that has not been sent any copies.
func (f *flood) LinkChanged(_ protocol.Env, _ protocol.NodeID, _ protocol.LinkChange) {
	f.linkChanges++
}

// Prefetch reads the counters of the first message, so that the processor loads them into its cache before the
// simulator needs them. The result has no meaning.
func (f *flood) Prefetch() int {
	counts := f.first.counts
	if len(counts) == 0 {
		return 0
	}
	return int(counts[0].sent + counts[len(counts)-1].sent) // the two ends may be in different cache lines
}
