package protocoltest

import (
	"testing"

	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
	"gossip/internal/study/scenario"
	"gossip/internal/test/gossiptest"
	"gossip/protocol"
)

// CheckMembership is like [Check], for a membership; see [protocol.Viewer]. It tests the membership with its defaults
// and with each variant, such as "view=5 swap=2".
//
// CheckMembership fails unless
//
//   - the declaration is valid, and nodes start with the smallest and the largest value of each parameter;
//   - the same seed gives the same run, also through the wire format, and nodes share no state;
//   - no damaged or unexpected packet causes a panic, such as one whose list is empty or too long, repeats an ID, or
//     has the receiver or the ID 0 in it;
//   - each view has only other nodes, and each of them once;
//   - without faults, the overlay stays connected from a ring, a star and a random graph, and messages spread over it;
//   - a node that joins later or restarts finds peers;
//   - unless the membership is Periodic, views become mutual, also after broken links and crashes.
//
// A membership need not detect failures, or repair an overlay that faults have split. Later releases may find more
// mistakes.
func CheckMembership(t *testing.T, p protocol.Protocol, variants ...string) {
	t.Helper()
	row, err := scenario.DeclareMembership(p)
	stopAtError(t, err)
	spreader, err := catalog.LookupProtocol("antientropy") // it reaches all nodes over any connected overlay
	stopAtError(t, err)

	var withFullNames []string
	for _, variant := range append([]string{defaults}, variants...) {
		variant = gossiptest.WithFullNames(t, row, variant)
		stopAtError(t, sim.Try(gossiptest.NewProtocolOver(t, row, spreader, variant)))
		withFullNames = append(withFullNames, variant)
	}

	t.Run(p.Name, func(t *testing.T) { gossiptest.CheckMembership(t, row, spreader, withFullNames...) })
}

// suggestCheckMembership logs a hint if a test has failed for a protocol that is also valid as a membership.
func suggestCheckMembership(t *testing.T, p protocol.Protocol) {
	if !t.Failed() {
		return
	}
	if _, err := scenario.DeclareMembership(p); err == nil {
		t.Logf("%s has a method View; if it is a membership, test it with protocoltest.CheckMembership", p.Name)
	}
}
