package observe

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/ring"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
)

// Rings holds the views that the nodes of a network have of the whole ring.
type Rings struct {
	Replicas int        `json:"replicas"`
	Views    []RingView `json:"views"` // the most common view first

	DisputedOwners float64 `json:"disputed_owners"`        // the fraction of keys whose owner differs between views
	DisputedLists  float64 `json:"disputed_lists"`         // the fraction of keys whose preference list differs
	DisputedKey    string  `json:"disputed_key,omitempty"` // an example of a key on which the views differ

	Shares []Share `json:"shares"` // each member's share in the most common view
	Agreement
}

// RingView is one ring, with the nodes that see it.
type RingView struct {
	Members []int `json:"members"` // the nodes with tokens
	Down    []int `json:"down"`
	SeenBy  []int `json:"seen_by"`

	ring ring.Ring
}

// Share is a ring.Share with its node.
type Share struct {
	Node   int     `json:"node"`
	Tokens int     `json:"tokens"`
	Owned  float64 `json:"owned"`       // the fraction of the keys that the node owns
	Stored float64 `json:"stored"`      // the fraction of the keys whose preference list includes the node
	Key    string  `json:"example_key"` // a key that the node owns; "" if none was found
}

// CompareRings returns a Question that asks the given nodes for their ring. If nodes is nil, it asks all nodes.
func CompareRings(nodes []int, replicas int) Question {
	known := ringCache{}
	return func(ctx context.Context, network *cluster.Network) (Answers, error) {
		views, agreement, err := known.askForViews(ctx, network, nodes)
		if err != nil {
			return nil, err
		}
		return newRings(views, replicas, agreement), nil
	}
}

// KeyOwnedBy returns a key that a node owns once all nodes know each other's tokens.
func KeyOwnedBy(ctx context.Context, network *cluster.Network, node int) (string, error) {
	views, _, err := ringCache{}.askForViews(ctx, network, nil)
	if err != nil {
		return "", err
	}

	var members []ring.Member // the members of all views together
	isListed := make(map[gossip.NodeID]bool)
	for _, view := range views {
		for _, m := range view.ring.Members() {
			if !isListed[m.ID] {
				isListed[m.ID] = true
				members = append(members, m)
			}
		}
	}

	if key := ring.New(members).OwnedKeys()[gossip.NodeID(node)]; key != "" {
		return key, nil
	}
	return "", problem.Newf(problem.Failed, "found no key that node %d owns in the rings of the nodes", node).
		Offer("to see which nodes have tokens, and their shares", "locate")
}

// ringCache holds rings by their digests. Without it, each question would fetch all tokens from all nodes, which
// can be many megabytes.
type ringCache map[wire.Position]ring.Ring

// askForViews asks nodes for their digests, and then for the tokens of the rings that are not known yet.
func (known ringCache) askForViews(ctx context.Context, network *cluster.Network, nodes []int) (
	views []RingView, _ Agreement, _ error) {
	const digestOnly, withTokens = false, true
	replies, agreement, err := askSome(ctx, network, nodes, ringRequest(digestOnly))
	if err != nil {
		return nil, agreement, err
	}

	byNode := make(map[int]wire.RingReply)
	answers := make(map[int]string)
	for _, r := range replies {
		if _, isKnown := known[r.value.Digest]; !isKnown {
			// Replace the whole first reply, because the node's ring may have changed since that reply.
			if r.value, err = Ask(ctx, network, r.node, ringRequest(withTokens)); err != nil {
				agreement.Silent = append(agreement.Silent, r.node)
				continue
			}
			known[r.value.Digest] = r.value.Ring()
		}
		byNode[r.node] = r.value
		answers[r.node] = fmt.Sprint(r.value.Digest, r.value.Down)
	}
	if len(answers) == 0 || ctx.Err() != nil {
		return nil, agreement, cmp.Or(context.Cause(ctx), err) // err is from the last request for tokens
	}

	slices.Sort(agreement.Silent)
	agreement.setAnswers(answers)
	for _, group := range groupByAnswer(answers) {
		r := byNode[group[0]]
		views = append(views, RingView{
			Members: asInts(r.Members),
			Down:    asInts(r.Down),
			SeenBy:  group,
			ring:    known[r.Digest],
		})
	}
	return views, agreement, nil
}

