package scenario

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/core/param"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
)

// This file applies settings.Domain.Clarify to the lists that a user has written. Results and shards store the
// clarified text, and their lists are read literally. So those of all releases keep the values that they ran with.

// clarify returns the text that a list means, and adds a note or a warning if it has several readings. prefix is what
// precedes the list on a command line, such as "--loss " or "--param p=".
func (s *Scenario) clarify(prefix, list string, d settings.Domain) string {
	if s.merging || slices.Contains(s.storedFlags, prefix+list) {
		return list
	}

	meant, warning := d.Clarify(list)
	if warning != "" {
		s.listNotes.Add(note.Note{Text: prefix + list + " " + warning, Kind: note.Arguments, Importance: note.Warning})
	}
	if meant != list {
		s.listNotes.AddTexts(note.Arguments, fmt.Sprintf("%s%s is read as %s", prefix, list, meant))
	}
	return meant
}

// clarifyFlags clarifies the lists of all given flags, except those within --param and --fault.
func (s *Scenario) clarifyFlags() error {
	for _, f := range s.All {
		if f.Form != settings.List || f.Text == "" {
			continue
		}

		meant := s.clarify("--"+f.Name+" ", f.Text, f.Domain)
		if meant == f.Text {
			continue
		}
		if err := f.Replace(meant); err != nil {
			return problem.Usagef("--%s %s: %v", f.Name, meant, err)
		}
	}

	s.clarify("--zone-sizes ", s.Text("zone-sizes"), settings.DomainOf(settings.Whole)) // it may warn of thousands
	return nil
}

// clarifyParam clarifies the list of a given parameter, and returns its new text.
func (s *Scenario) clarifyParam(name string, d settings.Domain) string {
	i := slices.IndexFunc(s.Params, func(p param.Setting) bool { return p.Name == name })
	prefix := "--param " + flags.ParamName(s.AsTyped(name)) + "="
	s.Params[i].Value = s.clarify(prefix, s.Params[i].Value, d)
	return s.Params[i].Value
}

// updateParams replaces the value of each --param with that in params, which has the same order.
func (g givenFlags) updateParams(params flags.Params) {
	for i, flag := range g.Settings {
		if assignment, isParam := strings.CutPrefix(flag, "param="); isParam {
			name, _, _ := strings.Cut(assignment, "=")
			g.Settings[i] = "param=" + name + "=" + params[0].Value
			params = params[1:]
		}
	}
}
