package scenario

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
)

// setProtocol makes the protocol of a point, with its membership and its parameters.
func (s *Scenario) setProtocol(setup *Setup, values Combination) error {
	name, mode := catalog.SplitMode(values["protocol"].Text)
	info, _ := catalog.LookupProtocol(name) // protocolAxis has checked it
	membership := values["membership"].Text
	params := s.ownParams(values, info, membership)
	if mode != "" {
		params[catalog.ModeParam] = mode
	}

	if s.IsSynchronous() {
		row, _ := catalog.LookupMembership(membership) // the flag has checked it
		if err := zeroParamsForRounds(slices.Concat(info.Params, row.FullParams()), params); err != nil {
			return err
		}
	}

	protocol, err := s.newProtocol(membership, info.Name, params)
	if err != nil {
		return s.ErrorAsTyped(err)
	}

	if pairing := protocol.Pairing(); pairing != gossip.NoPairing && !s.IsSynchronous() {
		return problem.Usagef("protocol %s with pairing=%s needs synchronous rounds, "+
			"because the pairs are chosen centrally", info.Name, pairing).
			WithHint("add --synchronous").Lacking("--synchronous")
	}
	if protocol.Linger() > 0 && s.IsSynchronous() {
		return problem.Usagef("linger cannot be used with --synchronous").
			WithHint("the packets of a round are already sent together; omit linger or --synchronous")
	}
	setup.Protocol = protocol
	return nil
}

// ownParams returns the values of --param at a point. It leaves out the parameters that are meant for observers,
// or for the other protocols, memberships or points of the sweep.
func (s *Scenario) ownParams(values Combination, info gossip.ProtocolInfo, membership string) map[string]string {
	params := make(map[string]string)
	for _, given := range s.Params {
		if !catalog.IsObserverParam(given.Name) {
			params[given.Name] = values[s.paramKey(given.Name)].Text
		}
	}

	// Drop the parameters that only other protocols of the sweep have, and then those of other memberships.
	for _, other := range s.protocols() {
		for _, declared := range other.Params {
			if !param.Has(info.Params, declared.Name) {
				delete(params, declared.Name)
			}
		}
	}
	for _, other := range s.memberships() {
		if other.Name == membership {
			continue
		}
		for _, declared := range other.FullParams() {
			delete(params, declared.Name)
		}
	}

	s.dropUnneeded(info, params)
	return params
}

// dropUnneeded removes the parameters that apply only at other points of a sweep. For example, suppose that p applies
// only if q=a (see param.Param.Needs). A sweep over q=a,b then drops p at the point q=b. If q=a is not among the swept
// values, p stays.
func (s *Scenario) dropUnneeded(info gossip.ProtocolInfo, params map[string]string) {
	for _, given := range s.Params {
		for _, p := range info.Params {
			isNeedUnmet := p.Needs.Name == given.Name && params[given.Name] != p.Needs.Value
			if !isNeedUnmet {
				continue
			}

			sweptParam := info.Params[param.Index(info.Params, given.Name)]
			swept, _ := settings.ParamDomain(sweptParam).Parse(given.Value)
			if slices.ContainsFunc(swept, func(v settings.Value) bool { return v.Text == p.Needs.Value }) {
				delete(params, p.Name)
			}
		}
	}
}

// memberships returns the catalog's rows for the values of --membership, or for its default.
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
	first, _, _ := strings.Cut(s.protocol, ",")
	firstProtocol, _ := catalog.SplitMode(first)
	for _, m := range s.memberships() { // a short name belongs to the first membership that has it
		s.CompleteParamNames(m.WithoutLaterParams(), firstProtocol)
	}

	for _, m := range s.memberships() {
		s.CompleteParamNames(m, firstProtocol)
		if s.IsGiven("protocol") {
			continue
		}

		// The empty protocol name selects the catalog's default, which is another protocol if the membership has no
		// standing links. A parameter can decide whether it has them, so try each value that is given.
		for _, params := range s.paramVariants() {
			p, err := catalog.NewProtocolOver(m.Name, "", params)
			if err == nil && !p.StandingLinks() {
				s.protocol = p.Info().Name
			}
		}
	}
}

// paramVariants returns sets of parameters to try: first the empty set, and then each value in --param as a set of its
// own. Of a range, it takes only the ends.
func (s *Scenario) paramVariants() []map[string]string {
	variants := []map[string]string{nil}
	for _, given := range s.Params {
		list := strings.ReplaceAll(given.Value, "..", ",")
		for value := range strings.SplitSeq(list, ",") {
			variants = append(variants, map[string]string{given.Name: value})
		}
	}
	return variants
}

