package node

import (
	"bufio"
	"context"
	"slices"
	"strings"

	"gossip/internal/core/gossip"
	"gossip/internal/core/sample"
	"gossip/internal/core/tag"
	"gossip/internal/core/wire"
)

func handleSample(ctx context.Context, n *Node, payload []byte, out *bufio.Writer) error {
	query, err := wire.ParseSample(payload)
	if err != nil {
		return invalid(err)
	}

	result := wire.SampleReply{Node: n.cfg.ID, Peers: []wire.SampledPeer{}, Tags: query.Filter}
	if len(query.Filter) > 0 {
		result.Incomplete = n.fetchState(ctx)
	}

	n.do(func(d *driver) {
		candidates := d.candidates(query.Filter)
		if len(candidates) == 0 {
			return
		}

		sampler := d.samplers.For(strings.Join(query.Filter, " "))
		for _, m := range sampler.Sample(candidates, query.Count, query.Order, d.core.Rand()) {
			peer := wire.SampledPeer{ID: int(m.ID), Age: m.Age, NodeTags: d.describeTags(int(m.ID))}
			if peer.ID == d.cfg.ID {
				peer.Addr = d.cfg.Addr
			} else {
				peer.Addr = d.addrOf(m.ID)
			}
			result.Peers = append(result.Peers, peer)
		}
	})
	return reply(out, result)
}

// candidates returns the live members that a filter selects. If the filter is not empty, the node itself is a
// candidate too, since it can offer a service like any other node.
func (d *driver) candidates(filter tag.Filter) (live []sample.Candidate) {
	for _, m := range d.members() {
		if m.State == gossip.Alive {
			live = append(live, sample.Candidate{ID: m.ID, Age: d.core.Age(m, d.clock.now)})
		}
	}
	if len(filter) == 0 {
		return live
	}

	if !d.draining {
		live = append(live, sample.Candidate{ID: d.core.ID()})
	}
	return slices.DeleteFunc(live, func(m sample.Candidate) bool {
		tags := d.tagsOf(int(m.ID))
		return !filter.Matches(tag.Texts(tags))
	})
}
