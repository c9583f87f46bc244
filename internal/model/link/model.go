package link

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/core/wire"
)

// Model has the settings of the links, and the rules that are in force. It is not safe for concurrent use.
type Model struct {
	Settings
	zones []int // the zone of each node, by index; nil if there are no zones

	within Sampler // the latency between nodes of the same zone
	across Sampler // the latency between nodes of different zones
	jitter Sampler // the delay that is added to a latency from the table

	withoutRules Conditions // the conditions of a link to which no rule applies
	result       Conditions // the buffer that applyRules fills and returns
	rules        []Rule     // the rules in force, in the order in which they began
}

// NewModel returns a model without rules. zones has the zone of each node by index, or is nil.
func NewModel(s Settings, zones []int) Model {
	return Model{
		Settings:     s,
		zones:        zones,
		within:       s.Latency.Sampler(),
		across:       cmp.Or(s.Between, s.Latency).Sampler(),
		jitter:       s.Jitter.Sampler(),
		withoutRules: s.conditions(),
	}
}

// Begin puts a rule in force.
func (m *Model) Begin(r Rule) { m.rules = append(m.rules, r) }

// End removes the rule with the given number, if there is one. If its effect was Slow or Lag, End returns the links
// that are faster without the rule. Otherwise it returns nil. The result is valid until the next Begin or End.
func (m *Model) End(number int) (faster Filter) {
	i := slices.IndexFunc(m.rules, func(r Rule) bool { return r.Number == number })
	if i < 0 {
		return nil
	}
	ended := m.rules[i]
	m.rules = slices.Delete(m.rules, i, i+1)

	if !ended.lengthensDelay(m.withoutRules) {
		return nil
	}

	// A link does not get faster if another rule still delays it at least as much.
	return func(from, to int) bool {
		return ended.Links.Has(from, to) && ended.lengthensDelay(*m.Conditions(from, to))
	}
}

// A Filter reports whether it selects the direction from one node to another.
type Filter func(from, to int) bool

// HasRules reports whether a rule is in force.
func (m *Model) HasRules() bool { return len(m.rules) > 0 }

// CrossesZones reports whether two nodes are in different zones.
func (m *Model) CrossesZones(a, b int) bool { return m.zones != nil && m.zones[a] != m.zones[b] }

// Delay returns the latency from one node to another: a constant, plus a draw from the sampler.
func (m *Model) Delay(from, to int) (time.Duration, *Sampler) {
	if m.Table != nil {
		if measured, ok := m.Table.Between(from, to); ok {
			return measured, &m.jitter
		}
	}
	if m.CrossesZones(from, to) {
		return 0, &m.across
	}
	return 0, &m.within
}

// Conditions returns what the settings and the rules do to a packet from one node to another. The simulator calls it
// for each packet, so it returns a pointer into the model instead of a copy. The result is valid until the next call,
// and must not be changed.
func (m *Model) Conditions(from, to int) *Conditions {
	if len(m.rules) == 0 {
		return &m.withoutRules
	}
	return m.applyRules(from, to)
}

func (m *Model) applyRules(from, to int) *Conditions {
	c := &m.result
	*c = m.withoutRules

	for i := range m.rules {
		r := &m.rules[i]
		if !r.Links.Has(from, to) {
			continue
		}

		wasDropped := c.Drops()
		lossBefore := c.Loss + c.DatagramLoss
		r.Effect(c, r.Amount)

		// See Conditions.Cause. Once a rule drops all packets, it remains the cause.
		raisesLoss := c.Loss+c.DatagramLoss > lossBefore
		if !wasDropped && (c.Drops() || raisesLoss) {
			c.Cause = r.Number
		}
	}
	return c
}

// Wire returns all that a real node must know about its link to another node.
func (m *Model) Wire(from, to int) wire.Conditions {
	c := m.Conditions(from, to)
	fixedPart, sampler := m.Delay(from, to)

	w := c.toWire()
	w.Latency = sampler.Plus(fixedPart).Times(c.Factor).TextOrEmpty()
	w.Processing = m.Processing.TextOrEmpty()
	w.Upload = m.Uploads.Of(from)
	return w
}
