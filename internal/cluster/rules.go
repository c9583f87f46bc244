package cluster

import (
	"math/rand/v2"
	"slices"

	"gossip/internal/cluster/record"
	"gossip/internal/core/tag"
	"gossip/internal/model/netmodel"
)

// Target is the nodes that a change of topics or tags is for.
type Target struct {
	IDs   []int // ascending
	IsAll bool  // the user has said "all", so the change also applies to nodes that are added later
}

// applyRules gives a new node what the user has set for all nodes, and then its own topics and tags.
func applyRules(next *record.Network, id int, o AddOptions) error {
	rules := next.Rules
	seed := next.Topology.Seed
	next.IncludeInFaults(id)
	next.LatencyTable = netmodel.PlaceAddedNodes(next.LatencyTable, id, seed)

	if span := rules.Inputs; span != nil {
		random := rand.New(rand.NewPCG(seed, uint64(id)))
		next.SetInput(id, span.Low+(span.High-span.Low)*random.Float64())
	}

	if err := next.SetTopics(id, slices.Concat(rules.Topics, o.Topics)); err != nil {
		return err
	}
	if err := next.ChangeTags([]int{id}, tag.Change{Set: rules.Tags}); err != nil {
		return err
	}
	return next.ChangeTags([]int{id}, tag.Change{Set: o.Tags})
}
