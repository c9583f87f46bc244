package measure

import (
	"cmp"
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/model/settings"
)

// scope says which runs have a metric.
type scope struct {
	needs, wants    []*settings.Need // the conditions of the metric; see Metric.Needs and Metric.Wants
	isSimulatedOnly bool             // real processes do not measure the metric
}

// The scopes of the built-in metrics.
var (
	always    = &scope{}
	spreading = &scope{
		needs: []*settings.Need{settings.Spreading, settings.MessagesOrWrites},
		wants: []*settings.Need{settings.Messages},
	}
	aggregation  = always.with(settings.Aggregation)
	training     = always.with(settings.Learning)
	membership   = always.with(settings.Membership)
	verdicts     = membership.with(listingMembers)
	crashes      = &scope{needs: verdicts.needs, wants: []*settings.Need{settings.Crash}}
	ofGraph      = &scope{}
	observed     = always.simulated() // the scope of the metrics of users' observers
	ofOverlay    = always.with(settings.Membership)
	sharedState  = always.with(settings.Writes)
	bytesCounted = always.with(&settings.Need{
		Holds: func(n *settings.Network) bool { return !n.Protocol.Info().Aggregates() || n.Nodes < SkipBytesFrom },
		Error: func(what string, n *settings.Network) error {
			return problem.Usagef("aggregation bytes are not counted in a network of %s, so %s is not available",
				text.Count(n.Nodes, "node"), what).WithHint("omit it, or simulate fewer nodes")
		},
	})
)

// countingRounds is the scope of the metric rounds. Its first need gives the right hint to a user who asks how many
// rounds a message takes.
var countingRounds = always.with(&settings.Need{
	Holds: func(n *settings.Network) bool { return !n.Protocol.Info().SpreadsMessages() },
	Error: func(what string, _ *settings.Network) error {
		return problem.Usagef("%s counts the rounds of an aggregation", what).
			WithHint("for the rounds that a message takes, use t_100 or t_last with --synchronous")
	},
}).with(settings.Aggregation).simulated()

// listingMembers is the condition that the membership says more about other nodes than which of them are peers.
var listingMembers = &settings.Need{
	Holds: func(n *settings.Network) bool { return !n.Protocol.Membership().IsAdded },
	Error: func(what string, n *settings.Network) error {
		name := n.Protocol.Membership().Name
		return problem.Usagef("membership %s reports only its view, so %s does not apply", name, what).
			WithHint("dead_links and view_accuracy show how soon it drops crashed nodes")
	},
}

// probing is the condition that the membership sends probes.
var probing = &settings.Need{
	Holds: func(n *settings.Network) bool { return n.Protocol.Membership().SendsProbes },
	Error: func(what string, n *settings.Network) error {
		name := n.Protocol.Membership().Name
		return problem.Usagef("membership %s sends no probes, so %s does not apply", name, what).
			WithHint("omit it, or use --membership swim")
	},
}

// The conditions that an aggregation computes a mean, or a median.
var (
	ofMean   = statisticNeed(gossip.Mean)
	ofMedian = statisticNeed(gossip.Median)
)

// with returns a copy of the scope that has one more need.
func (s scope) with(need *settings.Need) *scope {
	s.needs = append(slices.Clip(s.needs), need)
	return &s
}

// simulated returns a copy of the scope that is limited to simulated runs.
func (s scope) simulated() *scope {
	s.isSimulatedOnly = true
	return &s
}

func statisticNeed(statistic gossip.Statistic) *settings.Need {
	return &settings.Need{
		Holds: func(n *settings.Network) bool { return n.Protocol.Info().Statistic == statistic },
		Error: func(what string, n *settings.Network) error {
			info := n.Protocol.Info()
			return problem.Usagef("protocol %s %s, so %s does not apply", info.Name, info.Task.Work, what).
				WithHint("omit it; gossip help metrics describes all metrics")
		},
	}
}

// Needs returns the conditions that a run must meet to have the metric. Otherwise, asking for the metric is an error.
func (m Metric) Needs() []*settings.Need {
	if m.scope != nil {
		return m.scope.needs
	}

	// The metric belongs to a protocol or a membership, which the run must use.
	usesOwner := &settings.Need{
		Holds: func(n *settings.Network) bool { return m.IsAmong(n.Protocol.Metrics()) },
		Error: func(what string, _ *settings.Network) error {
			return problem.Usagef("%s is measured only by %s", what, m.Owner()).
				WithHint("omit it, or add --" + m.Owner())
		},
	}
	if m.IsAmong(liarMetrics()) {
		return []*settings.Need{settings.Liars, usesOwner}
	}
	return []*settings.Need{usesOwner}
}

// Wants returns further conditions of the metric. If they are not met, the user gets a note instead of an error.
func (m Metric) Wants() []*settings.Need { return cmp.Or(m.scope, always).wants }

// HasNeed reports whether a condition is among the needs of the metric.
func (m Metric) HasNeed(need *settings.Need) bool { return slices.Contains(m.Needs(), need) }

// IsSimulatedOnly reports whether real processes never measure the metric.
func (m Metric) IsSimulatedOnly() bool { return cmp.Or(m.scope, always).isSimulatedOnly }

// SkipBytesFrom is a number of nodes. In a network of this size or larger, the bytes of aggregation packets are not
// counted, because formatting the numbers in these packets would take longer than everything else.
const SkipBytesFrom = 10_001