func ringRequest(withTokens bool) func(*client.Client, context.Context) (wire.RingReply, error) {
	return func(c *client.Client, ctx context.Context) (wire.RingReply, error) {
		return c.Ring(ctx, wire.RingRequest{Tokens: withTokens})
	}
}

func asInts(ids gossip.PeerList) []int { return gossip.PeerIDs(&ids) }

func newRings(views []RingView, replicas int, a Agreement) *Rings {
	r := &Rings{Replicas: replicas, Views: views, Shares: []Share{}, Agreement: a}
	distinct := distinctRings(views)
	if d := ring.Compare(replicas, distinct...); d.Lists > 0 {
		r.DisputedOwners = d.Owners
		r.DisputedLists = d.Lists
		r.DisputedKey = ring.DisputedKey(replicas, distinct...)
	}

	mostCommon := views[0].ring
	shares := mostCommon.Shares(replicas)
	keys := mostCommon.OwnedKeys()
	for _, m := range mostCommon.Members() {
		r.Shares = append(r.Shares, Share{
			Node:   int(m.ID),
			Tokens: len(m.Tokens),
			Owned:  shares[m.ID].Owned,
			Stored: shares[m.ID].Stored,
			Key:    keys[m.ID],
		})
	}
	return r
}

// distinctRings returns the rings of the views without repetitions. Views that differ only in which nodes are down
// have the same ring.
func distinctRings(views []RingView) []ring.Ring {
	var distinct []ring.Ring
	var digests []uint64
	for _, view := range views {
		if digest := ring.Digest(view.ring.Members()); !slices.Contains(digests, digest) {
			distinct = append(distinct, view.ring)
			digests = append(digests, digest)
		}
	}
	return distinct
}

// WriteGroups implements Answers.
func (r *Rings) WriteGroups(p text.Page) error {
	err := r.writeViews(p)
	r.writeMissing(p)
	return err
}

// writeViews says whether the nodes agree. If they do not, it adds a table of the views.
func (r *Rings) writeViews(p text.Page) error {
	switch {
	case r.Answered == 1:
		p.Printf("As %s sees it:\n", p.FullName(r.Views[0].SeenBy[0]))
		return nil
	case r.Agree:
		p.Printf("All %d nodes%s agree:\n", r.Answered, r.whichNodes())
		return nil
	case r.DisputedLists == 0:
		p.Printf("The %d nodes%s disagree only on which nodes are down:\n", r.Answered, r.whichNodes())
	default:
		example := ""
		if r.DisputedKey != "" {
			example = ", such as " + r.DisputedKey
		}
		writeSentence(p,
			"The %d nodes%s disagree on the owners of %s of the keys, and on the preference lists of %s%s:",
			r.Answered, r.whichNodes(), percent(r.DisputedOwners), percent(r.DisputedLists), example)
	}

	rows := [][]string{{"RING OF", "DOWN", "NODES", "SEEN BY"}}
	for _, v := range r.Views {
		down := cmp.Or(p.NodeList(v.Down), "-")
		rows = append(rows, []string{text.Ranges(v.Members), down, strconv.Itoa(len(v.SeenBy)), p.NodeList(v.SeenBy)})
	}
	return writeRows(p, rows)
}

// WriteText writes the different views, and the shares in the most common view.
func (r *Rings) WriteText(p text.Page) error {
	if err := r.writeViews(p); err != nil {
		return err
	}
	if !r.Agree {
		p.Printf("\nThe shares in the first of these rings:\n")
	}

	var t text.Table
	t.Row("NODE", "STATE", "TOKENS", "OWNS", "STORES", "EXAMPLE KEY")
	for _, s := range r.Shares {
		state := "up"
		if slices.Contains(r.Views[0].Down, s.Node) {
			state = "down"
		}
		t.Row(p.Node(s.Node), state, strconv.Itoa(s.Tokens), percent(s.Owned), percent(s.Stored), cmp.Or(s.Key, "-"))
	}
	err := t.Write(p)

	if len(r.Shares) > 1 {
		largest := slices.MaxFunc(r.Shares, func(a, b Share) int { return cmp.Compare(a.Owned, b.Owned) })
		timesMean := largest.Owned * float64(len(r.Shares)) // the mean share is 1 / len(r.Shares)
		writeSentence(p, "Node %s owns the most keys, %.2f times the mean", p.Node(largest.Node), timesMean)
	}
	r.writeMissing(p)
	return err
}

func percent(fraction float64) string { return text.Fixed(100*fraction, 2) + "%" }
