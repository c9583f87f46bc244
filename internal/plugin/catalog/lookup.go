package catalog

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
)

// LookupProtocol returns the row of a protocol. An empty name means DefaultProtocol.
func LookupProtocol(name string) (gossip.ProtocolInfo, error) {
	for _, info := range Protocols() {
		if info.Name == cmp.Or(name, DefaultProtocol) {
			return info, nil
		}
	}
	return gossip.ProtocolInfo{}, &param.Error{
		Text:   fmt.Sprintf("there is no protocol %q", name),
		Advice: "the protocols are " + strings.Join(protocolNames(), ", ") + "; see gossip describe-protocol",
	}
}

// ParseProtocol is LookupProtocol for a name that a user has typed. It refuses an empty name, and for an unknown name
// it returns a usage error that suggests similar names.
func ParseProtocol(name string) (gossip.ProtocolInfo, error) {
	if name == "" {
		return gossip.ProtocolInfo{}, problem.Usagef("the protocol name cannot be empty").
			WithHint("the protocols are " + strings.Join(protocolNames(), ", "))
	}

	info, err := LookupProtocol(SpellProtocol(name))
	if err == nil {
		return info, nil
	}

	if m, err := LookupMembership(name); err == nil {
		return info, problem.Usagef("%s is a membership, and not a protocol that spreads messages", m.Name).
			WithHint("use --membership " + m.Name + "; see gossip describe-membership " + m.Name)
	}
	if HasObserver(name) {
		return info, problem.Usagef("%s is an observer, and not a protocol that spreads messages", name).
			WithHint("it measures every simulation; see gossip help simulate-metrics")
	}
	if _, mode := SplitMode(name); mode != "" {
		return info, problem.Usagef("%s is a mode of protocol rumor", name).
			WithHint("use --protocol rumor --param mode=" + mode + "; see gossip describe-protocol rumor")
	}
	if hint := text.Suggest(name, append(protocolNames(), Modes()...), ""); hint != "" {
		return info, problem.Usagef("%v", err).WithHint(hint)
	}
	return info, problem.AsUsage(err)
}

func protocolNames() (names []string) {
	for _, info := range Protocols() {
		names = append(names, info.Name)
	}
	return names
}

// LookupMembership returns the row of a membership. An empty name means Static.
func LookupMembership(name string) (gossip.MembershipInfo, error) {
	var names []string
	for _, info := range Memberships() {
		if text.SameName(info.Name, cmp.Or(name, Static)) {
			return info, nil
		}
		names = append(names, info.Name)
	}

	advice := "the memberships are " + strings.Join(names, ", ") + "; see gossip describe-membership"
	if MeansHeartbeats(name) {
		advice = "for heartbeats with a fixed timeout, use the membership phi and set phi_timeout"
	}
	return gossip.MembershipInfo{}, &param.Error{Text: fmt.Sprintf("there is no membership %q", name), Advice: advice}
}

// MeansHeartbeats reports whether a name is the one that courses use for the membership phi with a fixed timeout.
func MeansHeartbeats(name string) bool {
	return text.SameName(name, "heartbeat") || text.SameName(name, "heartbeats")
}

// ProtocolsWith returns the names of the protocols that have the named parameter.
func ProtocolsWith(paramName string) (names []string) {
	for _, info := range Protocols() {
		if info.HasParam(paramName) {
			names = append(names, info.Name)
		}
	}
	return names
}

// HasMetric reports whether any protocol or membership declares a metric.
func HasMetric(name string) bool {
	hasName := func(m gossip.Metric) bool { return m.Name == name }
	ofMembership := func(info gossip.MembershipInfo) bool { return slices.ContainsFunc(info.Metrics, hasName) }
	ofProtocol := func(info gossip.ProtocolInfo) bool { return info.HasMetric(name) }
	return slices.ContainsFunc(protocols, ofProtocol) || slices.ContainsFunc(Memberships(), ofMembership)
}

// AddedOwnerOfMetric returns the name of the user's protocol or membership that declares a metric, or "" if there is
// none.
func AddedOwnerOfMetric(metric string) string {
	for i := range protocols {
		if protocols[i].IsAdded && protocols[i].HasMetric(metric) {
			return protocols[i].Name
		}
	}

	hasName := func(m gossip.Metric) bool { return m.Name == metric }
	for i := range memberships {
		if memberships[i].IsAdded && slices.ContainsFunc(memberships[i].Metrics, hasName) {
			return memberships[i].Name
		}
	}
	return ""
}

// MembershipsWithTokens returns the names of the memberships whose nodes have tokens on a ring.
func MembershipsWithTokens() (names []string) {
	for _, info := range Memberships() {
		if info.KeepsTokens() {
			names = append(names, info.Name)
		}
	}
	return names
}

// PacketKinds returns the packet kinds of the core, of all protocols and of all memberships, without duplicates.
func PacketKinds() []*gossip.PacketKind {
	kinds := gossip.CoreKinds()
	add := func(more []*gossip.PacketKind) {
		for _, kind := range more {
			// Protocols that share a declaration each have their own PacketKind for it.
			isSame := func(k *gossip.PacketKind) bool {
				sharesDeclaration := k.Declared != nil && k.Declared == kind.Declared && k.Content == kind.Content
				return k == kind || sharesDeclaration
			}
			if !slices.ContainsFunc(kinds, isSame) {
				kinds = append(kinds, kind)
			}
		}
	}

	for _, info := range Protocols() {
		add(info.Packets)
	}
	for _, info := range Memberships() {
		add(info.Packets)
	}
	return kinds
}
