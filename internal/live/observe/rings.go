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

// Rings is the whole ring as the nodes of a network see it.
type Rings struct {
	Replicas int        `json:"replicas"`
	Views    []RingView `json:"views"` // the most common first
	// The fractions of all keys on whose owner and preference list the views differ, and one such key.
	DisputedOwners float64 `json:"disputed_owners"`
	DisputedLists  float64 `json:"disputed_lists"`
	DisputedKey    string  `json:"disputed_key,omitempty"`
	Shares         []Share `json:"shares"` // in the first view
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
	Owned  float64 `json:"owned"`
	Stored float64 `json:"stored"`
	Key    string  `json:"example_key"` // one that the node owns; "" if none was found
}

// CompareRings returns the question for the ring at some nodes, or with nil at all.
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
	var members []ring.Member
	isTaken := make(map[gossip.NodeID]bool)
	for _, view := range views {
		for _, m := range view.ring.Members() {
			if !isTaken[m.ID] {
				members, isTaken[m.ID] = append(members, m), true
			}
		}
	}
	if key := ring.New(members).OwnedKeys()[gossip.NodeID(node)]; key != "" {
		return key, nil
	}
	return "", &problem.Error{Text: fmt.Sprintf("found no key that node %d owns in the rings of the nodes", node),
		Hint: "gossip locate shows which nodes have tokens, and their shares"}
}

// ringCache has rings by their digests. All tokens from all nodes would be many megabytes for each question.
type ringCache map[wire.Position]ring.Ring

// askForViews asks nodes for their digests, and then for the tokens of the rings that are not known yet.
func (known ringCache) askForViews(ctx context.Context, network *cluster.Network, nodes []int) (
	views []RingView, _ Agreement, _ error) {
	replies, agreement, err := askSome(ctx, network, nodes, ringRequest(false))
	if err != nil {
		return nil, agreement, err
	}
	byNode, answers := make(map[int]wire.RingReply), make(map[int]string)
	for _, r := range replies {
		if _, isKnown := known[r.value.Digest]; !isKnown {
			if r.value, err = Ask(ctx, network, r.node, ringRequest(true)); err != nil {
				agreement.Silent = append(agreement.Silent, r.node)
				continue
			}
			known[r.value.Digest] = r.value.Ring()
		}
		byNode[r.node], answers[r.node] = r.value, fmt.Sprint(r.value.Digest, r.value.Down)
	}
	if len(answers) == 0 || ctx.Err() != nil {
		return nil, agreement, cmp.Or(context.Cause(ctx), err)
	}
	slices.Sort(agreement.Silent)
	agreement.setAnswers(answers)
	for _, group := range groupByAnswer(answers) {
		r := byNode[group[0]]
		views = append(views, RingView{asInts(r.Members), asInts(r.Down), group, known[r.Digest]})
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
	distinct := []ring.Ring{views[0].ring}
	digests := []uint64{ring.Digest(views[0].ring.Members())}
	for _, view := range views[1:] {
		if digest := ring.Digest(view.ring.Members()); !slices.Contains(digests, digest) {
			distinct, digests = append(distinct, view.ring), append(digests, digest)
		}
	}
	if d := ring.Compare(replicas, distinct...); d.Lists > 0 {
		r.DisputedOwners, r.DisputedLists, r.DisputedKey = d.Owners, d.Lists, ring.DisputedKey(replicas, distinct...)
	}
	shares, keys := views[0].ring.Shares(replicas), views[0].ring.OwnedKeys()
	for _, m := range views[0].ring.Members() {
		r.Shares = append(r.Shares, Share{int(m.ID), len(m.Tokens), shares[m.ID].Owned, shares[m.ID].Stored, keys[m.ID]})
	}
	return r
}

// WriteGroups implements Answers.
func (r *Rings) WriteGroups(p text.Page) error {
	err := r.writeViews(p)
	r.writeMissing(p)
	return err
}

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
		writeSentence(p, "The %d nodes%s disagree on the owners of %s of the keys, and on the preference lists of %s%s:",
			r.Answered, r.whichNodes(), percent(r.DisputedOwners), percent(r.DisputedLists), example)
	}
	rows := [][]string{{"RING OF", "DOWN", "NODES", "SEEN BY"}}
	for _, v := range r.Views {
		rows = append(rows, []string{text.Ranges(v.Members), cmp.Or(p.NodeList(v.Down), "-"),
			strconv.Itoa(len(v.SeenBy)), p.NodeList(v.SeenBy)})
	}
	return writeRows(p, rows)
}

// WriteText writes the different views, and the shares in the most common one.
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
		writeSentence(p, "Node %s owns the most keys, %.2f times the mean", p.Node(largest.Node),
			largest.Owned*float64(len(r.Shares)))
	}
	r.writeMissing(p)
	return err
}

func percent(fraction float64) string { return text.Fixed(100*fraction, 2) + "%" }
