package scenario

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"gossip/internal/base/text"
	"gossip/internal/core/param"
	"gossip/internal/plugin/catalog"
)

// PresetUse applies a preset to the flags of one command. The user's settings take precedence, and what would
// contradict them is left out or adapted. Call SetFlags, then SetTopology, and then AddParams for each protocol.
type PresetUse struct {
	Preset
	Notes []string // what was left out or adapted, unless the user has replaced it

	flags   *pflag.FlagSet
	applied []string // the flags that have their values from the preset, and topologyKey
}

// SetFlags gives the preset's values to the flags that the user has not set, except those of topologies. It skips
// flags that the command lacks.
func (u *PresetUse) SetFlags(fs *pflag.FlagSet) error {
	u.flags = fs
	for _, choosesProtocol := range []bool{true, false} { // the protocol decides which others apply
		for _, f := range u.Flags {
			if (f.Name == "protocol" || f.Name == "membership") != choosesProtocol || !u.isOpen(f.Name) ||
				isTopologyFlag(f.Name) {
				continue
			}
			if why := u.conflict(f); why != "" {
				if f.Value != "false" {
					u.note("its setting %s=%s does not apply %s", f.Name, f.Value, why)
				}
			} else if err := u.set(f); err != nil {
				return err
			}
		}
	}
	return nil
}

// isOpen reports whether the command has a flag that is not set yet.
func (u *PresetUse) isOpen(flag string) bool {
	return u.flags.Lookup(flag) != nil && !u.flags.Changed(flag)
}

func (u *PresetUse) set(f param.Setting) error {
	u.applied = append(u.applied, f.Name)
	if err := u.flags.Set(f.Name, f.Value); err != nil {
		return fmt.Errorf("preset %s: %w", u.Name, err)
	}
	return nil
}

func (u *PresetUse) note(format string, args ...any) {
	if note := "preset " + u.Name + ": " + fmt.Sprintf(format, args...); !slices.Contains(u.Notes, note) {
		u.Notes = append(u.Notes, note)
	}
}

// given returns the values of a flag, or nil if it is not set.
func (u *PresetUse) given(flag string) []string {
	if !u.flags.Changed(flag) {
		return nil
	}
	return strings.Split(u.flags.Lookup(flag).Value.String(), ",")
}

// conflict says why a flag of the preset cannot be used with the other settings, like "with --synchronous". It
// returns "" if it can.
func (u *PresetUse) conflict(f param.Setting) string {
	switch f.Name {
	case "protocol":
		refuses := func(membership string) bool { return cannotRun(membership, f.Value) }
		return firstConflict("to membership", u.given("membership"), refuses)
	case "membership":
		refuses := func(protocol string) bool { return cannotRun(f.Value, protocol) }
		return firstConflict("to protocol", u.given("protocol"), refuses)
	case "settle":
		if !u.flags.Changed("membership") && !slices.Contains(u.given("protocol"), u.Flag("protocol")) {
			return "without its membership or protocol"
		}
	}
	all := quantities()
	i := slices.IndexFunc(all, func(q *quantity) bool { return q.flag == f.Name })
	if i < 0 {
		return ""
	}
	if all[i].model == asynchronous && slices.Contains(u.given("synchronous"), "true") {
		return "with --synchronous"
	}
	return firstConflict("to protocol", u.given("protocol"), func(name string) bool {
		info, err := catalog.LookupProtocol(name)
		return err == nil && all[i].class == spreading && !info.SpreadsMessages()
	})
}

func firstConflict(words string, names []string, conflicts func(string) bool) string {
	if i := slices.IndexFunc(names, conflicts); i >= 0 {
		return words + " " + names[i]
	}
	return ""
}

// cannotRun reports whether a protocol and a membership both exist, and do not work together.
func cannotRun(membership, protocol string) bool {
	_, unknownMembership := catalog.LookupMembership(membership)
	_, unknownProtocol := catalog.LookupProtocol(protocol)
	_, err := catalog.NewProtocolOver(membership, protocol, nil)
	return unknownMembership == nil && unknownProtocol == nil && err != nil
}

// AddParams returns the given parameters of a protocol and its membership together with those of the preset. The
// preset's count only for its own protocol and membership, and as far as they are valid with the given ones, here
// and in the real system.
func (u *PresetUse) AddParams(membership, protocol string, given map[string]string) map[string]string {
	alone, _ := catalog.NewProtocolOver(membership, protocol, given) // nil if they need the preset's
	isValid := func(params map[string]string) bool {
		p, err := catalog.NewProtocolOver(membership, protocol, params)
		return err == nil && (alone == nil || len(p.ParamNotes()) <= len(alone.ParamNotes()))
	}
	with := func(params map[string]string, more ...param.Setting) map[string]string {
		merged := param.ByName(more)
		maps.Copy(merged, params)
		return merged
	}
	rest := u.openParams(membership, protocol, given)
	if len(rest) == 0 {
		return given
	}
	if all := with(given, rest...); isValid(all) {
		return all
	}
	params := given
	for before := -1; before != len(rest); { // one parameter may become valid through a later one
		before = len(rest)
		rest = slices.DeleteFunc(rest, func(p param.Setting) bool {
			fits := isValid(with(params, p))
			if fits {
				params = with(params, p)
			}
			return fits
		})
	}
	if isValid(params) { // otherwise the caller's error is the same as without the preset
		var names []string
		for _, p := range rest {
			names = append(names, p.Name+"="+p.Value)
		}
		u.note("ignoring %s, which the given parameters do not allow", text.And(names))
	}
	return params
}

// openParams returns the parameters of the preset that are for this protocol or membership, and are not given.
func (u *PresetUse) openParams(membership, protocol string, given map[string]string) []param.Setting {
	own, _ := catalog.LookupMembership(u.Flag("membership")) // a test checks the names in all presets
	chosen, _ := catalog.LookupMembership(membership)
	isGiven := make(map[string]bool)
	for name := range given {
		isGiven[catalog.FullParamName(chosen, protocol, name)] = true
	}
	return slices.DeleteFunc(slices.Clone(u.Params), func(p param.Setting) bool {
		if param.Has(own.FullParams(), p.Name) {
			return isGiven[p.Name] || own.Name != chosen.Name
		}
		return isGiven[p.Name] || protocol != cmp.Or(u.Flag("protocol"), catalog.DefaultProtocol)
	})
}

// HasSet reports whether a flag, or with topologyKey the topology, has its value from the preset.
func (u *PresetUse) HasSet(name string) bool { return slices.Contains(u.applied, name) }
