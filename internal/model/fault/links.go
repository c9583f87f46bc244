package fault

import (
	"sync"

	"gossip/internal/model/link"
)

// Links returns the links that a change is about.
func (c Change) Links() link.Set {
	switch {
	case c.Kind == Split:
		return link.Across(c.Groups)
	case c.Kind == Cut, c.Kind == CutEnd, c.Others != nil:
		return link.Directed(c.Nodes, c.Others)
	}
	return link.Touching(c.Nodes)
}

// Rule returns the rule for the links, if the change begins a fault that has one.
func (c Change) Rule() (link.Rule, bool) {
	effect := effects()[c.Kind.Fault()]
	if effect == nil {
		return link.Rule{}, false
	}
	return link.Rule{Number: c.Number, Links: c.Links(), Effect: effect, Amount: c.Factor}, true
}

// effects has the effect of each kind of fault by its name.
var effects = sync.OnceValue(func() map[string]link.Effect {
	byName := make(map[string]link.Effect)
	for _, kind := range Kinds() {
		byName[kind.Name] = kind.effect
	}
	return byName
})

// ApplyTo begins or ends the rule of a change. A reset takes no time in a timeline, so it leaves none.
func (c Change) ApplyTo(m *link.Model) {
	if rule, begins := c.Rule(); begins && c.Kind != Reset {
		m.Begin(rule)
	} else {
		m.End(c.Number)
	}
}
