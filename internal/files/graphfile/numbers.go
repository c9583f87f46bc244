package graphfile

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/files/table"
)

// weightName is the name of the attribute that gives the edges their weights.
const weightName = "weight"

// ignoreNumbersHint is the way out of every error in the numbers of the edges.
const ignoreNumbersHint = "ignore the numbers with --edge-column none"

// valueRank orders the attributes that can become Graph.Values, from 0 for the most preferred. It returns -1 for any
// other attribute. A length qualifies only if its title has a unit of time, as in distance_ms.
func valueRank(title table.Title) int {
	const otherLatency = "*" // This stands for titles such as rtt_avg.
	names := []string{
		"latency", "delay", "rtt", otherLatency, weightName, "value", "cost", "distance", "dist", "length",
	}

	rank := slices.Index(names, title.Name)
	switch {
	case title.NamesOtherQuantity():
		return -1
	case rank < 0 && title.Meaning == table.Latency:
		return slices.Index(names, otherLatency)
	}
	return rank
}

// edgeNumbers collects the attributes of the edges that may become their weights or values. The choice is made only
// at the end of the file, because most formats do not declare their attributes.
type edgeNumbers struct {
	chosen  string             // the value of Options.EdgeColumn
	columns []*column          // the attributes that are kept
	byTitle map[string]*column // the column of each title seen so far; nil for an attribute that is not kept
	ignored []string           // the titles of attributes that have numbers but are not kept, for a hint
	other   table.Title        // the title of an attribute that is not kept because it is no time, for a remark

	preamble []string // the lines above the header, which may name the unit
	corner   string   // the corner of a matrix, which is the title of its numbers
	untitled *column  // the column of the numbers without a title; nil until it is needed

	marks     table.Marks
	line      int  // the number of the line that is being read; 0 unless the file is a table
	separator rune // the separator of the cells, if the file is a table
}

// A column holds one attribute of all edges.
type column struct {
	Units
	isWeight bool
	numbers  []float64 // the number of each edge in the title's unit, or NaN; can be shorter than the list of edges
	badCell  string    // describes the first value that is not a number; if it is set, the column is not used
}

// column returns the column of an attribute, or nil if the attribute is not kept. text is one value of the attribute,
// which shows whether an ignored attribute has numbers.
func (n *edgeNumbers) column(title, text string) *column {
	const maxTitles = 1000 // limits n.byTitle and n.ignored
	const maxColumns = 32  // limits n.columns, each of which has a number for every edge
	if n.chosen == NoColumn {
		return nil
	}
	c, known := n.byTitle[title]
	if known {
		return c
	}

	parsed := table.ParseTitle(strings.Clone(title))
	isIdentifier := parsed.Name == "id" || parsed.Name == "key"
	switch {
	case n.chosen != "" && strings.EqualFold(title, n.chosen):
		c = n.weights(title) // the chosen attribute gives both the weights and the values
	case n.chosen == "" && (parsed.Meaning == table.Length || parsed.HasOtherUnit):
		n.other = parsed
	case n.chosen == "" && valueRank(parsed) >= 0 && len(n.columns) < maxColumns:
		c = n.titled(parsed, parsed.Name == weightName)
	case len(n.byTitle) < maxTitles && isPlainNumber(text) && !isIdentifier:
		n.ignored = append(n.ignored, strings.Clone(title))
	}

	if n.byTitle == nil {
		n.byTitle = make(map[string]*column)
	}
	if len(n.byTitle) < maxTitles {
		n.byTitle[strings.Clone(title)] = c
	}
	return c
}

// positional returns the column for numbers that have no title, which count as weights. It returns nil if
// --edge-column is "none", or names another attribute by its title.
func (n *edgeNumbers) positional() *column {
	if n.chosen != "" && n.chosen != weightName && !isInteger(n.chosen) {
		return nil
	}

	if n.untitled == nil {
		n.untitled = n.weights(cmp.Or(n.corner, weightName))
	}
	return n.untitled
}

// weights returns a column that gives the weights, whatever its title says.
func (n *edgeNumbers) weights(title string) *column {
	return n.titled(table.ParseTitle(strings.Clone(title)), true)
}

// titled returns the column that has the name and the unit of a title, and adds that column if it is new.
func (n *edgeNumbers) titled(title table.Title, isWeight bool) *column {
	title = title.WithUnitFrom(n.preamble)
	for _, c := range n.columns {
		if c.Title.Name == title.Name && c.Title.UnitOrDefault() == title.UnitOrDefault() {
			return c
		}
	}

	c := &column{Units: Units{Title: title}, isWeight: isWeight}
	n.columns = append(n.columns, c)
	return c
}

// set stores the number of an edge in a column. It does nothing if the column is nil. A text that is not a number is
// an error in the column of the weights. In any other column, such a text only disables the column.
func (n *edgeNumbers) set(c *column, edge int, text string) error {
	if c == nil || c.badCell != "" {
		return nil
	}

	x, err := parseNumber(text)
	switch {
	case err != nil && c.isWeight:
		return table.Hinted("correct it, choose another column with --edge-column, or "+ignoreNumbersHint,
			"%s is not a number, such as 2.5", table.Quote(text))
	case err != nil:
		place := fmt.Sprintf("edge %d", edge+1)
		if n.line > 0 {
			place = fmt.Sprintf("line %d", n.line)
		}
		c.badCell = place + " has " + table.Quote(text)
		c.numbers = nil
		return nil
	}

	switch {
	case strings.HasSuffix(strings.TrimSpace(text), "s"):
		c.HasDurations = true
		x = convert(x, time.Millisecond, c.Title.UnitOrDefault())
	case !math.IsNaN(x):
		c.HasPlainNumbers = true
	}

	c.numbers = extended(c.numbers, edge+1, math.NaN())
	c.numbers[edge] = x
	n.marks.Add(n.line, withoutNumPyType(text))
	return nil
}

