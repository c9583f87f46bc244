package settings

import (
	"cmp"
	"strings"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/plugin/catalog"
)

// A parameter of a membership has a full name, a short one, and those of real systems. JSON and CSV have the full
// name, and text has the one that the user typed.

// CompleteParamNames gives the parameters of a membership their full names.
func (g *Given) CompleteParamNames(m gossip.MembershipInfo, protocol string) {
	for i, p := range g.Params {
		full := catalog.FullParamName(m, protocol, p.Name)
		if full == p.Name {
			continue
		}
		g.Params[i].Name, g.typedNames[full] = full, p.Name
		short, _ := m.OtherNames.Find(p.Name)
		for _, other := range m.OtherNames.Names[short] {
			if strings.EqualFold(other, p.Name) {
				g.typedNames[full] = other // with its capital letters
			}
		}
	}
}

var identifier = lazyre.New(`\w+`)

// AsTyped replaces the full names of parameters in a text with those that the user typed.
func (g *Given) AsTyped(text string) string {
	return identifier().ReplaceAllStringFunc(text, func(word string) string { return cmp.Or(g.typedNames[word], word) })
}

// ErrorAsTyped returns an error about parameters as a usage error with the names that the user typed.
func (g *Given) ErrorAsTyped(err error) error {
	if err = problem.AsUsage(err); len(g.typedNames) == 0 {
		return err
	}
	return problem.Usagef("%s", g.AsTyped(err.Error())).WithHint(g.AsTyped(problem.HintOf(err)))
}
