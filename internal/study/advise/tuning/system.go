package tuning

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// system is memberlist, or a product that is built on it and that lets its users change some of the settings.
type system struct {
	name   string
	block  string // the name of the block in the configuration file
	caveat string // a warning that accompanies the block; may be empty
	isYAML bool   // the configuration is Loki's YAML, and not Consul's HCL

	isLibrary bool // the users call memberlist themselves, so they can change every setting, and have no block
}

// systemOf returns the system that a preset models.
func systemOf(preset string) system {
	switch preset {
	case "loki":
		return system{name: "Loki", block: "memberlist", isYAML: true}
	case "consul-lan":
		return system{name: "Consul", block: "gossip_lan"}
	case "consul-wan":
		const caveat = "The block is only for Consul; Nomad has none of these settings." // this preset models both
		return system{name: "Consul", block: "gossip_wan", caveat: caveat}
	}
	return system{name: "memberlist", isLibrary: true}
}

// key returns the key of a changed setting in the configuration file, or "" if the file has none.
func (y system) key(c Change) string {
	if y.isYAML {
		return c.Loki
	}
	return c.Consul
}

// nameOf returns the name by which the users of the system know a changed setting.
func (y system) nameOf(c Change) string {
	if y.isLibrary {
		return cmp.Or(c.Memberlist, c.Param)
	}
	return cmp.Or(y.key(c), c.Param)
}

// nameOfField returns the name by which the users of the system know the only field of s that is not zero.
func (y system) nameOfField(s Settings) string { return y.nameOf(s.changesFrom(Settings{})[0]) }

// canChange reports whether the users of the system can change the old settings into the new ones.
func (y system) canChange(old, changed Settings) bool {
	isFixed := func(c Change) bool { return y.key(c) == "" }
	return y.isLibrary || !slices.ContainsFunc(changed.changesFrom(old), isFixed)
}

// config returns the block of the configuration file with those of the changes that it has keys for, or else "".
func (y system) config(changes []Change) string {
	var lines strings.Builder
	for _, c := range changes {
		_, err := strconv.Atoi(c.New)
		isDuration := err != nil
		switch key := y.key(c); {
		case key == "":
		case y.isYAML:
			fmt.Fprintf(&lines, "  %s: %s\n", key, c.New)
		case isDuration:
			fmt.Fprintf(&lines, "  %s = %q\n", key, c.New)
		default:
			fmt.Fprintf(&lines, "  %s = %s\n", key, c.New)
		}
	}

	switch {
	case lines.Len() == 0:
		return ""
	case y.isYAML:
		return y.block + ":\n" + lines.String()
	}
	return y.block + " {\n" + lines.String() + "}\n"
}
