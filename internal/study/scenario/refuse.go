package scenario

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/netmodel"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
)

// protocolClass is the class of protocols that a flag is for.
type protocolClass uint8

const (
	anyProtocol protocolClass = iota
	spreading                 // protocols that spread messages
	aggregating               // protocols that compute a mean
	contacting                // protocols whose nodes choose a peer and contact it
)

// protocolsWhere lists the names of the protocols for which a condition holds.
func protocolsWhere(holds func(gossip.ProtocolInfo) bool) []string {
	var names []string
	for _, info := range catalog.Protocols() {
		if holds(info) {
			names = append(names, info.Name)
		}
	}
	return names
}

func contactingProtocols() []string {
	return protocolsWhere(func(info gossip.ProtocolInfo) bool { return info.Style == gossip.Periodic })
}

func relayLimitProtocols() []string {
	return protocolsWhere(func(info gossip.ProtocolInfo) bool { return info.Style == gossip.RepeatedFlooding })
}

// checkModel refuses flags of the other model of time.
func (s *Scenario) checkModel() error {
	for _, q := range s.quantities {
		switch {
		case s.IsGiven(q.flag) && q.model == asynchronous && s.Synchronous:
			return problem.Usagef("--%s cannot be used with --synchronous", q.flag).
				WithHint("synchronous rounds do not model delays; omit one of the two flags")
		case s.IsGiven(q.flag) && q.model == synchronous && !s.Synchronous:
			return problem.Usagef("--%s applies only to synchronous rounds", q.flag).
				WithHint("add --synchronous")
		}
	}
	for _, flag := range []string{netmodel.LatencyMatrixFlag, netmodel.RTTMatrixFlag} {
		if s.IsGiven(flag) && s.Synchronous {
			return problem.Usagef("--%s cannot be used with --synchronous", flag).
				WithHint("synchronous rounds do not model delays; omit one of the two flags")
		}
	}
	if s.datagrams && s.Synchronous {
		return problem.Usagef("--datagrams cannot be used with --synchronous").
			WithHint("synchronous rounds do not model packet reordering; omit one of the two flags")
	}
	return nil
}

func (s *Scenario) checkProtocol(protocol *gossip.Protocol) error {
	for _, q := range s.quantities {
		if !s.IsGiven(q.flag) || q.String() == "false" && q.flag != "priority" { // which is on by default
			continue
		}
		switch info := protocol.Info(); {
		case q.class == spreading && !info.SpreadsMessages(), q.class == aggregating && !info.Aggregates():
			return meaninglessError("--"+q.flag, protocol)
		case q.class == contacting && !protocol.ContactsPeers():
			return noContactsError("--"+q.flag, protocol)
		}
	}
	if s.IsGiven("settle") && !s.IsGiven("membership") && !s.anyProtocolSettles() {
		return noMembershipError("--settle")
	}
	if s.IsGiven("values") && !protocol.Info().Aggregates() {
		return meaninglessError("--values", protocol)
	}
	return s.dataFlags.CheckProtocol(protocol.Info())
}

// anyProtocolSettles reports whether a protocol of the sweep has a warm-up.
func (s *Scenario) anyProtocolSettles() bool {
	return slices.ContainsFunc(s.protocols(), func(info gossip.ProtocolInfo) bool {
		protocol, err := catalog.NewProtocol(info.Name, nil)
		return err == nil && protocol.Settle() > 0
	})
}

// meaninglessError says that a flag or metric is only for another kind of protocol: they spread messages,
// compute a mean, or train a model.
func meaninglessError(what string, protocol *gossip.Protocol) *problem.Error {
	info := protocol.Info()
	if info.Learns() {
		return problem.Usagef("protocol %s trains a model, so %s does not apply", info.Name, what).
			WithHint("omit it; --data sets what the nodes learn from")
	}
	if info.Aggregates() {
		return problem.Usagef("protocol %s computes a %s and spreads no messages, so %s does not apply",
			info.Name, info.Statistic, what).WithHint("omit it; --values sets the values to average")
	}
	return problem.Usagef("protocol %s spreads messages and computes no mean, so %s does not apply",
		info.Name, what).
		WithHint("omit it, or choose --protocol " + text.Or(protocolsWhere(gossip.ProtocolInfo.Aggregates)))
}

func noMembershipError(what string) error {
	return problem.Usagef("%s needs a membership protocol, but the peers are static", what).
		WithHint("omit it, or add --membership NAME; gossip describe-membership lists the names")
}

