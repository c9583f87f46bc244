package scenario

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/files/nodename"
	"gossip/internal/model/fault"
	"gossip/topology"
)

// among is the value of --among.
type among struct {
	words string         // the text of the flag; "" means all nodes
	names nodename.Table // the node names that words may use
}

// keyword returns the text of the flag in the spelling of amongKeywords.
func (a among) keyword() string {
	word := strings.ToLower(strings.TrimSpace(a.words))
	if word == "healthy" {
		return "unaffected"
	}
	return word
}

// areHubs reports whether the flag selects the nodes with the most peers.
func (a among) areHubs() bool {
	nodes, _ := fault.ParseDraw(a.words, a.names)
	return nodes.AreHubs()
}

var amongKeywords = []string{"affected", "unaffected", "healthy", "reachable", "unreachable"}

const amongHint = "give one of these: affected, unaffected, reachable, unreachable, node IDs such as 3,7,10..20, " +
	"a percentage, or hubs such as '10% hubs'"

// setAmong reads --among, and checks that it selects at least one node. The check uses the arbitrary seed 0.
func (s *Scenario) setAmong(setup *Setup, _ Combination) error {
	setup.among = among{words: s.Text("among"), names: s.names()}
	if setup.among.words == "" {
		return nil
	}

	timeline, _ := setup.Faults.Timeline(setup.Topology.N, 0) // setFaults has checked the plan
	affected := setup.Faults.Affected(timeline)
	ids, err := setup.measuredNodes(affected, nil, 0)
	if err != nil {
		return problem.Wrap(problem.AsUsage(err), "--among %q", setup.among.words)
	}

	// A sweep over a fault may begin with a point at which the fault affects no node, such as 0%.
	isSweptToNothing := len(s.FaultAxes) > 0 && len(affected) == 0
	if len(ids) > 0 || isSweptToNothing {
		return nil
	}

	hints := map[string]string{
		"affected": "add a --fault that names some nodes",
		"unaffected": "the faults name all nodes; in a cut, write rest for the healthy side, " +
			"and in a partition omit it",
		"unreachable": "give the fraction of the nodes that accept links, like --reachable 0.1",
	}
	hint := cmp.Or(hints[setup.among.keyword()], amongHint)
	return problem.Usagef("--among %q selects no node", setup.among.words).WithHint(hint)
}

// measuredNodes returns the nodes that --among selects, for runspec.Config.Among. Nil means all nodes. affected lists
// the nodes that the faults affect, ascending.
func (s *Setup) measuredNodes(affected []int, degrees fault.Degrees, seed uint64) ([]int, error) {
	if s.among.words == "" {
		return nil, nil
	}

	n := s.Topology.N
	all, _ := fault.ParseIDs("all", n) // the IDs from 1 to n
	isAffected := func(id int) bool {
		_, found := slices.BinarySearch(affected, id)
		return found
	}

	switch word := s.among.keyword(); word {
	case "affected":
		return slices.DeleteFunc(all, func(id int) bool { return !isAffected(id) }), nil
	case "unaffected":
		return slices.DeleteFunc(all, isAffected), nil
	case "reachable", "unreachable":
		count, isDial := s.Topology.Values["reachable"] // only the topology dial has this parameter
		if !isDial {
			return nil, problem.Usagef("in topology %s, all nodes accept links", topology.UsualName(s.Topology.Kind)).
				WithHint("use the topology dial with --reachable")
		}
		if count <= 1 { // up to 1, the parameter is a fraction of the nodes, and not a count
			count = math.Round(count * float64(n))
		}
		if word == "reachable" { // the reachable nodes have the lowest IDs
			return all[:int(count)], nil
		}
		return all[int(count):], nil
	}

	// Any other text selects nodes in the syntax of a fault. Hubs are the same nodes as in the faults of the run, but
	// random nodes are independent of these.
	if !s.among.areHubs() {
		seed = gossip.Scramble(seed) + amongDraws
	}
	ids, _, err := fault.ChooseNodes(s.among.words, s.among.names, all, degrees, seed)
	if err == nil && len(ids) > 0 && slices.Max(ids) > n {
		err = problem.Usagef("there is no node %d in a network of %s", slices.Max(ids), text.Amount(n, "node"))
	}
	if err != nil && s.among.names.Len() == 0 { // with named nodes, the error's own hint suggests a name
		err = problem.WithHint(err, text.Suggest(s.among.words, amongKeywords, amongHint))
	}
	return ids, err
}
