package topology

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/text"
)

// A Kind is one row of the table of topologies: all that a program needs to offer it.
type Kind struct {
	Name    string  // what users type, and Spec.Kind
	Summary string  // one line for a list
	Nodes   string  // the possible numbers of nodes
	Params  []Param // at most one of them is positional
	Random  bool    // the seed matters

	aliases []string // other names of the same graph, which Lookup accepts
	related []string // names that may mean another graph; the error of Lookup suggests the kind for them

	check    func(Spec) *ParamError                    // checks values that depend on each other; may be nil
	edges    func(Spec) float64                        // the expected number; nil if only the graph shows it
	generate func(Spec, *randomSource) (*Graph, error) // makes one attempt

	// whyDisconnected is set if an attempt may come out disconnected, and so needs others after it. It
	// returns the error after the last one.
	whyDisconnected func(s Spec, attempts int) *ParamError
	// implicit is set if the edges are not stored: then their number has no limit.
	implicit bool
}

// A Param is one parameter of a kind.
type Param struct {
	Name    string    // the key in Spec.Values and in JSON, such as "edge_probability"
	Flag    string    // the flag that sets it, such as "edge-probability"; "" if it is positional
	Type    ParamType // how its text is read
	Default string    // as help shows it; "" if there is none
	Doc     string    // what it is
	Bounds  string    // which values work

	min, max float64             // for any number of nodes; unused for a Path
	fallback func(n int) float64 // the default for n nodes
}

// Positional reports whether the parameter follows the kind's name instead of having a flag.
func (p Param) Positional() bool { return p.Flag == "" }

// Parse reads a value of the parameter. Spec.Resolved checks its bounds.
func (p Param) Parse(text string) (float64, error) {
	what := "a number"
	if p.Type == Int {
		what = "a whole number"
	}
	v, err := strconv.ParseFloat(text, 64)
	if err != nil {
		return 0, fmt.Errorf("%s must be %s, not %q", withSpaces(p.Name), what, text)
	}
	return v, nil
}

// constant is for parameters whose default does not depend on the number of nodes.
func constant(v float64) func(n int) float64 { return func(int) float64 { return v } }

// ParamType is the type of a parameter, as help shows it.
type ParamType string

// The types of parameters.
const (
	Int   ParamType = "int"   // a whole number
	Float ParamType = "float" // a number
	Path  ParamType = "path"  // the path of a file; it goes into Spec.Path, not into Spec.Values
)

// Kinds returns all kinds, in the order in which help lists them.
func Kinds() []Kind {
	return []Kind{
		circularKind(),
		randomKind(),
		powerLawKind(),
		turanKind(),
		lineKind(),
		fullKind(),
		starKind(),
		hubsKind(),
		treeKind(),
		gridKind(),
		torusKind(),
		grid3DKind(),
		imp2DKind(),
		imp3DKind(),
		smallWorldKind(),
		erdosKind(),
		zonesKind(),
		dialKind(),
		fileKind(),
	}
}

// Lookup returns the kind with the given name, or an *UnknownKindError. A generated kind is also found in another
// spelling, such as Power-Law or Turán, and by its other usual names, such as random-regular or ring.
func Lookup(name string) (Kind, error) {
	kinds := Kinds()
	matches := func(known string) bool { return text.SameName(name, known) }
	for _, k := range kinds {
		// File has one spelling, so that callers can tell from a name whether a file will be read.
		if k.Name == name || k.Name != File && matches(k.Name) || slices.ContainsFunc(k.aliases, matches) {
			return k, nil
		}
	}
	return Kind{}, &UnknownKindError{Name: name, Nearest: nearestKind(kinds, name)}
}

// An UnknownKindError says that no kind has a name.
type UnknownKindError struct {
	Name    string
	Nearest string // the kind that was probably meant; "" if none is near
}

func (e *UnknownKindError) Error() string { return fmt.Sprintf("there is no topology %q", e.Name) }

// Hint names the kind that was probably meant, or lists all.
func (e *UnknownKindError) Hint() string {
	if e.Nearest != "" {
		return fmt.Sprintf("did you mean %q?", e.Nearest)
	}
	var names []string
	for _, k := range Kinds() {
		names = append(names, k.Name)
	}
	return "the topologies are " + strings.Join(names, ", ")
}

// nearestKind returns the kind whose name or alias is the fewest edits away, or "" if that is more than a
// third of the letters.
func nearestKind(kinds []Kind, name string) string {
	name = strings.ToLower(name)
	best, nearest := len(name)/3+1, ""
	for _, k := range kinds {
		for _, known := range slices.Concat([]string{k.Name}, k.aliases, k.related) {
			if d := text.EditDistance(name, known); d < best {
				best, nearest = d, k.Name
			}
		}
	}
	return nearest
}

func withSpaces(name string) string { return strings.ReplaceAll(name, "_", " ") }

// A hintedError also says what to do about the error.
type hintedError struct {
	error
	hint string
}

func (e *hintedError) Unwrap() error { return e.error }
func (e *hintedError) Hint() string  { return e.hint }

func refuseArgument(hint, format string, args ...any) error {
	return &hintedError{fmt.Errorf(format, args...), hint}
}

// Synopsis returns how the kind is written on a command line, such as "random [degree]".
func (k Kind) Synopsis() string {
	for _, param := range k.Params {
		switch {
		case !param.Positional():
		case param.Default == "":
			return k.Name + " " + strings.ToUpper(withSpaces(param.Name))
		default:
			return k.Name + " [" + withSpaces(param.Name) + "]"
		}
	}
	return k.Name
}

// SetArgument puts the argument after the kind's name, args[1], into the spec. If it is missing, that is no
// error yet: Resolved reports it.
func (s *Spec) SetArgument(kind Kind, args []string) error {
	if len(args) < 2 {
		return nil
	}
	i := slices.IndexFunc(kind.Params, Param.Positional)
	if i < 0 {
		return refuseArgument(kind.argumentHint(),
			"topology %s takes no argument, but got %q", kind.Name, args[1])
	}
	if len(args) > 2 {
		return refuseArgument("write "+kind.Synopsis(),
			"topology %s takes one argument, but also got %q", kind.Name, args[2])
	}
	param := kind.Params[i]
	if param.Type == Path {
		s.Path = args[1]
		return nil
	}
	value, err := param.Parse(args[1])
	if err != nil {
		hint := fmt.Sprintf("%s: %s, %s", withSpaces(param.Name), param.Doc, param.Bounds)
		return refuseArgument(hint, "%s: %w", kind.Name, err)
	}
	s.Values[param.Name] = value
	return nil
}

// argumentHint says what to do with an argument if the kind takes none.
func (k Kind) argumentHint() string {
	for _, param := range k.Params {
		if !param.Positional() {
			return fmt.Sprintf("set the %s with --%s", withSpaces(param.Name), param.Flag)
		}
	}
	return "omit the argument; set the number of nodes with -n, if the command has that flag"
}

// CheckFlag returns an error if the kind lacks the named parameter, which the flag sets.
func (k Kind) CheckFlag(name, flag string) error {
	has := func(k Kind) bool {
		return slices.ContainsFunc(k.Params, func(p Param) bool { return p.Name == name })
	}
	if has(k) {
		return nil
	}
	var others []string
	for _, other := range Kinds() {
		if has(other) {
			others = append(others, other.Name)
		}
	}
	return refuseArgument(fmt.Sprintf(
		"omit --%s, or choose the topology %s", flag, strings.Join(others, " or ")),
		"topology %s has no %s", k.Name, withSpaces(name))
}
