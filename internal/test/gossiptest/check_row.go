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
)

var (
	namePattern = regexp.MustCompile(`^[a-z][a-z0-9_-]*$`)
	verbPattern = regexp.MustCompile(`^/[A-Z]+$`)
)

// reservedVerbs are the verbs of package wire, which begin lines that are not packets.
var reservedVerbs = []string{
	wire.VerbNew, wire.VerbRelay, wire.VerbGet, wire.VerbPeers, wire.VerbRemove, wire.VerbOpen,
	wire.VerbStatus, wire.VerbPost, wire.VerbMessages, wire.VerbConnect, wire.VerbReplace, wire.VerbReady,
	wire.VerbStop, wire.VerbAwait, wire.VerbTrace, wire.VerbDeliveries, wire.VerbWatch, wire.VerbMembers,
	wire.VerbSample, wire.VerbWrite, wire.VerbRead, wire.VerbInput, wire.VerbKeep, wire.VerbAt, wire.VerbFrom,
	wire.VerbPublish, wire.VerbSubscribe, wire.VerbUnsubscribe, wire.VerbTag, wire.VerbUntag, wire.VerbUrgent,
	wire.VerbLocate, wire.VerbRing, wire.VerbEvict, wire.VerbDeflate,
}

func checkProtocolRow(t testing.TB, row gossip.ProtocolInfo) {
	checkTexts(t, rowTexts{name: row.Name, summary: row.Summary, doc: row.Doc, source: row.Source})
	assert.True(t, row.Goal >= gossip.BestEffort && row.Goal <= gossip.Learning,
		"set Goal to BestEffort, Reliable, Aggregation or Learning")
	assert.True(t, row.Style >= gossip.Flooding && row.Style <= gossip.Periodic,
		"set Style to Flooding, RepeatedFlooding, Reactive or Periodic")
	checkKinds(t, row.Packets, gossip.CoreKinds())
	for _, kind := range row.Packets {
		assert.True(t, kind.Content <= gossip.ValueContent, "the Content of %s belongs to the core or to "+
			"memberships: use SignalContent, NoticesContent, BodyContent, SumWeightContent or ValueContent, "+
			"and send messages as gossip.Relay", kind)
		assert.True(t, kind.Parse == nil || kind.Content == gossip.BodyContent,
			"%s has Parse, so set its Content to BodyContent", kind)
		assert.True(t, !kind.CarriesMass || kind.Aggregates(),
			"%s has CarriesMass, so set its Content to SumWeightContent or ValueContent", kind)
	}
	checkMetrics(t, row.Name, row.Metrics)
	require.NotNil(t, row.Prepare, "set Prepare: it returns the function that creates the Behavior of a node")
	checkParams(t, gossip.Selection{Protocol: row}, row.AllParams())
	assert.Empty(t, NewProtocol(t, row, "").Pairing(),
		"real nodes cannot be paired, so Pairing must be NoPairing with the default parameters")
}

func checkMembershipRow(t testing.TB, row gossip.MembershipInfo, protocol gossip.ProtocolInfo) {
	checkTexts(t, rowTexts{name: row.Name, summary: row.Summary, doc: row.Doc, source: row.Source})
	require.True(t, protocol.Goal == gossip.Reliable, "pass CheckMembership a protocol whose goal is Reliable")
	checkKinds(t, row.Packets, slices.Concat(gossip.CoreKinds(), protocol.Packets))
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

// checkKinds checks the kinds of a row. The others are those that a node has besides them.
func checkKinds(t testing.TB, kinds, others []*gossip.PacketKind) {
	for i, kind := range kinds {
		require.NotNil(t, kind, "Packets has a nil entry")
		assert.Regexp(t, namePattern, kind.Name, "set the Name of each kind to one word in lower case")
		assert.Regexp(t, verbPattern, kind.Verb, "the Verb of %s must be a slash and capital letters", kind)
		assert.False(t, slices.Contains(reservedVerbs, kind.Verb),
			"package wire uses the verb %s for other lines: give %s another Verb", kind.Verb, kind)
		assert.True(t, kind.Content != gossip.BodyContent || kind.Parse != nil,
			"%s has BodyContent, so set its Parse", kind)
		for _, other := range slices.Concat(others, kinds[:i]) {
			require.NotSame(t, other, kind, "remove %s from Packets: the node has this kind already", kind)
			owner := "another kind of this row or its protocol"
			if slices.Contains(gossip.CoreKinds(), other) {
				owner = "a kind of the core"
			}
			assert.NotEqual(t, other.Verb, kind.Verb, "%s and %s have the same Verb: change it", kind, owner)
			assert.NotEqual(t, other.Name, kind.Name, "%s and %s have the same Name: change it", kind, owner)
		}
	}
}

func checkMetrics(t testing.TB, owner string, metrics []gossip.Metric) {
	var names []string
	for _, m := range metrics {
		assert.True(t, strings.HasPrefix(m.Name, owner+"_") && namePattern.MatchString(m.Name),
			"the name of the metric %q must be in lower case, and start with %q", m.Name, owner+"_")
		assert.NotContains(t, names, m.Name, "Metrics lists %s twice", m.Name)
		assert.NotEmpty(t, m.Doc, "set the Doc of the metric %s", m.Name)
		names = append(names, m.Name)
	}
}

// checkSetup checks that what Prepare returns agrees with the rows.
func checkSetup(t testing.TB, protocol *gossip.Protocol, _ uint64) {
	row := protocol.Info()
	_, hasInterval := protocol.Interval()
	assert.True(t, hasInterval || row.Style != gossip.Periodic,
		"the style is Periodic, so Prepare must set ProtocolSetup.Interval")
	if protocol.Membership().Prepare != nil {
		require.True(t, protocol.HasMembership(), "Prepare must set MembershipSetup.New")
		require.Positive(t, protocol.Period(), "Prepare must set MembershipSetup.Period")
		require.True(t, protocol.StandingLinks() || row.Style == gossip.Periodic,
			"the membership has no standing links, so pass CheckMembership a Periodic protocol")
	}
	node := NewSingleNode(t, protocol, 2)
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
		require.Implements(t, (*gossip.Measurer)(nil), node.Behavior(), "the row has Metrics: add Measure")
	}
	if len(protocol.Membership().Metrics) > 0 {
		require.Implements(t, (*gossip.Measurer)(nil), node.Peers(), "the row has Metrics: add Measure")
	}
	if protocol.Pairing() != gossip.NoPairing {
		require.Implements(t, (*gossip.Exchanger)(nil), node.Behavior(), "with a Pairing, add ExchangeWith")
	}
}
