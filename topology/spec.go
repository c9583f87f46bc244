package topology

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
)

const (
	// MaxNodes is the largest number of nodes that a topology may have.
	MaxNodes = 10_000_000

	// MaxEdges is the largest number of edges that Generate stores. (Full stores none.) A finished graph
	// takes 8 bytes an edge and 8 a node; while it is generated, up to three times as much.
	MaxEdges = 1 << 28
)

// A Spec says which graph to generate. Equal specs give equal graphs on every machine.
type Spec struct {
	Kind   string             // the name of a kind
	N      int                // number of nodes, 1 to MaxNodes; ignored by File
	Values map[string]float64 // by Param.Name; a missing one has its default
	Path   string             // the file of kind File
	File   FileOptions        // how that file is read
	Seed   uint64             // any number; only random kinds use it

	// ZoneSizes divides the nodes into zones, in the order of their IDs. The sizes must add up to the number
	// of nodes. They shape the graph of kind Zones, whose zones are otherwise equal. In other kinds they only
	// label the nodes, see Groups. Turan has no zones.
	ZoneSizes []int
}

// Resolved checks every bound and returns the spec with all defaults filled in. It generates nothing and
// reads no file. The error is that of Lookup or a *ParamError.
func (s Spec) Resolved() (Spec, error) {
	_, resolved, err := s.resolve()
	return resolved, err
}

// resolve is Resolved, and also returns the kind.
func (s Spec) resolve() (Kind, Spec, error) {
	kind, err := Lookup(s.Kind)
	if err != nil {
		return Kind{}, Spec{}, err
	}
	s.Kind = kind.Name
	resolved, bad := s.checkValues(kind)
	if bad == nil {
		bad = resolved.checkEdgeCount(kind)
	}
	if bad != nil {
		return Kind{}, Spec{}, bad.complete(s, kind)
	}
	return kind, resolved, nil
}

// EstimateEdges returns the number of edges that the graph will have, or the expected number if it is
// random. It uses a formula, so the graph may exceed MaxEdges. (Only File reads its file.)
func EstimateEdges(s Spec) (float64, error) {
	kind, err := Lookup(s.Kind)
	if err != nil {
		return 0, err
	}
	s.Kind = kind.Name
	resolved, bad := s.checkValues(kind)
	if bad != nil {
		return 0, bad.complete(s, kind)
	}
	if kind.edges == nil {
		g, err := kind.generate(resolved, nil)
		if err != nil {
			return 0, err
		}
		return g.edgeTotal(), nil
	}
	return kind.edges(resolved), nil
}

// Generate returns the graph of a spec: simple, connected, with nodes 1 to N. The error is that of Lookup,
// a *ParamError, or says what is wrong with a file.
//
// If a random graph comes out disconnected, Generate draws another one. So the result is distributed like
// the connected graphs of the definition. After maxAttempts it returns a *ParamError.
func Generate(s Spec) (*Graph, error) {
	kind, resolved, err := s.resolve()
	if err != nil {
		return nil, err
	}
	g, err := kind.generateConnected(resolved)
	if bad := new(ParamError); errors.As(err, &bad) {
		return nil, bad.complete(s, kind)
	}
	return g, err
}

func (k Kind) generateConnected(s Spec) (*Graph, error) {
	if k.whyDisconnected == nil {
		return k.generate(s, newRandomSource(s.Seed, 0))
	}
	tries := maxAttempts(k.edges(s))
	for attempt := range tries {
		g, err := k.generate(s, newRandomSource(s.Seed, attempt))
		if err == nil && connected(g) {
			return g, nil
		}
		if err != nil && !errors.Is(err, errDeadEnd) {
			return nil, err
		}
	}
	return nil, k.whyDisconnected(s, tries)
}

// errDeadEnd is the error of an attempt that cannot be finished; another attempt may succeed.
var errDeadEnd = errors.New("this attempt found no graph")

// maxAttempts returns how often a random graph is drawn until one is connected: up to 1,000 times if it is
// small, and for about ten seconds at most if it is large.
func maxAttempts(edges float64) int {
	return int(min(1000, max(20, 2.5e7/max(edges, 1))))
}

// int and float return values of a resolved spec.
func (s Spec) int(name string) int       { return int(s.Values[name]) }
func (s Spec) float(name string) float64 { return s.Values[name] }

