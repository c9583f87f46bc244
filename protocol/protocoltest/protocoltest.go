// Package protocoltest is the conformance suite for protocols and memberships. It needs no sockets, and runs in
// virtual time:
//
//	func TestConformance(t *testing.T) { protocoltest.Check(t, myProtocol, "fanout=1 delay=1s") }
package protocoltest

import (
	"testing"

	"gossip/internal/base/problem"
	"gossip/internal/sim"
	"gossip/internal/study/scenario"
	"gossip/internal/test/gossiptest"
	"gossip/protocol"
)

// Check tests a protocol with its defaults, with the parameter linger, and with each variant. A variant is a list of
// parameters, such as "mode=pull k=2". The subtests run in parallel, and with -short they use fewer seeds.
//
// Check fails unless
//
//   - the declaration is valid, and nodes start with the smallest and the largest value of each parameter;
//   - the same seed gives the same run, also through the wire format, and nodes share no state;
//   - no damaged or unexpected packet causes a panic;
//   - messages spread, runs end, and nodes cope with topics and with forgetting messages;
//   - a protocol with a [protocol.Part] copes with any index, with damaged and repeated parts, and with messages that
//     it can never rebuild, and drops the parts of messages that the node has forgotten;
//   - a Reliable protocol reaches all nodes in random schedules of lost links, crashes and restarts.
//
// Later releases may find more mistakes. For a protocol that spreads no messages, use [CheckWithoutMessages].
func Check(t *testing.T, p protocol.Protocol, variants ...string) {
	t.Helper()
	runSuite(t, gossiptest.CheckProtocol, p, variants)
}

// CheckWithoutMessages is like [Check], for a protocol that spreads no messages because it keeps its data in its own
// packets, such as a vote or an average.
//
// In place of the checks of messages, topics and parts, CheckWithoutMessages fails unless
//
//   - the nodes send packets of the protocol's Kinds, and no copy or part of a message;
//   - lost, repeated and reordered packets, broken links, crashes and restarts cause no panic;
//   - the nodes come to rest, or the protocol has a Setup.Interval or is Endless.
//
// It does not know what the protocol computes, and so cannot check the result.
func CheckWithoutMessages(t *testing.T, p protocol.Protocol, variants ...string) {
	t.Helper()
	runSuite(t, gossiptest.CheckWithoutMessages, p, variants)
}

func runSuite(t *testing.T, suite gossiptest.ProtocolCheck, p protocol.Protocol, variants []string) {
	t.Helper()
	t.Cleanup(func() { suggestCheckMembership(t, p) })
	row, err := scenario.DeclareProtocol(p)
	stopAtError(t, err)

	// Before the full suite, make a few small runs of each variant, and stop at the first mistake.
	for _, variant := range append([]string{defaults}, variants...) {
		stopAtError(t, sim.Try(gossiptest.NewProtocol(t, row, variant)))
	}

	t.Run(p.Name, func(t *testing.T) { suite(t, row, variants...) })
}

// defaults is the variant without parameters.
const defaults = ""

func stopAtError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatalf("%v\n%s", err, problem.HintOf(err))
	}
}
