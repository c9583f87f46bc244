package gossip

import (
	"fmt"
	"strings"
	"time"
)

// Setting is a parameter with its value.
type Setting struct {
	Name  string
	Value string
}

// Protocol is a protocol and the membership below it, with their parameters set. Any number of nodes can
// share it.
type Protocol struct {
	info   ProtocolInfo // its Params end with the FullParams of the membership
	values values
	create func() protocolState

	membership       MembershipInfo
	createMembership func(contacts Peers) membership // nil for static
	standingLinks    bool
	period           time.Duration
}

// NewProtocol returns a protocol with the given parameters. The others have their defaults. An empty
// name means the default protocol. The error is a *ParamError.
func NewProtocol(name string, params map[string]string) (*Protocol, error) {
	return NewProtocolOver(Static, name, params)
}

// NewProtocolOver is NewProtocol with a membership. The parameters are for both, see MembershipInfo.FullName.
// Without standing links the default protocol is hybrid.
func NewProtocolOver(membership, name string, given map[string]string) (_ *Protocol, err error) {
	p := new(Protocol)
	if p.membership, err = LookupMembership(membership); err != nil {
		return nil, err
	}
	params := make(map[string]string)
	for param, text := range given {
		params[p.membership.FullName(param, name)] = text
	}
	if len(params) < len(given) {
		return nil, &ParamError{"a parameter is given twice",
			"use either its short name or its full name, not both"}
	}
	if err := p.prepareMembership(params); err != nil {
		return nil, err
	}
	if name == "" && !p.standingLinks {
		name = "hybrid"
	}
	if p.info, err = LookupProtocol(name); err != nil {
		return nil, err
	}
	p.info.Params = append(p.info.Params, p.membership.FullParams()...)
	if err := p.checkNames(params); err != nil {
		return nil, err
	}
	if p.values, err = parseParams("protocol", p.info.Name, p.info.Params, params); err != nil {
		return nil, err
	}
	if err := p.checkTogether(); err != nil {
		return nil, err
	}
	p.create = p.info.prepare(p.values)
	if create, linger := p.create, p.Linger(); linger > 0 {
		p.create = func() protocolState { return &lingering{protocolState: create(), linger: linger} }
	}
	return p, nil
}

func (p *Protocol) prepareMembership(params map[string]string) error {
	m := p.membership
	byFullName, err := parseParams("membership", m.Name, m.FullParams(), params)
	if err != nil {
		return err
	}
	v := make(values)
	for name, value := range byFullName {
		v[strings.TrimPrefix(name, m.Name+"_")] = value
	}
	p.createMembership, p.standingLinks = m.prepare(v)
	p.period = v.duration("interval")
	return nil
}

// checkTogether refuses settings that do not go with each other.
func (p *Protocol) checkTogether() error {
	for _, param := range p.info.Params {
		if prefix, ok := strings.CutSuffix(param.Name, "max_interval"); ok {
			if err := p.values.checkIntervals(prefix); err != nil {
				return err
			}
		}
	}
	switch {
	case p.HasMembership() && p.Pairing() != "":
		return &ParamError{"this pairing draws pairs from the topology, so it needs the static membership",
			"omit the parameter pairing, so that nodes choose partners from their views"}
	case !p.standingLinks && !p.info.ContactsPeers:
		return &ParamError{
			text: fmt.Sprintf(
				"protocol %s needs persistent links, which membership %s does not keep with these settings",
				p.info.Name, p.membership.Name),
			hint: "choose a protocol that contacts its peers in cycles, such as hybrid, or use " +
				"--membership hyparview",
		}
	}
	return nil
}

// Membership returns the row of the table of memberships.
func (p *Protocol) Membership() MembershipInfo { return p.membership }

// HasMembership reports whether nodes find their peers themselves: the membership is not static.
func (p *Protocol) HasMembership() bool { return p.createMembership != nil }

// StandingLinks reports whether peers are few and have each other as peers. The driver then keeps a link to
// each, and reports when it breaks.
func (p *Protocol) StandingLinks() bool { return p.standingLinks }

// HasOverlay reports whether a membership chooses some of the nodes as peers, and not all.
func (p *Protocol) HasOverlay() bool {
	return p.HasMembership() && (p.standingLinks || !p.membership.FullView)
}

// Period returns the time between two cycles of the membership; 0 for static.
func (p *Protocol) Period() time.Duration { return p.period }

// Settings returns all parameters with their values, in the order of the table.
func (p *Protocol) Settings() []Setting {
	settings := make([]Setting, len(p.info.Params))
	for i, param := range p.info.Params {
		settings[i] = Setting{param.Name, param.Format(p.values[param.Name])}
	}
	return settings
}

// Info returns the row of the table of protocols.
func (p *Protocol) Info() ProtocolInfo { return p.info }

// Pairing says how the driver has to pair the nodes: "random" or "matching". One node of each pair gets
// an ExchangeWith event. "" means that nodes choose their peers themselves. Real nodes can only do
// that: no driver sees all of them.
func (p *Protocol) Pairing() string {
	return []string{"", "random", "matching"}[p.values["pairing"]]
}

// Interval returns the time between two cycles of a node, and whether the protocol has cycles. With
// jitter=0 and max_interval=0, one interval is one round in the papers.
func (p *Protocol) Interval() (time.Duration, bool) {
	interval, ok := p.values["interval"]
	return time.Duration(interval), ok
}

// Linger returns how long packets may wait for each other; 0 if each leaves at once.
func (p *Protocol) Linger() time.Duration { return p.values.duration("linger") }

// Endless reports whether nodes go on offering a message when all have it. Anti-entropy does. Rumor mongering
// does with stop=never, and with stop=heard, where the last nodes do not hear the message often enough.
func (p *Protocol) Endless() bool {
	stop := stopRule(p.values["stop"])
	return p.info.ContactsPeers && (p.info.GuaranteesDelivery || stop == stopNever || stop == stopHeard)
}

// ContactsPeers reports whether nodes choose peers and contact them, see SharedConfig.AcceptsContact.
// They do not if the driver pairs them.
func (p *Protocol) ContactsPeers() bool { return p.info.ContactsPeers && p.Pairing() == "" }
