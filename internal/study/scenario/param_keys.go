package scenario

import (
	"slices"
	"strings"

	"gossip/internal/core/param"
	"gossip/internal/plugin/catalog"
)

// This file keeps the parameters of users' protocols and observers apart from the settings of gossip. Such a parameter
// may have any name, because a later release may add a flag of that name.
//
// Axis.Name, Setting.Name and the keys of a Combination are keys. The key of a user's parameter has a prefix, so no
// code can mistake it for a setting. All other keys are plain names. Output must show ColumnName or ShownName.

// The prefixes have a period, which no name can have.
const (
	userParamPrefix     = "protocol."
	observerParamPrefix = "observer."
)

// findUserParams notes the parameters that users' protocols and memberships in the sweep declare. It also gives each
// value of --param the declared name, which may have hyphens.
func (s *Scenario) findUserParams() {
	s.userParams = nil
	for _, info := range s.protocols() {
		if !info.IsAdded {
			continue
		}

		s.userParams = append(s.userParams, info.Params...)
		for i, given := range s.Params {
			s.Params[i].Name = info.DeclaredName(given.Name)
		}
	}

	for _, info := range s.memberships() {
		if info.IsAdded {
			s.userParams = append(s.userParams, info.FullParams()...)
		}
	}
}

// paramKey returns the key for a name in --param. The parameter of an observer hides a built-in one of the same name.
func (s *Scenario) paramKey(name string) string {
	if catalog.IsObserverParam(name) {
		return observerParamPrefix + name
	}
	return s.protocolParamKey(name)
}

// protocolParamKey returns the key of a parameter of a protocol or a membership.
func (s *Scenario) protocolParamKey(name string) string {
	if param.Has(s.userParams, name) {
		return userParamPrefix + name
	}
	return name
}

// ParamName returns the full name of the parameter with this key.
func ParamName(key string) string {
	return strings.TrimPrefix(strings.TrimPrefix(key, userParamPrefix), observerParamPrefix)
}

// IsGivenParam reports whether a key is that of a parameter that --param or the scenario file sets.
func (s *Scenario) IsGivenParam(key string) bool {
	name := ParamName(key)
	return s.Params.Has(name) && s.paramKey(name) == key
}

// noteListedKeys records the keys of a point's settings, for ColumnName.
func (s *Scenario) noteListedKeys(p Point) {
	for _, setting := range p.Settings {
		s.listedKeys = appendNew(s.listedKeys, setting.Name)
	}
}

// ColumnName returns the name that a key has in CSV and JSON. A user's parameter keeps its prefix only if the results
// also list a setting of the same name. So a later flag renames no column of a command that does not use the flag.
func (s *Scenario) ColumnName(key string) string {
	if slices.Contains(s.listedKeys, ParamName(key)) {
		return key
	}
	return ParamName(key)
}

// ShownName returns the name that a key has in text: its ColumnName, or the other name that the user has typed.
func (s *Scenario) ShownName(key string) string { return s.AsTyped(s.ColumnName(key)) }

// DistinctColumns returns the header of a table whose first columns belong to keys. A user's parameter gets its prefix
// if any other column has the same name, such as run or seed.
func DistinctColumns(header, keys []string) []string {
	distinct := slices.Clone(header)
	for i, key := range keys {
		others := slices.Concat(header[:i], header[i+1:])
		if key != ParamName(key) && slices.Contains(others, header[i]) {
			distinct[i] = key
		}
	}
	return distinct
}
