package topology

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
)

// maxChanges is the largest number of changes that fixedSpecs applies in a row. Even one wrong value may need several
// changes, one for each bound that it violates.
const maxChanges = 8

// nodesParam is the name of Spec.N in a ParamError.
const nodesParam = "n"

// A ParamError says which bound a spec violates, and which values work.
type ParamError struct {
	Kind  string // the kind of topology
	Param string // a Param.Name, or "n" for the number of nodes
	Bound string // the bound that is violated, such as "must be below the number of nodes, 16"

	// Works holds the nearest specs that work, each with as few values changed as possible. It is empty only if the
	// error is that Spec.Path is missing.
	Works []Spec

	given     Spec     // the spec as the caller gave it
	subject   string   // the value that violates the bound, such as "degree 16"
	isUnknown bool     // Param is not the name of a numeric parameter of the kind
	fixes     []change // the changes that may fix the spec, the nearest first
}

func (e *ParamError) Error() string {
	return fmt.Sprintf("%s: %s: %s", UsualName(e.Kind), e.subject, e.Bound)
}

// Hint names the nearest values that work, below and above the given value. Any one of these alternatives makes the
// spec valid.
func (e *ParamError) Hint() string {
	if len(e.Works) == 0 {
		return "give the path of a file with the edges of a graph"
	}

	// Sort the alternatives into two groups. Those that set just one parameter are merged by parameter, as in "degree 2
	// or 4". The others are described one by one.
	var singleParams []string           // the parameters that fix the spec when set alone
	singleValues := map[string]string{} // the values of each parameter in singleParams, such as "2 or 4"
	var others []string                 // the alternatives that change several values or remove one, as text
	for _, spec := range e.Works {
		changes := difference(e.given, spec)
		c := changes[0]
		switch {
		case len(changes) > 1 || c.isRemoval():
			others = append(others, e.changesText(changes))
		case singleValues[c.param] == "":
			singleParams = append(singleParams, c.param)
			singleValues[c.param] = c.text()
		default:
			singleValues[c.param] += " or " + c.text()
		}
	}

	var alternatives []string
	for i, param := range singleParams {
		alternative := e.valueText(param, singleValues[param])
		if i > 0 && param == nodesParam { // "degree 2 or 4, or 4 or 6 nodes" would read as a list of degrees
			alternative = "a network of " + alternative
		}
		alternatives = append(alternatives, alternative)
	}
	alternatives = append(alternatives, others...)
	return "use " + strings.Join(alternatives, ", or ")
}

// changesText describes changes that must be made together, such as "degree 2 with 3 nodes".
func (e *ParamError) changesText(changes []change) string {
	var texts []string
	for _, c := range changes {
		texts = append(texts, e.valueText(c.param, c.text()))
	}
	return strings.Join(texts, " with ")
}

// valueText returns the text for a parameter and its values, such as "degree 2 or 4". An empty string of values stands
// for removing the parameter.
func (e *ParamError) valueText(param, values string) string {
	switch {
	case values == "" && e.isUnknown:
		return "no " + withSpaces(param)
	case values == "":
		return "the default " + withSpaces(param)
	case param == nodesParam && values == "1":
		return "1 node"
	case param == nodesParam:
		return values + " nodes"
	}
	return withSpaces(param) + " " + values
}

func nodesText(n int) string {
	if n == 1 {
		return "1 node"
	}
	return fmt.Sprintf("%d nodes", n)
}

// A change sets one parameter of a spec. If the value is NaN, it removes the parameter, so that the default applies.
type change struct {
	param string
	value float64
}

func set(param string, value float64) change { return change{param, value} }
func unset(param string) change              { return change{param, math.NaN()} }

func (c change) isRemoval() bool { return math.IsNaN(c.value) }

// text returns the new value as text, or "" if the change removes the parameter.
func (c change) text() string {
	if c.isRemoval() {
		return ""
	}
	return numberText(c.value)
}

// with returns a copy of the spec with the change applied.
func (s Spec) with(c change) Spec {
	if c.param == nodesParam {
		s.N = int(c.value)
		return s
	}

	s.Values = maps.Clone(s.Values)
	if s.Values == nil {
		s.Values = map[string]float64{}
	}
	if c.isRemoval() {
		delete(s.Values, c.param)
	} else {
		s.Values[c.param] = c.value
	}
	return s
}

// difference returns the changes that turn one spec, from, into another spec, to.
func difference(from, to Spec) []change {
	var changes []change
	for _, name := range slices.Sorted(maps.Keys(to.Values)) {
		if old, wasSet := from.Values[name]; !wasSet || old != to.Values[name] {
			changes = append(changes, set(name, to.Values[name]))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(from.Values)) {
		if _, kept := to.Values[name]; !kept {
			changes = append(changes, unset(name))
		}
	}
	if from.N != to.N {
		changes = append(changes, set(nodesParam, float64(to.N)))
	}
	return changes
}

// refuse returns a ParamError that holds only the parameter, the bound and the fixes. Before the error leaves this
// package, ParamError.complete must fill in the rest. The fixes are single changes that may help, the nearest first.
// They are only candidates: complete tries them, and drops those that do not help.
func refuse(param, bound string, fixes ...change) *ParamError {
	return &ParamError{Param: param, Bound: bound, fixes: fixes}
}

// complete fills in the fields that refuse has left empty. The argument given is the spec as the user of this package
// passed it in, without defaults.
func (e *ParamError) complete(given Spec, kind Kind) *ParamError {
	e.Kind = kind.Name
	e.given = given
	i := slices.IndexFunc(kind.Params, func(p Param) bool { return p.Name == e.Param })
	e.isUnknown = i < 0 || kind.Params[i].Type == Path

	v, isGiven := given.Values[e.Param]
	e.subject = withSpaces(e.Param)
	switch {
	case e.Param == nodesParam:
		e.subject = nodesText(given.N)
	case isGiven:
		e.subject += " " + numberText(v)
	case !e.isUnknown:
		defaultValue := kind.Params[i].defaultFor(given.N)
		e.subject += " " + numberText(defaultValue) + " (the default)"
	}

	fixed := fixedSpecs(given, kind, e.fixes, maxChanges)
	e.Works = fewestChanges(given, fixed)
	return e
}

// fixedSpecs returns the specs that are valid after one of the fixes. If no single fix is enough, because several
// values are wrong, it follows each fix with the fixes for the next error, up to changesLeft changes in all.
func fixedSpecs(s Spec, kind Kind, fixes []change, changesLeft int) []Spec {
	var afterOne, afterSeveral []Spec
	for _, c := range fixes {
		next := s.with(c)
		resolved, bad := next.checkValues(kind)
		if bad == nil {
			bad = resolved.checkEdgeCount(kind)
		}

		switch {
		case bad == nil:
			afterOne = append(afterOne, next)
		case changesLeft > 1:
			afterSeveral = append(afterSeveral, fixedSpecs(next, kind, bad.fixes, changesLeft-1)...)
		}
	}

	if len(afterOne) == 0 {
		return afterSeveral
	}
	return afterOne
}

// fewestChanges keeps only the specs that differ from given in the fewest values, and drops duplicates.
func fewestChanges(given Spec, specs []Spec) []Spec {
	least := math.MaxInt
	for _, s := range specs {
		least = min(least, len(difference(given, s)))
	}

	var kept []Spec
	for _, s := range specs {
		same := func(k Spec) bool { return len(difference(k, s)) == 0 }
		if len(difference(given, s)) == least && !slices.ContainsFunc(kept, same) {
			kept = append(kept, s)
		}
	}
	return kept
}
