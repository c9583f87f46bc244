package catalog

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/plugin/protocol/rumor"
	"gossip/protocol"
)

// rumorMode returns the mode of rumor that a name stands for, unless a protocol has that name.
func rumorMode(name string) (mode string, ok bool) {
	params := rumor.Protocol.Params
	modes := params[slices.IndexFunc(params, func(p protocol.Param) bool { return p.Name == "mode" })].Choices
	mode = text.Respell(name, modes)
	return mode, slices.Contains(modes, mode) && !slices.Contains(protocolNames(), SpellProtocol(name))
}

// An Expansion is the protocol and the parameter that some textbook names stand for.
type Expansion struct {
	Protocol string
	Param    string // NAME=VALUE
	Note     string // tells the user
}

// ExpandTextbookNames expands a list such as push,pull, whose names are all modes of rumor. Other protocols may have a
// mode of their own, so a mixed list is left for ParseProtocol to refuse.
func ExpandTextbookNames(list string, isGiven func(param string) bool) (e Expansion, ok bool) {
	for name := range strings.SplitSeq(list, ",") {
		if _, isMode := rumorMode(name); !isMode || isGiven("mode") {
			return e, false
		}
	}
	e = Expansion{Protocol: rumor.Protocol.Name, Param: "mode=" + list}
	e.Note = fmt.Sprintf("using --protocol %s --param %s", e.Protocol, e.Param)
	if !isGiven("stop") {
		e.Note += "; add --param stop=never for the textbook protocol, in which no node stops"
	}
	return e, true
}

// SpellProtocol returns the name of a protocol as LookupProtocol takes it. An unknown name stays as it is.
func SpellProtocol(name string) string {
	name = text.Respell(name, protocolNames())
	for other, own := range map[string]string{
		"flooding": "flood", "rumour": "rumor", "rumor-mongering": "rumor", "rumour-mongering": "rumor",
	} {
		if text.SameName(name, other) && !slices.Contains(protocolNames(), name) {
			return own
		}
	}
	return name
}

// SpellMembership is SpellProtocol for a membership.
func SpellMembership(name string) string {
	if info, err := LookupMembership(name); err == nil && name != "" {
		return info.Name
	}
	return name
}
