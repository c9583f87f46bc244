package catalog

import (
	"slices"

	"gossip/internal/base/text"
)

// Rumor is the protocol that textbooks call push, pull or push-pull, after its parameter mode.
const Rumor = "rumor"

// RumorMode returns the mode of Rumor that a name stands for, unless a protocol has that name.
func RumorMode(name string) (mode string, ok bool) {
	modes := []string{"push", "pull", "pushpull"}
	mode = text.Respell(name, modes)
	return mode, slices.Contains(modes, mode) && !slices.Contains(protocolNames(), SpellProtocol(name))
}

// SpellProtocol returns the name of a protocol as LookupProtocol takes it. An unknown name stays as it is.
func SpellProtocol(name string) string {
	name = text.Respell(name, protocolNames())
	for other, own := range map[string]string{
		"flooding": "flood", "rumour": Rumor, "rumor-mongering": Rumor, "rumour-mongering": Rumor,
	} {
		if text.SameName(name, other) && !slices.Contains(protocolNames(), name) {
			return own
		}
	}
	return name
}

// SpellMembership is SpellProtocol for a membership.
func SpellMembership(name string) string {
	for _, info := range Memberships() {
		if text.SameName(name, info.Name) {
			return info.Name
		}
	}
	return name
}
