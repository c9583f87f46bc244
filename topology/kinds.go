package topology

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"gossip/internal/base/text"
)

// A Kind is one row of the table of topologies. It holds all that a program needs to offer the topology to its users.
type Kind struct {
	Name    string  // the name that users type, and the value of Spec.Kind
	Summary string  // a one-line description, for a list of kinds
	Nodes   string  // the possible numbers of nodes, in words
	Params  []Param // the parameters, of which at most one is positional
	Random  bool    // the graph depends on the seed

	// usualName is the spelling of UsualName, if that differs from Name.
	usualName string
	// aliases are other names of the same graph. Lookup accepts them.
	aliases []string
	// related are ambiguous names, which may mean this graph or another. Lookup rejects them, but its error suggests
	// this kind.
	related []string

	// check checks the bounds that involve more than one value. It may be nil.
	check func(Spec) *ParamError
	// edges returns the expected number of edges. It is nil if the number is known only once the graph exists.
	edges func(Spec) float64
	// generate makes one attempt to generate the graph.
	generate func(Spec, *randomSource) (*Graph, error)

	// whyDisconnected is set if an attempt may give a disconnected graph, so that further attempts are needed. It
	// returns the error to report when all attempts have failed.
	whyDisconnected func(s Spec, attempts int) *ParamError
	// implicit is set if the edges are not stored, so that MaxEdges does not apply.
	implicit bool
}

// A Param is one parameter of a kind.
type Param struct {
	Name    string    // the key in Spec.Values and in JSON, such as "edge_probability"
	Flag    string    // the name of the flag, such as "edge-probability"; "" if the parameter is positional
	Type    ParamType // the type of the value
	Default string    // the default as help shows it; "" if there is none
	Doc     string    // a short description for help
	Bounds  string    // the valid values, in words

	min, max   float64             // the bounds that hold for any number of nodes; unused for a Path
	defaultFor func(n int) float64 // returns the default for n nodes, or NaN if the parameter stays unset
}

// Positional reports whether the parameter follows the kind's name instead of having a flag.
func (p Param) Positional() bool { return p.Flag == "" }

// Parse reads a value of the parameter. It does not check the bounds; [Spec.Resolved] does.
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

// constant returns a Param.defaultFor for a default that does not depend on the number of nodes.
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
		hypercubeKind(),
		smallWorldKind(),
		erdosKind(),
		barabasiAlbertKind(),
		zonesKind(),
		dialKind(),
		fileKind(),
	}
}

// Lookup returns the kind with the given name, or an *UnknownKindError. A generated kind is also found in another
// spelling, such as Power-Law or Turán, and by its other usual names, such as random-regular or ring.
func Lookup(name string) (Kind, error) {
	searched.once.Do(func() { searched.kinds = Kinds() })

	matches := func(known string) bool { return text.SameName(name, known) }
	for _, k := range searched.kinds {
		// The kind File must be spelled exactly, so that callers can tell from a name whether a file will be read.
		hasName := k.Name == name || (k.Name != File && matches(k.Name))
		if hasName || slices.ContainsFunc(k.aliases, matches) {
			k.Params = slices.Clone(k.Params) // the caller may change them
			return k, nil
		}
	}
	return Kind{}, &UnknownKindError{Name: name, Nearest: nearestKind(searched.kinds, name)}
}

// searched has the kinds that Lookup searches. It cannot have an initializer, because the kinds call Lookup.
var searched struct {
	once  sync.Once
	kinds []Kind
}

// UsualName returns the name that messages use for a kind, such as random-regular for [Random]. [Lookup] accepts it,
// but specs and results have [Kind.Name]. An unknown name is returned unchanged.
func UsualName(name string) string {
	kind, _ := Lookup(name)
	return cmp.Or(kind.usualName, kind.Name, name)
}

// An UnknownKindError says that there is no kind with the given name.
type UnknownKindError struct {
	Name    string
	Nearest string // the kind that was probably meant; "" if no name is similar
}

