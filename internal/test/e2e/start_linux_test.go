package e2e

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gossip/internal/cluster"
	"gossip/internal/plugin/catalog"
	"gossip/internal/test/testenv"
)

// Aggregating nodes send at once, so they must have the faults of their links from their start.
func TestNoPacketEscapesTheLossAtTheStart(t *testing.T) {
	t.Parallel()
	l := newLab(t)
	l.start("line -n 4 --protocol averaging --param interval=1ms --loss 1")
	for id := 1; id <= 4; id++ {
		require.EqualValues(t, id, *l.status(id).Estimate)
	}
}

// A startCase is a way to start a network, and the line that publishes its first message.
type startCase struct {
	protocol, membership string
	flags, request       string
}

// startCases lists each protocol that spreads messages under each membership that it accepts, once without and once
// with a topic and a latency. Those that keep a mesh come first.
func startCases() []startCase {
	var withMesh, others []startCase
	for _, row := range catalog.Protocols() {
		for _, membership := range catalog.Memberships() {
			protocol, err := catalog.NewProtocolOver(membership.Name, row.Name, nil)
			if err != nil || !row.SpreadsMessages() {
				continue
			}

			cases := []startCase{
				{row.Name, membership.Name, "--subscribe t --latency 100ms", `/PUBLISH {"topic":"t","text":"first"}`},
				{row.Name, membership.Name, "", "/NEW first"},
			}
			if protocol.KeepsMesh() {
				withMesh = append(withMesh, cases...)
			} else {
				others = append(others, cases...)
			}
		}
	}
	return slices.Concat(withMesh, others)
}

func TestTheFirstMessageLeavesItsOrigin(t *testing.T) {
	t.Parallel()
	cases := startCases()
	for _, number := range testenv.Cases(t, 4, len(cases)) {
		c := cases[number]
		flags := fmt.Sprintf("--protocol %s --membership %s %s", c.protocol, c.membership, c.flags)
		sub(t, flags, func(l *lab) {
			l.start("-n 4 " + flags)
			l.checkMessageLeaves(c.request)
		})
	}
}

func TestTheFirstMessageAfterAResumeLeavesItsOrigin(t *testing.T) {
	t.Parallel()
	l := newLab(t)
	l.start("-n 4 --durable --protocol gossipsub --subscribe t --latency 100ms")
	l.do("stop-network")
	l.do("start-network --resume")
	l.checkMessageLeaves(`/PUBLISH {"topic":"t","text":"first"}`)
}

// checkMessageLeaves sends a request to node 1 at once, and waits until another node holds the message.
func (l *lab) checkMessageLeaves(request string) {
	require.Contains(l, l.say(1, request+"\n"), `"id":"first_`)

	network := l.network()
	testenv.Until(l.T, func() error {
		others := network.Survey(l.Context())[1:]
		if !slices.ContainsFunc(others, func(node cluster.NodeInfo) bool { return node.Messages > 0 }) {
			return errors.New("only the origin has the message")
		}
		return nil
	})
}