func noContactsError(flag string, protocol *gossip.Protocol) error {
	name := protocol.Info().Name
	if pairing := protocol.Pairing(); pairing != "" {
		return problem.Usagef("protocol %s with pairing=%s chooses the pairs centrally, so %s does not apply",
			name, pairing, flag).
			WithHint("omit it, or let the nodes choose their peers: gossip describe-protocol " + name)
	}
	if protocol.Info().Style == gossip.Periodic {
		return problem.Usagef("with these parameters, protocol %s chooses no peers to contact, so %s does not apply",
			name, flag).WithHint("omit it, or change the parameters: gossip describe-protocol " + name)
	}
	return problem.Usagef("protocol %s does not contact peers periodically, so %s does not apply",
		name, flag).WithHint("omit it, or choose --protocol " + text.Or(contactingProtocols()))
}

// CanHave reports whether runs of the point can have a value of a metric.
func (p *Point) CanHave(m sim.Metric) bool {
	if p.lacksMessagesFor(m) || p.lacksCorruptionFor(m) || p.lacksSignaturesFor(m) || p.lacksLiarsFor(m) ||
		p.lacksUrgentFor(m) {
		return false
	}
	if m.NeedsWrites() {
		return len(p.Setup.Writes) > 0
	}
	if m.Owner() != "" {
		return m.IsAmong(p.Setup.Protocol.Metrics())
	}
	if m.NeedsMembership() {
		return p.Setup.Protocol.HasMembership() && !p.lacksZonesFor(m)
	}
	return m.Possible(p.Setup.Protocol.Info(), p.Setup.Topology.N) && !p.lacksZonesFor(m)
}

// lacksMessagesFor reports whether a metric needs messages, and --messages is 0.
func (p *Point) lacksMessagesFor(m sim.Metric) bool {
	count, given := p.Values["messages"]
	return given && count.Int() == 0 && m.NeedsMessages()
}

func (p *Point) lacksCorruptionFor(m sim.Metric) bool {
	return m.NeedsCorruption() && !p.Setup.Faults.Has(fault.Corrupt)
}

func (p *Point) lacksSignaturesFor(m sim.Metric) bool {
	return m.NeedsSignatures() && !p.Setup.Signed && p.spreads()
}

func (p *Point) lacksZonesFor(m sim.Metric) bool {
	return m.NeedsZones() && !p.Setup.Topology.HasZones()
}

// tooManyNodesFor reports whether the point could have a metric if it had fewer nodes.
func (p *Point) tooManyNodesFor(m sim.Metric) bool {
	return !p.CanHave(m) && !p.lacksZonesFor(m) && !p.lacksCorruptionFor(m) && !p.lacksLiarsFor(m) &&
		!p.lacksUrgentFor(m) && m.Possible(p.Setup.Protocol.Info(), 1)
}

// CheckMetrics refuses metrics that no run can have, and notes those that some points cannot have.
func (w *Sweep) CheckMetrics() error {
	for _, m := range w.Scenario.Metrics {
		if err := w.checkMetric("--metrics", m); err != nil {
			return err
		}
	}
	if w.Scenario.Metric == "" {
		return nil
	}
	m, err := lookupMetric(w.Scenario.Metric)
	if err != nil {
		return problem.Usagef("--metric: %v", err)
	}
	return w.checkMetric("--metric", m)
}

func (w *Sweep) checkMetric(flag string, m sim.Metric) error {
	var lacking []Point    // points that cannot have it
	var protocols []string // their protocols
	for _, p := range w.Points {
		if p.CanHave(m) {
			continue
		}
		lacking = append(lacking, p)
		if name := p.Setup.Protocol.Info().Name; !slices.Contains(protocols, name) {
			protocols = append(protocols, name)
		}
	}
	note := fmt.Sprintf("the metric %s does not apply to %s", m.Name, text.And(protocols))
	switch {
	case len(lacking) == 0:
		return nil
	case len(lacking) == len(w.Points):
		return lacking[0].metricError(flag+" "+m.Name, m)
	case lacking[0].lacksMessagesFor(m):
		note = "points with --messages 0 have no " + m.Name
	case lacking[0].lacksSignaturesFor(m):
		note = "the metric " + m.Name + " applies only to signed runs"
	case m.Owner() != "":
		note = "the metric " + m.Name + " applies only to " + m.Owner()
	case lacking[0].lacksZonesFor(m):
		note = "the metric " + m.Name + " applies only to topologies with zones"
	case m.NeedsMembership():
		note = "membership metrics do not apply to --membership static"
	case lacking[0].tooManyNodesFor(m):
		note = "aggregation bytes are not counted in very large networks, so some points have no " + m.Name
	}
	w.addNote(note)
	return nil
}

