package graphfile

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"gossip/internal/base/problem"
	"gossip/internal/test/testenv"
)

// The law of tables:
//
//   - A table is read as the graph that was written, or it is refused.
//   - The common forms are not refused; see mustBeRead.
//   - A flag that the hint names gives the graph that was written. If the error says that the table can be read in two
//     ways, one of the flags does.
//
// The only exceptions are those that ambiguity lists.
func TestATableIsReadAsWrittenOrRefused(t *testing.T) {
	t.Parallel()
	const quickCases = 300
	forms := tableForms()
	order := rand.New(rand.NewPCG(0, 0)).Perm(len(forms))

	for _, i := range testenv.Cases(t, quickCases, 3*len(forms)) {
		w := writeTable(forms[order[i%len(forms)]], rand.New(rand.NewPCG(1, uint64(i))))
		if err := w.checkLaw(); err != nil && w.ambiguity() == "" {
			t.Errorf("case %d, %+v, in x%s:\n%s%v", i, w.tableForm, w.extension, w.text(), err)
		}
	}
}

func TestLongATableIsReadAsWrittenOrRefused(t *testing.T) {
	testenv.Long(t)
	t.Run("all forms", TestATableIsReadAsWrittenOrRefused)
}

func (w writtenTable) mustBeRead() bool {
	switch w.layout.format {
	case EdgeList:
		return w.layout.lead == ""
	case AdjacencyList:
		return w.layout.hasColons
	}

	hasOneSetOfLabels := w.layout.labels == "none" || w.header == noTitles
	labelsAgree := hasOneSetOfLabels || slices.Equal(w.chooseTitles(w.nodeNames), w.nodeNames)
	return labelsAgree && strings.HasPrefix(w.cells, "0")
}

// ambiguity names the ordinary table of another graph that has the same bytes, or returns "" if there is none.
func (w writtenTable) ambiguity() string {
	var rows []record
	for _, fields := range w.rows {
		rows = append(rows, record{fields: fields})
	}
	least, most := widths(rows)
	hasPlainNeighbors := w.layout.format == AdjacencyList && !w.layout.hasColons
	hasSpacesInNames := strings.Contains(strings.Join(w.nodeNames, ""), " ")
	columnsShareNothing := overlap(rows, 0, 1) == 0 && overlap(rows, 1, 2) == 0

	switch {
	case w.hasIDs() && (hasPlainNeighbors || (w.layout.format == EdgeList && !w.layout.hasKeyword())):
		return w.ambiguityOfNumbers(rows)
	case hasPlainNeighbors && least == most && most > 2 && len(rows) > 1 && columnsShareNothing:
		return "a first neighbor that occurs in no other column is a kind of edge"
	case w.layout.hasColons && hasSpacesInNames && least == most && most > 2 && len(rows) > 1 && columnsShareNothing:
		return "a node, a colon and the first neighbor are one name, if all lines are equally long"
	case w.separator == "|" && hasSpacesInNames && w.layout.format != Matrix && columnsShareNothing:
		return "names with spaces between bars are names with bars between spaces"
	}
	return ""
}

// ambiguityOfNumbers is ambiguity for a list whose rows have nothing but numbers.
func (w writtenTable) ambiguityOfNumbers(rows []record) string {
	least, most := widths(rows)
	isEdgeList := w.layout.format == EdgeList
	hasIndex := w.layout.lead != ""
	hasExtensionOfList := strings.HasPrefix(w.extension, ".adj")
	sourcesDiffer := len(columnSet(rows, 0)) == len(rows)
	mayCountOtherRows := rows[0].field(1) == strconv.Itoa(len(rows)-1) && most == 2

	switch {
	case w.header == usualTitles && isEdgeList:
		return ""
	case w.header == pandasTitles && !w.hasOwnIndex():
		return "the titles 0,1 are an edge"
	case w.header == noTitles && mayCountOtherRows:
		return "the first edge is the counts of the nodes and the edges"
	case isEdgeList && most > 2 && sourcesDiffer && hasExtensionOfList:
		return "edges with weights that begin at different nodes are an adjacency list, as the extension says"
	case !isEdgeList && (most == 3 || least == most) && !hasExtensionOfList:
		return "a second neighbor is a weight, if no line has a third one, or if all lines are equally long"
	case hasIndex && (countLoops(rows, 0) == 0 || len(rows) == most):
		return "an index is a node if that gives no self-loop, and a cell if the table is square"
	case isEdgeList && most > 2 && firstColumnCountsFrom(rows, 0):
		return "sources that count from 0 are an index"
	}
	return ""
}

func (w writtenTable) checkLaw() error {
	g, refusal := Read(strings.NewReader(w.text()), "x"+w.extension, Options{})
	switch {
	case refusal == nil:
		return w.compare(g)
	case w.mustBeRead():
		return fmt.Errorf("was refused: %w", refusal)
	}

	hint := problem.HintOf(refusal)
	flags := hintedFlag.FindAllString(hint, -1)
	var failures []error
	for _, flag := range flags {
		if err := w.checkFlag(flag); err != nil {
			failures = append(failures, fmt.Errorf("with %s: %w", flag, err))
		}
	}

	isChoice := strings.Contains(refusal.Error(), " can ")
	if len(failures) == 0 || (isChoice && len(failures) < len(flags)) {
		return nil
	}
	return fmt.Errorf("the hint misleads: %v: %s\n%w", refusal, hint, errors.Join(failures...))
}

var hintedFlag = regexp.MustCompile(`--graph-(format|header) \w+|--(node-columns|edge-column)( none| \d,\d)?`)

// checkFlag reads the table with a flag. If the flag has no value, it gets the one that the writer of the table knows.
func (w writtenTable) checkFlag(flag string) error {
	source := 1
	if w.layout.lead != "" {
		source = 2
	}
	switch flag {
	case "--node-columns":
		flag += fmt.Sprintf(" %d,%d", source, source+1)
	case "--edge-column":
		flag += fmt.Sprintf(" %d", source+2)
	}

	g, err := Read(strings.NewReader(w.text()), "x"+w.extension, withFlag(Options{}, flag))
	if err != nil {
		return err
	}
	return w.compare(g)
}

// compare checks the nodes and the edges. It checks the weights too, unless a remark says that they were ignored.
func (w writtenTable) compare(g *Graph) error {
	hasWeights := w.layout.hasWeights || w.cells == "weights"
	hasWeights = hasWeights && !strings.Contains(g.Summary(), "ignored columns")
	edgeText := func(a, b string, weight float64) string {
		if !hasWeights {
			weight = 1
		}
		return fmt.Sprintf("%s/%s:%v", min(a, b), max(a, b), weight)
	}

	var got, want []string
	for i, e := range g.Edges {
		weight := 1.0
		if g.Weights != nil {
			weight = g.Weights[i]
		}
		got = append(got, edgeText(nodeText(g, e[0]), nodeText(g, e[1]), weight))
	}
	for i, e := range w.graph.edges {
		weight, _ := strconv.ParseFloat(w.graph.weights[i], 64)
		want = append(want, edgeText(w.nodeNames[e[0]], w.nodeNames[e[1]], weight))
	}

	slices.Sort(got)
	slices.Sort(want)
	if g.Nodes != w.graph.nodes || !slices.Equal(got, want) {
		return fmt.Errorf("was misread as %s", graphText(g))
	}
	return nil
}
