package fault

import (
	"gossip/internal/model/link"
)

// Links returns the links that a change affects.
func (c Change) Links() link.Set {
	switch {
	case c.Kind == Split:
		return link.Across(c.Groups)
	case c.Kind == Lag:
		return link.Toward(c.Nodes)
	case c.IsBothWays:
		return link.Mutual(c.Nodes, c.Others)
	case c.Kind == Cut, c.Kind == CutEnd, c.hasTwoSides(): // a Lose and its RuleEnd can have two sides too
		return link.Directed(c.Nodes, c.Others)
	}
	return link.Touching(c.Nodes)
}

// Rule returns the rule for the links, if the change begins a fault that has one.
func (c Change) Rule() (link.Rule, bool) {
	r := link.Rule{Number: c.Number}
	switch {
	case c.Kind == Split, c.Kind == Reset:
		r.Effect = link.Separate
	case c.Kind == Cut:
		r.Effect = link.Cut
	case c.Kind == Lose && c.IsOnUDP:
		r.Effect = link.LoseDatagrams
		r.Amount = c.Percent / 100
	case c.Kind == Lose:
		r.Effect = link.Lose
		r.Amount = c.Percent / 100
	case c.Kind == Slow:
		r.Effect = link.Slow
		r.Amount = c.Factor
	case c.Kind == Lag:
		r.Effect = link.Lag
		r.Amount = float64(c.Delay)
	default:
		return link.Rule{}, false
	}

	r.Links = c.Links()
	return r, true
}

// ApplyTo updates a model for a change. If the change begins a fault, ApplyTo adds the fault's rule. If the change ends
// a fault, ApplyTo removes the fault's rule. A Reset adds no rule: it takes no time in a timeline, so no later change
// would remove the rule.
//
// If the change ends a Slow or a Lag, ApplyTo returns the links that have become faster. Otherwise it returns nil.
func (c Change) ApplyTo(m *link.Model) (faster link.Filter) {
	if rule, begins := c.Rule(); begins && !c.Kind.IsInstant() {
		m.Begin(rule)
		return nil
	}
	return m.End(c.Number) // does nothing if the fault has no rule
}