func (s *Scenario) protocolAxis() (Axis, error) {
	if s.protocol == "" {
		_, err := catalog.ParseProtocol("") // returns the error for an empty name
		return Axis{}, err
	}

	typed := cmp.Or(s.Flag("protocol").Text, s.protocol)
	axis, err := NewAxis("protocol", typed, settings.Names("a protocol", spellProtocolOrMode))
	if err != nil {
		return axis, problem.Usagef("--protocol: %v", err)
	}

	for _, v := range axis.Values {
		name, _ := catalog.SplitMode(v.Text)
		if _, err := catalog.ParseProtocol(name); err != nil {
			return axis, err
		}
	}
	return axis, s.checkModes(axis)
}

// protocols returns the catalog's rows for the protocols of the scenario. It skips the names that protocolAxis refuses.
func (s *Scenario) protocols() (rows []gossip.ProtocolInfo) {
	for _, name := range settings.SplitList(s.protocol) {
		name, _ = catalog.SplitMode(strings.TrimSpace(name))
		if info, err := catalog.LookupProtocol(name); err == nil {
			rows = append(rows, info)
		}
	}
	return rows
}

// paramAxes returns an axis for each given parameter.
func (s *Scenario) paramAxes() ([]Axis, error) {
	if twice := s.Params.Repeated(); twice != "" {
		return nil, problem.Usagef("--param: %s is given twice", twice).
			WithHint(fmt.Sprintf("give several values at once: --param %s=A,B", twice))
	}

	var axes []Axis
	for _, given := range s.Params {
		newAxis := s.protocolParamAxis
		if catalog.IsObserverParam(given.Name) {
			newAxis = s.observerParamAxis
		}

		axis, err := newAxis(given)
		if err != nil {
			return nil, err
		}
		axes = append(axes, axis)
	}
	return axes, nil
}

// protocolParamAxis returns the axis for a given parameter. It must belong to a protocol or a membership of the sweep.
func (s *Scenario) protocolParamAxis(given param.Setting) (Axis, error) {
	protocols := s.protocols()
	if takers := s.protocolsThatTakeMode(); given.Name == catalog.ModeParam && takers != nil {
		protocols = takers
	}

	memberships := s.memberships()
	if err := checkShortName(s.AsTyped(given.Name), given.Name, memberships); err != nil {
		return Axis{}, err
	}

	// Find the protocol that declares the parameter. If none does, the first one serves for the error.
	info := protocols[0]
	hasParam := func(info gossip.ProtocolInfo) bool { return info.HasParam(given.Name) }
	if i := slices.IndexFunc(protocols, hasParam); i >= 0 {
		info = protocols[i]
	}

	declared := info.AllParams()
	owner := "protocol " + info.Name
	for _, m := range memberships {
		declared = append(declared, m.FullParams()...)
		if m.HasParam(given.Name) {
			owner = "membership " + m.Name
		}
	}

	i := param.Index(declared, given.Name)
	if i < 0 {
		// No protocol or membership has the parameter. Let the catalog write the error.
		_, err := catalog.NewProtocolOver(memberships[0].Name, info.Name, map[string]string{given.Name: given.Value})
		return Axis{}, problem.AsUsage(err)
	}
	return s.paramAxis(given, declared[i], owner)
}

// paramAxis reads the values of a given parameter. owner names what declares it, as in "protocol rumor".
func (s *Scenario) paramAxis(given param.Setting, declared param.Param, owner string) (Axis, error) {
	given.Value = s.clarifyParam(given.Name, settings.ParamDomain(declared))
	if declared.Unit == "percent" { // the values are parsed as whole numbers, so 10% must become 10
		given.Value = strings.ReplaceAll(given.Value, "%", "")
	}

	axis, err := NewAxis(s.paramKey(given.Name), given.Value, settings.ParamDomain(declared))
	if err != nil {
		name := s.AsTyped(given.Name)
		return axis, problem.Usagef("--param %s: %v", name, err).
			WithHint(name + " of " + owner + " is " + declared.Bounds())
	}
	if declared.Unit == "percent" {
		axis.same = samePercentage
	}
	return axis, nil
}

// checkShortName refuses a typed name that is short for parameters of several memberships, one of which is a user's.
// It would set only the parameter full, of the first membership, and so spoil their comparison.
func checkShortName(typed, full string, memberships []gossip.MembershipInfo) error {
	var fullNames []string
	isOfUser := false
	for _, m := range memberships {
		if param.Has(m.Params, typed) {
			fullNames = appendNew(fullNames, m.FullName(typed))
			isOfUser = isOfUser || m.IsAdded
		}
	}

	if typed == full || len(fullNames) < 2 || !isOfUser {
		return nil
	}
	return problem.Usagef("--param %s is ambiguous: it can mean %s", typed, text.Or(fullNames)).
		WithHint("give each of them its own --param")
}

// samePercentage compares the values of a parameter in percent, whose percent sign is optional.
func samePercentage(a, b string) bool {
	return settings.DomainOf(settings.Decimal).Same(strings.TrimSuffix(a, "%"), strings.TrimSuffix(b, "%"))
}
