package scenario

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/core/param"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
)

// PresetUse applies a preset to the flags of one command. The user's settings take precedence, and what would
// contradict them is left out or adapted. Call SetFlags, then SetTopology, and then AddParams for each protocol.
type PresetUse struct {
	Preset
	Notes []string // what was left out or adapted, unless the user has replaced it

	settings *settings.Given
	applied  []string // the flags that have their values from the preset, and topologyKey
}

// SetFlags gives the preset's values to the flags that the user has not set, except those of topologies. It skips
// flags that the command lacks.
func (u *PresetUse) SetFlags(given *settings.Given) error {
	u.settings = given
	for _, choosesProtocol := range []bool{true, false} { // the protocol decides which others apply
		for _, f := range u.Flags {
			if (f.Name == "protocol" || f.Name == "membership") != choosesProtocol || !u.isOpen(f.Name) ||
				isTopologyFlag(f.Name) {
				continue
			}
			if why := u.conflict(f); why != "" {
				if f.Value != "false" {
					u.note("%s", why)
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
	return u.settings.Flag(flag) != nil && !u.settings.IsGiven(flag)
}

func (u *PresetUse) set(f param.Setting) error {
	u.applied = append(u.applied, f.Name)
	if err := u.settings.FlagSet.Set(f.Name, f.Value); err != nil {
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
	if !u.settings.IsGiven(flag) {
		return nil
	}
	return strings.Split(u.settings.Text(flag), ",")
}

// conflict says why a flag of the preset cannot be used with the command or the other settings, or returns "".
func (u *PresetUse) conflict(f param.Setting) string {
	what := "its setting " + f.Name + "=" + f.Value
	if !u.settings.Supports(f.Name) {
		return fmt.Sprintf("%s does not apply to gossip %v", what, u.settings.Command)
	}
	for _, membership := range u.given("membership") {
		if f.Name == "protocol" && cannotRun(membership, f.Value) {
			return what + " does not apply to membership " + membership
		}
	}
	for name := range strings.SplitSeq(u.settings.Text("protocol"), ",") {
		if f.Name == "membership" && u.settings.IsGiven("protocol") && cannotRun(f.Value, name) {
			return what + " does not apply to protocol " + name
		}
		protocol, err := catalog.NewProtocol(name, nil)
		if err != nil {
			continue // the command reports it
		}
		n := &settings.Network{Protocol: protocol, NamesMembership: u.settings.IsGiven("membership"),
			Rounds: settings.Rounds{Synchronous: u.settings.IsOn("synchronous")}}
		if err := settings.Unmet(u.settings.Flag(f.Name).Needs, what, n); err != nil {
			return err.Error()
		}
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
// preset's count only for its own membership and as SetsParamOf says, and as far as they are valid with the given ones,
// here and in the real system.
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
		u.note("ignoring %s, which the other settings do not allow", text.And(names))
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
		return isGiven[p.Name] || !u.SetsParamOf(protocol, p.Name)
	})
}

// SetsParamOf reports whether the preset has a parameter for a protocol: for its own, or for a user's that declares it.
func (p Preset) SetsParamOf(protocol, name string) bool {
	info, _ := catalog.LookupProtocol(protocol)
	isOwn := protocol == cmp.Or(p.Flag("protocol"), catalog.DefaultProtocol)
	return p.HasParam(name) && info.HasParam(name) && (isOwn || info.IsAdded)
}

// HasSet reports whether a flag, or with topologyKey the topology, has its value from the preset.
func (u *PresetUse) HasSet(name string) bool { return slices.Contains(u.applied, name) }

// SetParams adds the preset's parameters to those of a command with one protocol.
func (u *PresetUse) SetParams() {
	g := u.settings
	params := u.AddParams(g.Text("membership"), g.ProtocolName(), g.Params.Values())
	for _, name := range slices.Sorted(maps.Keys(params)) {
		if !g.Params.Has(name) {
			g.Params = append(g.Params, param.Setting{Name: name, Value: params[name]})
		}
	}
}

// Words returns the flags and parameters that result from the preset after SetParams, as on a command line.
func (u *PresetUse) Words() (words []string) {
	for _, f := range u.Flags {
		if u.settings.IsGiven(f.Name) {
			words = append(words, "--"+f.Name+"="+u.settings.Text(f.Name))
		}
	}
	params := u.settings.Params.Values()
	for _, name := range slices.Sorted(maps.Keys(params)) {
		words = append(words, "--param"+text.NoBreak+u.settings.AsTyped(name)+"="+params[name])
	}
	return words
}
