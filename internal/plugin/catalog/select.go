package catalog

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/plugin/membership/hyparview"
)

// NewProtocol returns a protocol over the membership Static. An empty name means the default protocol, and
// parameters that are not given have their defaults. The error is a *param.Error.
func NewProtocol(name string, params map[string]string) (*gossip.Protocol, error) {
	return NewProtocolOver(Static, name, params)
}

// NewProtocolOver is NewProtocol with a membership. The given parameters are those of both the protocol and the
// membership; see FullParamName.
func NewProtocolOver(membership, protocol string, given map[string]string) (_ *gossip.Protocol, err error) {
	s := gossip.Selection{Params: make(map[string]string, len(given)), OtherKinds: PacketKinds()}
	if s.Membership, err = LookupMembership(membership); err != nil {
		return nil, err
	}

	for paramName, value := range given {
		s.Params[FullParamName(s.Membership, protocol, paramName)] = value
	}
	if len(s.Params) < len(given) { // two of the given names have the same full name
		return nil, &param.Error{
			Text:   "a parameter is given twice",
			Advice: "use only one of its names",
		}
	}

	if s.Protocol, err = selectProtocol(s, protocol); err != nil {
		_, membershipErr := s.Membership.Setup(s.Params) // a wrong value for the membership is reported first
		return nil, cmp.Or(membershipErr, err)
	}

	p, err := gossip.NewProtocol(s)
	if err != nil {
		return nil, err
	}
	if err := checkCombination(p); err != nil {
		return nil, err
	}
	return p, nil
}

// selectProtocol returns the row of the named protocol, if it suits the membership and the names of the parameters in
// s. If the name is empty, the membership decides.
func selectProtocol(s gossip.Selection, name string) (_ gossip.ProtocolInfo, err error) {
	if name == "" {
		if setup, _ := s.Membership.Setup(s.Params); !setup.StandingLinks { // the caller reports an error
			name = DefaultPeriodicProtocol
		}
	}

	if s.Protocol, err = LookupProtocol(name); err != nil {
		return s.Protocol, err
	}
	return s.Protocol, cmp.Or(checkSharedNames(s), checkSharedKinds(s), checkParamNames(s))
}

// FullParamName returns the full name of a parameter that a user has named. If the protocol has a parameter with that
// name, that is the full name. A parameter of the membership has a full name, such as swim_interval, but may also be
// given by its short name, such as interval, or by its name in a real system. An unknown name is returned unchanged.
func FullParamName(membership gossip.MembershipInfo, protocol, paramName string) string {
	info, _ := LookupProtocol(protocol) // an unknown protocol has no parameters of its own
	if declared := info.DeclaredName(paramName); info.HasParam(declared) {
		return declared
	}
	if observer, declared := ObserverWithParam(paramName); observer != "" { // a user's name wins over a short name
		return declared.Name
	}

	if membership.HasParam(paramName) {
		return paramName
	}
	for _, p := range membership.Params {
		full := membership.FullName(p.Name)
		if isTypedAs(p.Name, paramName) || isTypedAs(full, paramName) {
			return full
		}
	}
	if short, isOtherName := membership.OtherNames.Find(paramName); isOtherName {
		return membership.FullName(short)
	}
	return paramName
}

// isTypedAs reports whether a given name means a declared one. The flag --param replaces hyphens with underscores.
func isTypedAs(declared, given string) bool {
	return declared == given || strings.ReplaceAll(declared, "-", "_") == given
}

// adviceForOtherMemberships returns a line of advice for each membership that knows the name, either as one of its
// parameters or as a setting of a real system. It returns "" if no membership knows the name.
func adviceForOtherMemberships(name string) string {
	var lines []string
	for _, m := range Memberships() {
		requirement := fmt.Sprintf("--membership %s, or a preset with that membership", m.Name)
		short, isOtherName := m.OtherNames.Find(name)
		advice := m.OtherNames.Advice[strings.ToLower(name)]

		switch {
		case m.HasParam(name):
			lines = append(lines, fmt.Sprintf("%s needs %s", name, requirement))
		case isOtherName:
			lines = append(lines, fmt.Sprintf("%s is %s here; it needs %s", name, m.FullName(short), requirement))
		case advice != "":
			lines = append(lines, advice)
		}
	}
	return strings.Join(lines, "\n")
}