// checkValues fills in the defaults and checks all bounds except the number of edges.
func (s Spec) checkValues(kind Kind) (Spec, *ParamError) {
	r := s
	r.Values = make(map[string]float64)
	maps.Copy(r.Values, s.Values)
	for _, name := range slices.Sorted(maps.Keys(s.Values)) {
		if !slices.ContainsFunc(kind.Params, func(p Param) bool { return p.Name == name && p.Type != Path }) {
			return r, refuse(name, kind.Name+" has no such parameter", unset(name))
		}
	}
	if kind.Name == File {
		if s.Path == "" {
			return r, refuse("path", "a file is required")
		}
		return r, nil
	}
	if s.N < 1 || s.N > MaxNodes {
		return r, refuse(nodesParam, fmt.Sprintf("the number of nodes must be from 1 to %d", MaxNodes),
			set(nodesParam, float64(min(max(s.N, 1), MaxNodes))))
	}
	if _, given := r.Values["zones"]; !given && kind.Name == Zones && s.ZoneSizes != nil {
		r.Values["zones"] = float64(len(s.ZoneSizes))
	}
	for _, p := range kind.Params {
		if _, given := r.Values[p.Name]; !given {
			r.Values[p.Name] = p.fallback(s.N)
		}
		if bad := p.checkValue(r.Values[p.Name]); bad != nil {
			return r, bad
		}
	}
	if bad := r.checkZoneSizes(); bad != nil || kind.check == nil {
		return r, bad
	}
	return r, kind.check(r)
}

// checkValue checks a value without regard to other values.
func (p Param) checkValue(v float64) *ParamError {
	switch {
	case math.IsNaN(v):
		return refuse(p.Name, "must be a number", unset(p.Name), set(p.Name, p.min))
	case v < p.min:
		return refuse(p.Name, "must be at least "+numberText(p.min), set(p.Name, p.min))
	case v > p.max:
		return refuse(p.Name, "must be at most "+numberText(p.max), set(p.Name, p.max))
	case p.Type == Int && v != math.Trunc(v):
		return refuse(p.Name, "must be a whole number", set(p.Name, math.Floor(v)), set(p.Name, math.Ceil(v)))
	}
	return nil
}

// checkEdgeCount refuses a resolved spec with more edges than can be stored.
func (s Spec) checkEdgeCount(kind Kind) *ParamError {
	if kind.edges == nil || kind.implicit {
		return nil
	}
	edges := kind.edges(s)
	if edges <= MaxEdges {
		return nil
	}
	var fixes []change
	for _, param := range append([]string{nodesParam}, slices.Sorted(maps.Keys(s.Values))...) {
		fixes = append(fixes, s.largestAllowed(kind, param))
	}
	return refuse(nodesParam, fmt.Sprintf("the graph would have %s edges, but the limit is %d",
		numberText(math.Round(edges)), MaxEdges), fixes...)
}

// largestAllowed returns a change of one parameter to the largest value that keeps the graph within
// MaxEdges. If that breaks another bound, such as a product that must be even, the value is a little
// smaller.
func (s Spec) largestAllowed(kind Kind, param string) change {
	low, high := 0.0, s.Values[param]
	if param == nodesParam {
		high = float64(s.N)
	}
	for range 60 { // halvings
		middle := low + (high-low)/2
		if kind.edges(s.with(set(param, middle))) <= MaxEdges {
			low = middle
		} else {
			high = middle
		}
	}
	if slices.ContainsFunc(kind.Params, func(p Param) bool { return p.Name == param && p.Type == Float }) {
		return set(param, roundDown4(low))
	}
	largest := math.Floor(low)
	for less := range 3 {
		c := set(param, largest-float64(less))
		if _, bad := s.with(c).checkValues(kind); bad == nil {
			return c
		}
	}
	return set(param, largest)
}

// round4 rounds to four significant digits. It hides the last bit of math.Log, which may differ between
// machines.
func round4(x float64) float64 {
	rounded, _ := strconv.ParseFloat(strconv.FormatFloat(x, 'e', 3, 64), 64)
	return rounded
}

func roundDown4(x float64) float64 {
	if r := round4(x); r <= x {
		return r
	}
	return round4(x * 0.9995)
}

func numberText(x float64) string {
	if math.Abs(x) < 1e15 {
		return strconv.FormatFloat(x, 'f', -1, 64)
	}
	return strconv.FormatFloat(x, 'g', 4, 64)
}