func (e *UnknownKindError) Error() string { return fmt.Sprintf("there is no topology %q", e.Name) }

// Hint names the kind that was probably meant, or else lists all kinds.
func (e *UnknownKindError) Hint() string {
	if e.Nearest != "" {
		return fmt.Sprintf("did you mean %q?", UsualName(e.Nearest))
	}
	var names []string
	for _, k := range Kinds() {
		names = append(names, UsualName(k.Name))
	}
	return "the topologies are " + strings.Join(names, ", ")
}

// nearestKind returns the name of the kind whose name, alias or related name is the fewest edits away from name. It
// returns "" if more than a third of the letters would have to be edited.
func nearestKind(kinds []Kind, name string) string {
	name = strings.ToLower(name)
	nearest := ""
	fewestEdits := len(name)/3 + 1 // the first number of edits that is too high
	for _, k := range kinds {
		for _, known := range slices.Concat([]string{k.Name}, k.aliases, k.related) {
			if edits := text.EditDistance(name, known); edits < fewestEdits {
				fewestEdits = edits
				nearest = k.Name
			}
		}
	}
	return nearest
}

func withSpaces(name string) string { return strings.ReplaceAll(name, "_", " ") }

// A hintedError is an error with a hint that says what to do about it.
type hintedError struct {
	error
	hint string
}

func (e *hintedError) Unwrap() error { return e.error }
func (e *hintedError) Hint() string  { return e.hint }

// refuseArgument returns an error that is formatted as by fmt.Errorf and has the given hint.
func refuseArgument(hint, format string, args ...any) error {
	return &hintedError{fmt.Errorf(format, args...), hint}
}

// Synopsis returns how the kind is written on a command line, such as "random-regular [degree]".
func (k Kind) Synopsis() string {
	for _, param := range k.Params {
		if !param.Positional() {
			continue
		}
		isRequired := param.Default == ""
		if isRequired {
			return k.Name + " " + strings.ToUpper(withSpaces(param.Name))
		}
		return UsualName(k.Name) + " [" + withSpaces(param.Name) + "]"
	}
	return k.Name
}

// SetArgument stores the kind's positional argument in the spec. The command-line arguments args begin with the name
// of the kind, so the positional argument is args[1]. A missing argument is not an error here: [Spec.Resolved] fills
// in the default, or reports that the argument is required.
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
			"topology %s takes one argument, but also got %q", UsualName(kind.Name), args[2])
	}

	param := kind.Params[i]
	if param.Type == Path {
		s.Path = args[1]
		return nil
	}

	value, err := param.Parse(args[1])
	if err != nil {
		hint := fmt.Sprintf("%s: %s, %s", withSpaces(param.Name), param.Doc, param.Bounds)
		return refuseArgument(hint, "%s: %w", UsualName(kind.Name), err)
	}
	if s.Values == nil {
		s.Values = make(map[string]float64)
	}
	s.Values[param.Name] = value
	return nil
}

// argumentHint returns the hint for a user who gave an argument to a kind that takes none. It points to the kind's
// first flag, or to -n if the kind has no flags.
func (k Kind) argumentHint() string {
	for _, param := range k.Params {
		if !param.Positional() {
			return fmt.Sprintf("set the %s with --%s", withSpaces(param.Name), param.Flag)
		}
	}
	return "omit the argument"
}

// CheckFlag returns an error if the kind has no parameter with the given name. The error's hint mentions flag, the
// command-line flag that sets the parameter.
func (k Kind) CheckFlag(name, flag string) error {
	hasParam := func(kind Kind) bool {
		return slices.ContainsFunc(kind.Params, func(p Param) bool { return p.Name == name })
	}
	if hasParam(k) {
		return nil
	}

	var others []string
	for _, other := range Kinds() {
		if hasParam(other) {
			others = append(others, UsualName(other.Name))
		}
	}
	hint := fmt.Sprintf("omit --%s, or choose the topology %s", flag, strings.Join(others, " or "))
	return refuseArgument(hint, "topology %s has no %s", UsualName(k.Name), withSpaces(name))
}