// metricError says why no point can have a metric.
func (p *Point) metricError(what string, m sim.Metric) error {
	err := meaninglessError(what, p.Setup.Protocol)
	switch {
	case m.NeedsLearning():
		return problem.Usagef("protocol %s trains no model, so %s does not apply", p.Setup.Protocol.Info().Name,
			what).WithHint("omit it, or choose --protocol " + text.Or(protocolsWhere(gossip.ProtocolInfo.Learns)))
	case p.lacksCorruptionFor(m) && p.spreads():
		return problem.Usagef("%s needs nodes that change texts", what).
			WithHint("omit it, or add --fault 'corrupt 10%'")
	case p.lacksLiarsFor(m):
		return problem.Usagef("%s needs nodes that lie", what).WithHint("omit it, or add --fault 'lie 1%'")
	case p.Aggregates() && m.IsOfAggregation():
		info := p.Setup.Protocol.Info()
		return problem.Usagef("protocol %s computes a %s, so %s does not apply", info.Name, info.Statistic, what).
			WithHint("omit it; gossip help metrics describes all metrics")
	case m.Owner() != "":
		return problem.Usagef("%s is measured only by %s", what, m.Owner()).
			WithHint("omit it, or add --" + m.Owner())
	case p.lacksMessagesFor(m):
		return problem.Usagef("%s needs messages, but --messages is 0", what).
			WithHint("omit it, or publish a message: --messages 1")
	case p.lacksSignaturesFor(m):
		return problem.Usagef("%s needs signatures, but the messages are not signed", what).
			WithHint("omit it, or add --signed")
	case p.lacksUrgentFor(m):
		return noUrgentError(what)
	case m.NeedsWrites():
		return problem.Usagef("%s needs writes to the shared state, but the run has none", what).
			WithHint("add --write 'set color green'")
	case p.lacksZonesFor(m):
		return fault.NoZonesError(p.Setup.Topology.Kind, what)
	case m.NeedsMembership():
		return noMembershipError(what)
	case p.tooManyNodesFor(m):
		return problem.Usagef("aggregation bytes are not counted in a network of %s, so %s is not available",
			text.Count(p.Setup.Topology.N, "node"), what).
			WithHint("omit it, or simulate fewer nodes")
	case p.Aggregates():
		possible := slices.DeleteFunc(AggregateMetrics(), func(name string) bool {
			return !MetricNamed(name).Possible(p.Setup.Protocol.Info(), 1)
		})
		return err.WithHint("omit it, or choose from " + text.And(possible))
	case p.Learns():
		return err.WithHint("omit it, or choose another, such as test_error; see gossip help simulate-metrics")
	}
	return err
}

// RelayLimitNote returns a note if a relay limit is given, but no protocol of the sweep uses it; else "".
func (w *Sweep) RelayLimitNote() string {
	given, used := false, false
	for _, p := range w.Points {
		given = given || p.Setup.Load.Relays > 1
		used = used || p.Setup.Protocol.Info().Style == gossip.RepeatedFlooding
	}
	if used || !given {
		return ""
	}
	return "note: --relays has no effect: the relay limit applies only to protocol " +
		text.And(relayLimitProtocols())
}

// parseMetrics reads names of metrics, separated by commas.
func parseMetrics(text string) ([]sim.Metric, error) {
	var chosen []sim.Metric
	for name := range strings.SplitSeq(text, ",") {
		m, err := lookupMetric(strings.TrimSpace(name))
		if err != nil {
			return nil, err
		}
		if slices.Contains(chosen, m) {
			return nil, fmt.Errorf("%s is listed twice", name)
		}
		chosen = append(chosen, m)
	}
	return chosen, nil
}

func MetricNames(metrics []sim.Metric) []string {
	var names []string
	for _, m := range metrics {
		names = append(names, m.Name)
	}
	return names
}

func lookupMetric(name string) (sim.Metric, error) {
	names := MetricNames(sim.Metrics())
	if i := slices.Index(names, name); i >= 0 {
		return sim.Metrics()[i], nil
	}
	if near := text.Nearest(name, names); name != "" && len(near) > 0 {
		return sim.Metric{}, fmt.Errorf("unknown metric %q; did you mean %s?", name, text.Or(near))
	}
	return sim.Metric{}, fmt.Errorf("unknown metric %q; the metrics are %s", name, strings.Join(names, ", "))
}

// MetricNamed returns a metric that is known to exist.
func MetricNamed(name string) sim.Metric {
	m, _ := lookupMetric(name)
	return m
}

// AggregateMetrics lists the metrics of protocols that compute a mean. Very large networks lack some of them.
func AggregateMetrics() []string {
	return MetricNames(slices.DeleteFunc(slices.Clone(sim.Metrics()), func(m sim.Metric) bool {
		aggregation := gossip.ProtocolInfo{Goal: gossip.Aggregation}
		return m.NeedsMembership() || m.NeedsWrites() || m.NeedsLiars() || !m.Possible(aggregation, 1)
	}))
}
