package suggest

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gossip/cmd/gossip/internal/cmdline"
	"gossip/internal/base/lazyre"
	"gossip/topology"
)

// This file has the rules for the size and the parameters of a topology.

// typedTopology returns the kind that the first argument names, and the line without the further arguments, which it
// returns too. The kind is zero if the line names none.
func (r refusal) typedTopology() (kind topology.Kind, rest cmdline.Line, params []string) {
	arguments := r.Arguments()
	if !r.takesTopology || len(arguments) == 0 {
		return kind, r.Line, nil
	}

	kind, _ = topology.Lookup(r.Items[arguments[0]].Value)
	rest, params = cutArguments(r.Line, 1)
	return kind, rest, params
}

// probabilityAsArgument corrects a parameter that needs a flag, as in "erdos 0.3" or "smallworld 4 0.1".
func probabilityAsArgument(r refusal) []candidate {
	kind, _, params := r.typedTopology()
	flag := slices.IndexFunc(kind.Params, func(p topology.Param) bool { return !p.Positional() })
	if flag < 0 || len(params) == 0 || !strings.HasPrefix(params[len(params)-1], "0.") {
		return nil
	}

	last := slices.Max(r.Arguments())
	return lines(r.Replace(last, cmdline.Flag("--"+kind.Params[flag].Flag, r.Items[last].Value)))
}

var gridSize = lazyre.New(`^(\d{1,4})x(\d{1,4})$`)

// gridAsArgument corrects the rows and columns of a grid, as in "grid 3x4", "grid 3 4" or "torus 4x4".
func gridAsArgument(r refusal) []candidate {
	kind, rest, params := r.typedTopology()
	size := gridSize().FindStringSubmatch(strings.Join(params, "x"))
	if size == nil || !r.accepts("num-nodes") {
		return nil
	}
	rows, _ := strconv.Atoi(size[1])
	columns, _ := strconv.Atoi(size[2])
	nodes := strconv.Itoa(rows * columns)
	line := rest.WithFlag("num-nodes", nodes)

	reason := sizeReason
	if r.Has("num-nodes") { // the typed value is replaced
		reason += fmt.Sprintf(", which is %s for %s", nodes, size[0])
	}

	switch {
	case kind.Name == topology.Grid:
		line = line.Insert(line.Arguments()[0]+1, cmdline.Argument(size[2]))
		return []candidate{{Line: line, reason: "the parameter is the number of columns, and " + reason}}
	case len(params) == 1 && rows == columns:
		return []candidate{{Line: line, reason: reason}}
	}
	return nil
}

const sizeReason = "-n sets the number of nodes"

// sizeAsArgument corrects a number of nodes that was typed as an argument, as in "circular 8" or "turan 12 3". The
// size is the largest number, because the parameter of a topology is below it.
func sizeAsArgument(r refusal) []candidate {
	if !r.takesTopology || !r.accepts("num-nodes") || r.Has("num-nodes") {
		return nil
	}

	typed := slices.DeleteFunc(r.Arguments(), func(i int) bool { return !numbers().MatchString(r.Items[i].Value) })
	if !slices.ContainsFunc(typed, func(i int) bool { return r.blames(r.Items[i]) }) {
		return nil
	}

	size := slices.MaxFunc(typed, func(a, b int) int {
		return cmp.Compare(firstNumber(r.Items[a].Value), firstNumber(r.Items[b].Value))
	})
	return []candidate{{Line: r.Remove(size).WithFlag("num-nodes", r.Items[size].Value), reason: sizeReason}}
}

// firstNumber returns the number with which a word such as 12, 1k, 8,16 or 8..32 begins, or 0 if there is none.
func firstNumber(word string) float64 {
	word = strings.ReplaceAll(word, ",000", "000") // such a comma separates thousands
	word, _, _ = strings.Cut(word, ",")
	word, _, _ = strings.Cut(word, "..")
	number, _ := strconv.ParseFloat(strings.Replace(word, "k", "e3", 1), 64)
	return number
}

// topologyParamAsFlag corrects a parameter of a topology that was typed as a flag, as in --degree 4.
func topologyParamAsFlag(r refusal) []candidate {
	i := r.unknownFlag()
	item := r.Items[i]
	rest := r.Remove(i)
	if !r.takesTopology || !numbers().MatchString(item.Value) {
		return nil
	}

	if len(rest.Arguments()) == 0 {
		rest = rest.Insert(0, cmdline.Argument("random-regular")) // the default
	}
	first := rest.Arguments()[0]
	kind, _ := topology.Lookup(rest.Items[first].Value)

	for _, p := range kind.Params {
		switch {
		case p.Name != item.Name && !slices.Contains(topologyParamSynonyms()[p.Name], item.Name):
		case p.Positional():
			line := rest.Insert(first+1, cmdline.Argument(item.Value))
			return []candidate{{Line: line, reason: "the parameter of a topology follows its name"}}
		default:
			return lines(r.Rename(i, p.Flag))
		}
	}
	return nil
}

// fitTopology changes the number of nodes to the nearest ones that the topology allows.
func fitTopology(r refusal) (candidates []candidate) {
	unfit, ok := errors.AsType[*topology.ParamError](r.err)
	if !ok || !r.Has("num-nodes") {
		return nil
	}
	if _, err := strconv.Atoi(r.Items[r.Index("num-nodes")].Value); err != nil { // a list
		return nil
	}

	reason := ""
	if r.isOfCorrection {
		reason = sizeReason + ", but " + unfit.Error()
	}
	for _, spec := range unfit.Works {
		line := r.WithFlag("num-nodes", strconv.Itoa(spec.N))
		candidates = append(candidates, candidate{Line: line, reason: reason})
	}
	return candidates
}
