package scenario

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
)

func (s *Scenario) setProtocol(setup *Setup, p Combination) error {
	info, _ := catalog.LookupProtocol(p["protocol"].Text) // protocolAxis has checked it
	params := make(map[string]string)
	for _, param := range s.Params {
		params[param.Name] = p[param.Name].Text
	}
	for _, other := range s.protocols() { // in a sweep each takes only its own parameters
		for _, declared := range other.Params {
			if !param.Has(info.Params, declared.Name) {
				delete(params, declared.Name)
			}
		}
	}
	membership := p["membership"].Text
	for _, other := range s.memberships() {
		for _, param := range other.FullParams() {
			if other.Name != membership {
				delete(params, param.Name)
			}
		}
	}
	s.dropUnneeded(info, params)
	if s.IsSynchronous() {
		if err := zeroPaceParams(info, params); err != nil {
			return err
		}
	}
	protocol, err := catalog.NewProtocolOver(membership, info.Name, s.Preset.AddParams(membership, info.Name, params))
	if err != nil {
		return s.ErrorAsTyped(err)
	}
	if pairing := protocol.Pairing(); pairing != gossip.NoPairing && !s.IsSynchronous() {
		return problem.Usagef("protocol %s with pairing=%s needs synchronous rounds, "+
			"because the pairs are chosen centrally", info.Name, pairing).WithHint("add --synchronous")
	}
	if protocol.Linger() > 0 && s.IsSynchronous() {
		return problem.Usagef("linger cannot be used with --synchronous").
			WithHint("the packets of a round are already sent together; omit linger or --synchronous")
	}
	setup.Protocol = protocol
	return nil
}

// dropUnneeded removes the parameters that apply only at other points of a sweep, see param.Param.Needs.
func (s *Scenario) dropUnneeded(info gossip.ProtocolInfo, params map[string]string) {
	for _, given := range s.Params {
		for _, p := range info.Params {
			if p.Needs.Name != given.Name || params[given.Name] == p.Needs.Value {
				continue
			}
			values, _ := settings.ParamDomain(info.Params[param.Index(info.Params, given.Name)]).Parse(given.Value)
			if slices.ContainsFunc(values, func(v settings.Value) bool { return v.Text == p.Needs.Value }) {
				delete(params, p.Name)
			}
		}
	}
}

// zeroPaceParams sets the parameters to 0 that would keep nodes from acting in every round, unless they are
// given. It refuses those that must be 0.
func zeroPaceParams(info gossip.ProtocolInfo, params map[string]string) error {
	for _, p := range info.Params {
		name := p.Name
		value, given := params[name]
		switch {
		case p.InRounds == param.Unchanged:
		case !given:
			params[name] = "0"
		case p.InRounds == param.AlwaysZero && value != "0":
			return problem.Usagef("%s=%s cannot be used with --synchronous: all nodes act in every round",
				name, value).WithHint("omit " + name + "; it defaults to 0 with --synchronous")
		}
	}
	return nil
}

// memberships returns those of --membership, or the default.
func (s *Scenario) memberships() (rows []gossip.MembershipInfo) {
	for name := range strings.SplitSeq(s.Text("membership"), ",") {
		row, _ := catalog.LookupMembership(name) // the flag has checked it
		rows = append(rows, row)
	}
	return rows
}

// completeProtocol gives the parameters of memberships their full names. If no protocol is given, it chooses
// one that runs over all memberships.
func (s *Scenario) completeProtocol() {
	named, _, _ := strings.Cut(s.protocol, ",")
	for _, m := range s.memberships() {
		variants := []map[string]string{nil}
		s.CompleteParamNames(m, named)
		for _, param := range s.Params {
			for _, text := range strings.Split(strings.ReplaceAll(param.Value, "..", ","), ",") {
				variants = append(variants, map[string]string{param.Name: text})
			}
		}
		for _, params := range variants {
			p, err := catalog.NewProtocolOver(m.Name, "", params)
			if err == nil && !p.StandingLinks() && !s.IsGiven("protocol") {
				s.protocol = p.Info().Name
			}
		}
	}
}

// ExpandTextbookNames replaces a --protocol such as push,pull with the settings that it stands for, and adds a note.
func (s *Scenario) ExpandTextbookNames() error {
	f := s.Flag("protocol")
	e, ok := catalog.ExpandTextbookNames(f.Text, s.Params.Has)
	if !ok || !s.Supports("protocol") {
		return nil
	}
	if !f.IsList() && strings.Contains(f.Text, ",") {
		return problem.Usagef("--protocol %s: %v", f.Text, s.Command.OneValueError())
	}
	s.InputNotes = append(s.InputNotes, e.Note)
	f.Text = "" // Set adds to a list
	return cmp.Or(f.Set(e.Protocol), s.FlagSet.Set("param", e.Param))
}

func (s *Scenario) protocolAxis() (Axis, error) {
	if s.protocol == "" {
		_, err := catalog.ParseProtocol("")
		return Axis{}, err
	}
	typed := cmp.Or(s.Flag("protocol").Text, s.protocol)
	axis, err := NewAxis("protocol", typed, settings.Names("a protocol", catalog.SpellProtocol))
	if err != nil {
		return axis, problem.Usagef("--protocol: %v", err)
	}
	for _, v := range axis.Values {
		if _, err := catalog.ParseProtocol(v.Text); err != nil {
			return axis, err
		}
	}
	return axis, nil
}

// protocols returns the rows of the protocols that are named. It skips what protocolAxis refuses.
func (s *Scenario) protocols() (rows []gossip.ProtocolInfo) {
	for _, name := range settings.SplitList(s.protocol) {
		if info, err := catalog.LookupProtocol(strings.TrimSpace(name)); err == nil {
			rows = append(rows, info)
		}
	}
	return rows
}

// paramAxes returns the parameters that are given. Each must belong to a protocol or a membership of the sweep.
func (s *Scenario) paramAxes() ([]Axis, error) {
	if twice := s.Params.Repeated(); twice != "" {
		return nil, problem.Usagef("--param: %s is given twice", twice).
			WithHint(fmt.Sprintf("give several values at once: --param %s=A,B", twice))
	}
	protocols, memberships := s.protocols(), s.memberships()
	var axes []Axis
	for _, given := range s.Params {
		hasIt := func(info gossip.ProtocolInfo) bool { return info.HasParam(given.Name) }
		info := protocols[max(slices.IndexFunc(protocols, hasIt), 0)]
		declared, owner := info.AllParams(), "protocol "+info.Name
		for _, m := range memberships {
			declared = append(declared, m.FullParams()...)
			if param.Has(m.FullParams(), given.Name) {
				owner = "membership " + m.Name
			}
		}
		i := param.Index(declared, given.Name)
		if i < 0 {
			_, err := catalog.NewProtocolOver(memberships[0].Name, info.Name,
				map[string]string{given.Name: given.Value})
			return nil, problem.AsUsage(err)
		}
		if declared[i].Unit == "percent" { // lists of whole numbers have no place for the sign
			given.Value = strings.ReplaceAll(given.Value, "%", "")
		}
		axis, err := NewAxis(given.Name, given.Value, settings.ParamDomain(declared[i]))
		if err != nil {
			name := s.AsTyped(given.Name)
			return nil, problem.Usagef("--param %s: %v", name, err).
				WithHint(name + " of " + owner + " is " + declared[i].Bounds())
		}
		axes = append(axes, axis)
	}
	return axes, nil
}
