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
	return mode, slices.Contains(modes, mode) && !slices.Contains(protocolNames(), SpellProtocol(name))
}

// An Expansion is the protocol and the parameter that a list of textbook names stands for.
type Expansion struct {
	Protocol string
	Param    string // NAME=VALUE
	Note     string // a note that tells the user about the expansion
}

// ExpandTextbookNames expands a list of protocol names such as "push,pull" if all of them are modes of the protocol
// rumor, and the parameter mode is not given. Other protocols may have a parameter mode of their own, so a list that
// mixes modes and protocols is left for ParseProtocol to refuse.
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
	name = text.Respell(name, protocolNames())

	aliases := map[string]string{
		"flooding":         "flood",
		"rumour":           "rumor",
		"rumor-mongering":  "rumor",
		"rumour-mongering": "rumor",
	}
	for alias, own := range aliases {
		if text.SameName(name, alias) && !slices.Contains(protocolNames(), name) {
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
