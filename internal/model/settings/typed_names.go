package settings

import (
	"cmp"
	"strings"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/plugin/catalog"
)

// A parameter of a membership has a full name, a short name, and the names that real systems use for it. JSON and CSV
// use the full name. Text output uses the name that the user typed.

// CompleteParamNames gives the parameters of a membership their full names.
func (g *Given) CompleteParamNames(m gossip.MembershipInfo, protocol string) {
	for i, p := range g.Params {
		full := catalog.FullParamName(m, protocol, p.Name)
		if full == p.Name {
			continue
		}
		g.Params[i].Name = full
		g.typedNames[full] = p.Name

		// p.Name is in lower case, so restore the capital letters of a name from a real system.
		short, _ := m.OtherNames.Find(p.Name)
		for _, other := range m.OtherNames.Names[short] {
			if strings.EqualFold(other, p.Name) {
				g.typedNames[full] = other
			}
		}
	}
}

var identifier = lazyre.New(`\w+`)

// AsTyped replaces the full names of parameters in a text with the names that the user typed.
func (g *Given) AsTyped(text string) string {
	return identifier().ReplaceAllStringFunc(text, func(word string) string { return cmp.Or(g.typedNames[word], word) })
}

// ErrorAsTyped returns an error about parameters as a usage error with the names that the user typed.
func (g *Given) ErrorAsTyped(err error) error {
	err = problem.AsUsage(err)
	if len(g.typedNames) == 0 {
		return err
	}

	message := g.AsTyped(err.Error())
	hint := g.AsTyped(problem.HintOf(err))
	return problem.Usagef("%s", message).WithHint(hint)
}
