package gossiptest

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/plugin/declare"
	"gossip/protocol"
)

var namePattern = regexp.MustCompile(`^[a-z][a-z0-9_-]*$`)

// checkProtocolRow checks the properties of a protocol's row that package declare does not check itself.
func checkProtocolRow(t testing.TB, row gossip.ProtocolInfo) {
	checkTexts(t, rowTexts{name: row.Name, summary: row.Summary, doc: row.Doc, source: row.Source})
	checkMetrics(t, row.Name, row.Metrics)
	checkKinds(t, row.Packets, nil)
	for _, kind := range row.InnerKinds {
		assert.True(t, kind.Aggregates(), "%s carries no SumWeight: make it a protocol.Kind", kind)
	}

	checkParams(t, gossip.Selection{Protocol: row}, row.AllParams())
	assert.Empty(t, NewProtocol(t, row, "").Pairing(),
		"real nodes cannot be paired, so Pairing must be NoPairing with the default parameters")
}

func checkMembershipRow(t testing.TB, row gossip.MembershipInfo, protocol gossip.ProtocolInfo) {
	checkTexts(t, rowTexts{name: row.Name, summary: row.Summary, doc: row.Doc, source: row.Source})
	require.True(t, protocol.Reliable, "pass CheckMembership a protocol that is Reliable")
	checkKinds(t, row.Packets, protocol.Packets)
	for _, kind := range row.Packets {
		assert.True(t, kind.OfMembership(), "set the Content of %s to MembersContent, or the protocol will "+
			"receive it; a kind with Parse carries a Body too", kind)
	}

	checkMetrics(t, row.Name, row.Metrics)
	if row.Prepare == nil {
		assert.Zero(t, len(row.Params)+len(row.Packets)+len(row.Metrics),
			"set Prepare: without it the peers are fixed, and Params, Packets and Metrics have no use")
		return
	}
	checkParams(t, gossip.Selection{Protocol: protocol, Membership: row}, row.FullParams())
}

// rowTexts are the texts that the rows of both protocols and memberships have.
type rowTexts struct{ name, summary, doc, source string }

func checkTexts(t testing.TB, row rowTexts) {
	assert.Regexp(t, namePattern, row.name, "set Name to one word in lower case")
	assert.NotEmpty(t, row.summary, "set Summary: one line for the help")
	assert.NotContains(t, row.summary, "\n", "Summary must be one line")
	assert.NotEmpty(t, row.doc, "set Doc: what it does and what it guarantees")
	assert.NotEmpty(t, row.source, "set Source: where it was published")
}

// checkKinds checks the packet kinds of a row. others lists the kinds that a node has in addition to these.
func checkKinds(t testing.TB, kinds, others []*gossip.PacketKind) {
	for i, kind := range kinds {
		assert.NoError(t, declare.CheckKind(kind, slices.Concat(others, kinds[:i])), "kind %s", kind)
		assert.False(t, slices.Contains(wire.ReservedVerbs(), kind.Verb), "package wire uses the verb %s", kind.Verb)
	}
}

func checkMetrics(t testing.TB, owner string, metrics []gossip.Metric) {
	var names []string
	for _, m := range metrics {
		isValidName := strings.HasPrefix(m.Name, owner+"_") && namePattern.MatchString(m.Name)
		assert.True(t, isValidName,
			"the name of the metric %q must be in lower case, and start with %q", m.Name, owner+"_")
		assert.NotContains(t, names, m.Name, "Metrics lists %s twice", m.Name)
		assert.NotEmpty(t, m.Doc, "set the Doc of the metric %s", m.Name)
		names = append(names, m.Name)
	}
}

// checkSetup checks that what Prepare returns agrees with the rows.
func checkSetup(t testing.TB, p *gossip.Protocol, _ uint64) {
	row := p.Info()
	_, hasInterval := p.Interval()
	assert.True(t, hasInterval || !row.Periodic,
		"the protocol is Periodic, so Prepare must set Setup.Interval")

	if p.Membership().Prepare != nil {
		require.True(t, p.HasMembership(), "Prepare must set MembershipSetup.New")
		require.Positive(t, p.Period(), "Prepare must set MembershipSetup.Period")
		require.True(t, p.StandingLinks() || row.Periodic,
			"the membership has no standing links, so pass CheckMembership a Periodic protocol")
	}

	node := NewSingleNode(t, p, 2)
	_, isAggregator := node.Behavior().(gossip.Aggregator)
	require.Equal(t, row.Aggregates(), isAggregator,
		"%T must implement gossip.Aggregator if, and only if, the goal is Aggregation", node.Behavior())

	_, holdsMass := node.Behavior().(gossip.MassHolder)
	require.Equal(t, isAggregator && row.Statistic == gossip.Mean, holdsMass,
		"%T must implement gossip.MassHolder if, and only if, it computes a mean", node.Behavior())

	_, isLearner := node.Behavior().(gossip.Learner)
	require.Equal(t, row.Learns(), isLearner,
		"%T must implement gossip.Learner if, and only if, the goal is Learning", node.Behavior())

	if len(row.Metrics) > 0 {
		require.Implements(t, (*protocol.Measurer)(nil), node.Behavior(), "the row has Metrics: add Measure")
	}
	if len(p.Membership().Metrics) > 0 {
		require.Implements(t, (*protocol.Measurer)(nil), node.Peers(), "the row has Metrics: add Measure")
	}
	if p.Pairing() != gossip.NoPairing {
		require.Implements(t, (*gossip.Exchanger)(nil), node.Behavior(), "with a Pairing, add ExchangeWith")
	}
}