// checkSharedNames refuses a user's protocol over a membership that has one of its parameters or metrics too. Such a
// name begins with the name of the membership. The protocol still runs over all other memberships.
func checkSharedNames(s gossip.Selection) error {
	var shared []string
	for _, p := range s.Protocol.Params {
		if s.Membership.HasParam(p.Name) {
			shared = append(shared, p.Name)
		}
	}
	for _, m := range s.Membership.Metrics {
		if s.Protocol.HasMetric(m.Name) {
			shared = append(shared, m.Name)
		}
	}

	if shared == nil {
		return nil
	}
	return &param.Error{
		Text: fmt.Sprintf("protocol %s and membership %s both declare %s",
			s.Protocol.Name, s.Membership.Name, text.And(shared)),
		Advice: "choose another name in the protocol, or another membership",
	}
}

// checkSharedKinds refuses a user's membership with a kind of packet that has the name or the verb of one of the
// protocol's kinds. A trace or a real node could not tell the two kinds apart.
func checkSharedKinds(s gossip.Selection) error {
	if !s.Membership.IsAdded {
		return nil
	}

	for _, kind := range s.Membership.Packets {
		for _, other := range s.Protocol.Packets {
			if kind.Name != other.Name && kind.Verb != other.Verb {
				continue
			}
			return &param.Error{
				Text: fmt.Sprintf("the kind %s of membership %s has the Name or the Verb of the kind %s of protocol %s",
					kind, s.Membership.Name, other, s.Protocol.Name),
				Advice: "choose another Name or Verb in the membership, or another protocol",
			}
		}
	}
	return nil
}

// checkParamNames refuses a parameter that neither the protocol nor the membership has.
func checkParamNames(s gossip.Selection) error {
	var unknown []string
	for name := range s.Params {
		if !s.Membership.HasParam(name) && !s.Protocol.HasParam(name) {
			unknown = append(unknown, name)
		}
	}
	if unknown == nil {
		return nil
	}

	name := slices.Min(unknown) // the error must not depend on the order of the map
	if err := checkNotOfObserver(name); err != nil {
		return err
	}

	subject := s.Protocol.Name
	if s.Membership.Name != Static {
		subject += " over " + s.Membership.Name
	}
	return &param.Error{
		Text:   fmt.Sprintf("protocol %s has no parameter %q", subject, name),
		Advice: adviceForUnknownParam(s, name),
	}
}

// adviceForUnknownParam returns the advice for a name that is not among the declared parameters.
func adviceForUnknownParam(s gossip.Selection, name string) string {
	if advice := adviceForOtherMemberships(name); advice != "" {
		return advice
	}

	var declared []string
	for _, p := range slices.Concat(s.Protocol.AllParams(), s.Membership.FullParams()) {
		declared = append(declared, p.Name)
	}

	advice := "its parameters are " + strings.Join(declared, ", ")
	others := ProtocolsWith(name)
	switch {
	case len(advice) <= 2*text.Width:
	case others != nil: // the name is not a typo
		advice = whereParamsAreListed(s)
	default:
		advice = text.Suggest(name, spellingsOf(s, declared), whereParamsAreListed(s))
	}

	if others != nil {
		advice += fmt.Sprintf("\nprotocols that have %s: %s", name, strings.Join(others, ", "))
	}
	if question := adviceForObservers(name); question != "" {
		advice += "\n" + question
	}
	return advice
}

// spellingsOf returns the declared names, and those of the membership without their prefix too, as users may type them.
func spellingsOf(s gossip.Selection, declared []string) []string {
	names := slices.Clone(declared)
	for _, p := range s.Membership.Params {
		names = append(names, p.Name)
	}
	return names
}

// whereParamsAreListed names the commands that list the parameters of the protocol and the membership.
func whereParamsAreListed(s gossip.Selection) string {
	commands := "gossip describe-protocol " + s.Protocol.Name
	if s.Membership.Name != Static {
		commands += " and gossip describe-membership " + s.Membership.Name
	}
	return "for its parameters, see " + commands
}

// checkCombination refuses a protocol that cannot run over its membership.
func checkCombination(p *gossip.Protocol) error {
	switch {
	case p.HasMembership() && p.Pairing() != gossip.NoPairing:
		return &param.Error{
			Text:   "this pairing draws pairs from the topology, so it needs the static membership",
			Advice: "omit the parameter pairing, so that nodes choose partners from their views",
		}
	case !p.StandingLinks() && !p.Info().Periodic:
		return &param.Error{
			Text: fmt.Sprintf(
				"protocol %s needs persistent links, which membership %s does not keep with these settings",
				p.Info().Name, p.Membership().Name),
			Advice: fmt.Sprintf(
				"choose a protocol that contacts its peers in cycles, such as %s, or use --membership %s",
				DefaultPeriodicProtocol, hyparview.Membership.Name),
		}
	}
	return nil
}
