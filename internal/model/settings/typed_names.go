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

// CompleteParamNames replaces the name of each membership parameter in g.Params by its full name. It records the
// names that the user typed, for AsTyped.
func (g *Given) CompleteParamNames(m gossip.MembershipInfo, protocol string) {
	for i, p := range g.Params {
		full := catalog.FullParamName(m, protocol, p.Name)
		if full == p.Name {
			continue
		}
		g.Params[i].Name = full
		g.typedNames[full] = p.Name

		// Parsing the flag has put p.Name in lower case. If it is the name that a real system uses, record the
		// spelling of that system, with its capital letters.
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
