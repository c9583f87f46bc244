package catalog

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/plugin/protocol/rumor"
	"gossip/protocol"
)

// rumorMode returns the mode of the protocol rumor that a name stands for. ok is false if there is no such mode, or if
// a protocol has that name.
func rumorMode(name string) (mode string, ok bool) {
	params := rumor.Protocol.Params
	i := slices.IndexFunc(params, func(p protocol.Param) bool { return p.Name == "mode" })
	modes := params[i].Choices

	mode = text.Respell(name, modes)
	isProtocol := slices.Contains(protocolNames(), SpellProtocol(name))
	return mode, slices.Contains(modes, mode) && !isProtocol
}

// An Expansion is the protocol and the parameter that a list of textbook names stands for.
type Expansion struct {
	Protocol string
	Param    string // NAME=VALUE
	Note     string // a note that tells the user about the expansion
}

// ExpandTextbookNames handles a user who gives modes of the protocol rumor, such as "push,pull", in place of protocol
// names. It returns the protocol rumor with these modes as its parameter mode. ok is false if that parameter is already
// given, or if some name in the list is not a mode.
//
// A list that mixes modes and protocols is left for ParseProtocol to refuse, because the other protocols may have a
// parameter mode of their own.
func ExpandTextbookNames(list string, isGiven func(param string) bool) (e Expansion, ok bool) {
	for name := range strings.SplitSeq(list, ",") {
		_, isMode := rumorMode(name)
		if !isMode || isGiven("mode") {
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

// SpellProtocol returns the spelling of a protocol's name that LookupProtocol accepts. An unknown name is returned
// unchanged.
func SpellProtocol(name string) string {
	names := protocolNames()
	name = text.Respell(name, names)
	if slices.Contains(names, name) {
		return name
	}

	aliases := map[string]string{
		"flooding":         "flood",
		"rumour":           "rumor",
		"rumor-mongering":  "rumor",
		"rumour-mongering": "rumor",
	}
	for alias, official := range aliases {
		if text.SameName(name, alias) {
			return official
		}
	}
	return name
}

// SpellMembership is SpellProtocol for a membership.
func SpellMembership(name string) string {
	if name == "" { // LookupMembership would return the default
		return name
	}
	if info, err := LookupMembership(name); err == nil {
		return info.Name
	}
	return name
}