// choose gives the graph the weights and values of its edges, and returns remarks on the choice.
func (n *edgeNumbers) choose(g *Graph, edges int) (remarks []string, err error) {
	if n.chosen != "" && n.chosen != NoColumn && len(n.columns) == 0 {
		return nil, errNoColumn("--edge-column", n.chosen, n.ignored)
	}

	slices.SortStableFunc(n.columns, func(a, b *column) int { return valueRank(a.Title) - valueRank(b.Title) })
	for _, c := range n.columns {
		if c.badCell != "" {
			remarks = append(remarks, fmt.Sprintf("ignored %s, which is not always a number (%s)",
				table.Quote(c.Title.Text), c.badCell))
		}
		hasNoNumbers := countNaN(c.numbers) == len(c.numbers) // also true after a bad cell, which empties the column
		if hasNoNumbers {
			continue
		}

		c.numbers = extended(c.numbers, edges, math.NaN())
		if c.isWeight && g.Weights == nil {
			g.Weights = c.numbers
		}
		if g.Values == nil { // the most preferred column with numbers gives the values
			remarks = append(remarks, c.giveValues(g)...)
		}
	}

	switch {
	case g.Values != nil:
	case n.other.Meaning == table.Length:
		remarks = append(remarks, table.Quote(n.other.Text)+" is a length and not a latency")
	case n.other.HasOtherUnit:
		remarks = append(remarks, table.Quote(n.other.Text)+" does not have the unit of a latency")
	}
	if remark := n.marks.Remark(); remark != "" {
		remarks = append(remarks, remark)
	}
	if err := n.marks.Check(n.separator); err != nil {
		return nil, table.Hinted(problem.HintOf(err)+", or "+ignoreNumbersHint, "%v", err)
	}
	return remarks, nil
}

// giveValues makes the numbers the values of the graph, in milliseconds, and returns remarks on how they were read.
func (c *column) giveValues(g *Graph) (remarks []string) {
	g.Values = c.numbers
	g.Units = SealedUnits{c.Units}
	g.valuesAreWeights = c.isWeight

	title := table.Quote(c.Title.Text)
	if !c.isWeight {
		remarks = append(remarks, "took the numbers of the edges from "+title)
	}

	// The weights stay as they are, because converted weights could be out of range.
	if unit := c.Title.UnitOrDefault(); unit != time.Millisecond {
		g.Values = inMilliseconds(c.numbers, unit)
		g.valuesAreWeights = false
		remarks = append(remarks, "the file gives "+title+" in "+table.UnitName(unit))
	}

	if c.Title.IsRoundTrip {
		remarks = append(remarks, c.Title.OneWayRemark("--latency edges"))
	}
	return remarks
}

// errNoColumn says that the file lacks the column that a flag names.
func errNoColumn(flag, name string, titles []string) error {
	hint := "omit " + flag
	if len(titles) > 0 {
		hint = "give " + flag + " one of " + quoteAll(titles)
	}
	return table.Hinted(hint, "the edges have no column or attribute %s", table.Quote(name))
}

// parseNumber reads a number, which may have a decimal comma or be wrapped in a NumPy type. It converts a duration
// such as 1.5s to milliseconds. It returns NaN for the usual spellings of a missing value, and for infinity.
func parseNumber(text string) (float64, error) {
	x, err := strconv.ParseFloat(text, 64)
	if err != nil {
		text = withoutNumPyType(strings.TrimSpace(text))
		text = table.Normalize(text)
		x, err = strconv.ParseFloat(text, 64)
	}

	switch {
	case math.IsInf(x, 0):
		return math.NaN(), nil
	case err == nil:
		return x, nil
	case table.IsMissing(text):
		return math.NaN(), nil
	}

	d, err := time.ParseDuration(strings.Replace(text, " ", "", 1))
	if err == nil && strings.HasSuffix(text, "s") { // the unit must end in s, because 5m may mean meters
		return float64(d) / float64(time.Millisecond), nil
	}
	return 0, errors.New("not a number")
}

// isAnyNumber reports whether a text is a number in any spelling that parseNumber reads, such as 0,5 or 1.5s. A
// missing value is not a number.
func isAnyNumber(text string) bool {
	x, err := parseNumber(text)
	return err == nil && !math.IsNaN(x)
}

// withoutNumPyType returns 0.25 for np.float64(0.25), which is how NumPy 2 prints a number. It leaves other
// texts unchanged.
func withoutNumPyType(text string) string {
	if strings.HasPrefix(text, "np.") && strings.HasSuffix(text, ")") {
		if _, number, ok := strings.Cut(text[:len(text)-1], "("); ok {
			return number
		}
	}
	return text
}
