package topology

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
)

// maxChanges bounds the changes that fixedSpecs combines: a value may need one for each bound that it
// breaks.
const maxChanges = 8

// nodesParam is the name of Spec.N in a ParamError.
const nodesParam = "n"

// A ParamError says which bound a spec breaks, and which values work.
type ParamError struct {
	Kind  string // the kind of topology
	Param string // a Param.Name, or "n" for the number of nodes
	Bound string // the bound that is broken, such as "must be below the number of nodes, 16"

	// Works holds the nearest specs that work, each with as few values changed as possible. It
	// is empty only if a path is missing.
	Works []Spec

	given   Spec
	subject string   // what breaks the bound, such as "degree 16"
	unknown bool     // the kind has no such parameter
	fixes   []change // changes to try, the nearest first
}

func (e *ParamError) Error() string { return fmt.Sprintf("%s: %s: %s", e.Kind, e.subject, e.Bound) }

// Hint names the nearest values that work, below and above. The spec is valid after one of these changes.
func (e *ParamError) Hint() string {
	if len(e.Works) == 0 {
		return "give the path of a file with the edges of a graph"
	}
	var alone, together []string  // parameters that can be changed alone; all other changes, as text
	values := map[string]string{} // of the parameters in alone
	for _, w := range e.Works {
		changes := difference(e.given, w)
		var words []string
		for _, c := range changes {
			words = append(words, e.valueText(c.param, c.text()))
		}
		switch c := changes[0]; {
		case len(changes) > 1 || c.text() == "": // "" stands for the default
			together = append(together, strings.Join(words, " with "))
		case values[c.param] == "":
			alone = append(alone, c.param)
			values[c.param] = c.text()
		default:
			values[c.param] += " or " + c.text()
		}
	}
	for i, param := range alone {
		alone[i] = e.valueText(param, values[param])
		if i > 0 && param == nodesParam { // "degree 2 or 4, or 4 or 6 nodes" would read as a list of degrees
			alone[i] = "a network of " + alone[i]
		}
	}
	return "use " + strings.Join(append(alone, together...), ", or ")
}

// valueText writes a parameter with its values. Without values, it says not to set the parameter.
func (e *ParamError) valueText(param, values string) string {
	switch {
	case values == "" && e.unknown:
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

// A change sets one value of a spec, or removes it (NaN), so that the default applies.
type change struct {
	param string
	value float64
}

func set(param string, value float64) change { return change{param, value} }
func unset(param string) change              { return change{param, math.NaN()} }

func (c change) text() string {
	if math.IsNaN(c.value) {
		return ""
	}
	return numberText(c.value)
}

func (s Spec) with(c change) Spec {
	if c.param == nodesParam {
		s.N = int(c.value)
		return s
	}
	s.Values = maps.Clone(s.Values)
	if s.Values == nil {
		s.Values = map[string]float64{}
	}
	if math.IsNaN(c.value) {
		delete(s.Values, c.param)
	} else {
		s.Values[c.param] = c.value
	}
	return s
}

func difference(from, to Spec) []change {
	var changes []change
	for _, name := range slices.Sorted(maps.Keys(to.Values)) {
		if old, given := from.Values[name]; !given || old != to.Values[name] {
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

// refuse begins a ParamError. The fixes are single changes that may help, the nearest first; complete drops
// those that do not.
func refuse(param, bound string, fixes ...change) *ParamError {
	return &ParamError{Param: param, Bound: bound, fixes: fixes}
}

// complete finishes a ParamError for the spec that was given.
func (e *ParamError) complete(given Spec, kind Kind) *ParamError {
	e.Kind, e.given = kind.Name, given
	v, isGiven := given.Values[e.Param]
	i := slices.IndexFunc(kind.Params, func(p Param) bool { return p.Name == e.Param })
	e.unknown = i < 0 || kind.Params[i].Type == Path
	e.subject = withSpaces(e.Param)
	switch {
	case e.Param == nodesParam:
		e.subject = nodesText(given.N)
	case isGiven:
		e.subject += " " + numberText(v)
	case !e.unknown:
		e.subject += " " + numberText(kind.Params[i].fallback(given.N)) + " (the default)"
	}
	e.Works = fewestChanges(given, fixedSpecs(given, kind, e.fixes, maxChanges))
	return e
}

// fixedSpecs returns the specs that work after one of the fixes. If there are none, because several values
// are wrong, it adds fixes for the next error to each, up to the given number of changes.
func fixedSpecs(s Spec, kind Kind, fixes []change, changes int) []Spec {
	var works, later []Spec
	for _, c := range fixes {
		next := s.with(c)
		resolved, bad := next.checkValues(kind)
		if bad == nil {
			bad = resolved.checkEdgeCount(kind)
		}
		switch {
		case bad == nil:
			works = append(works, next)
		case changes > 1:
			later = append(later, fixedSpecs(next, kind, bad.fixes, changes-1)...)
		}
	}
	if len(works) == 0 {
		return later
	}
	return works
}

// fewestChanges returns the specs with the fewest changes from the given one, without duplicates.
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
