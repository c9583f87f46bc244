package everyday

import (
	"hash/crc32"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/files/nodename"
	"gossip/internal/model/fault"
	"gossip/topology"
)

// seedFor derives the seed with which a topic or a tag draws its nodes.
func seedFor(name string, seed uint64) uint64 { return seed ^ uint64(crc32.ChecksumIEEE([]byte(name))) }

// chooseSubscribers parses the values of start-network --subscribe, and returns the topics of each node, and the
// topics that are for all nodes. The random subscribers of a topic are drawn with a seed derived from the topic's name.
// So they stay the same if the user adds or removes a --subscribe for another topic.
func chooseSubscribers(values []string, graph *topology.Graph, seed uint64) (
	topics map[int][]string, forAll []string, _ error) {
	topics = make(map[int][]string)
	names := nodename.FromFile(graph.FileInfo())
	all := slices.Collect(graph.IDs())

	for _, arg := range values {
		topic, which, hasNodes := strings.Cut(arg, "=")
		if !hasNodes {
			which = "all"
		}
		if err := gossip.CheckTopic(topic); err != nil {
			return nil, nil, problem.Usagef("--subscribe %q: %v", arg, err).
				WithHint("use TOPIC or TOPIC=NODES, such as blocks=1..4, and repeat the flag for several topics")
		}

		ids, _, err := fault.ChooseNodes(which, names, all, fault.DegreesIn(graph), seedFor(topic, seed))
		if err != nil {
			return nil, nil, problem.Wrap(problem.AsUsage(err), "--subscribe %q", arg)
		}

		if fault.MeansAll(which) {
			forAll = append(forAll, topic)
		}
		for _, id := range ids {
			if _, exists := graph.Index(id); !exists {
				return nil, nil, problem.Usagef("--subscribe %q: there is no node %d", arg, id).
					WithHint("the nodes are " + text.Ranges(all))
			}
			topics[id] = append(topics[id], topic)
		}
	}
	return topics, forAll, nil
}
