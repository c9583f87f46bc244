package graphfile

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/problem"
	"gossip/internal/files/table"
)

// weightName is the name of the attribute that gives the edges their weights.
const weightName = "weight"

// valueNames lists the attributes that can become Graph.Values, in order of preference. A length qualifies only if
// its title has a unit of time, as in distance_ms; see isLength.
func valueNames() []string {
	return []string{"latency", "delay", "rtt", weightName, "value", "cost", "distance", "dist", "length"}
}

// edgeNumbers collects the attributes of the edges that may become their weights or values. The choice is made only
// at the end of the file, because most formats do not declare their attributes.
type edgeNumbers struct {
	chosen  string             // the value of Options.EdgeColumn
	columns []*column          // the attributes that are kept
	byTitle map[string]*column // the column of each title seen so far; nil for an attribute that is not kept
	ignored []string           // the titles of attributes that have numbers but are not kept, for a hint
	length  string             // the title of an attribute that is not kept because it is a length, for a remark

	marks     table.Marks
	line      int  // the number of the line that is being read; 0 unless the file is a table
	separator rune // the separator of the cells, if the file is a table
}

// A column holds one attribute of all edges.
type column struct {
	name    string    // one of valueNames
	title   string    // the title as the file spells it
	numbers []float64 // the number of each edge, or NaN; can be shorter than the list of edges
	badCell string    // describes the first value that is not a number; if it is set, the column is not used
}

// column returns the column of an attribute, or nil if the attribute is not kept. text is one value of the attribute,
// which shows whether an ignored attribute has numbers.
func (n *edgeNumbers) column(title, text string) *column {
	const maxTitles = 1000 // limits n.byTitle and n.ignored
	if n.chosen == NoColumn {
		return nil
	}
	c, known := n.byTitle[title]
	if known {
		return c
	}

	name := plainTitle(title)
	isIdentifier := name == "id" || name == "key"
	switch {
	case n.chosen != "" && strings.EqualFold(title, n.chosen):
		c = n.named(weightName, title) // the chosen attribute gives both the weights and the values
	case n.chosen == "" && isLength(title):
		n.length = strings.Clone(title)
	case n.chosen == "" && slices.Contains(valueNames(), name):
		c = n.named(name, title)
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

// plainTitle returns "latency" for titles such as "Latency (ms)" and "latency_ms".
func plainTitle(title string) string {
	title = strings.TrimRight(strings.ToLower(title), ")].")
	return strings.Trim(strings.TrimSuffix(title, "ms"), " _-.([")
}

// positional returns the column for numbers that have no title, which count as weights. It returns nil if
// --edge-column is "none", or names another attribute by its title.
func (n *edgeNumbers) positional() *column {
	if n.chosen != "" && n.chosen != weightName && !isInteger(n.chosen) {
		return nil
	}
	return n.named(weightName, weightName)
}

// named returns the column that has the given name, and adds that column if it is new.
func (n *edgeNumbers) named(name, title string) *column {
	for _, c := range n.columns {
		if c.name == name {
			return c
		}
	}

	c := &column{name: name, title: strings.Clone(title)}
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
	case err != nil && c.name == weightName:
		return table.Hinted("correct it, choose another column with --edge-column, or add --edge-column none",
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

	slices.SortFunc(n.columns, func(a, b *column) int {
		return slices.Index(valueNames(), a.name) - slices.Index(valueNames(), b.name)
	})
	for _, c := range n.columns {
		if c.badCell != "" {
			remarks = append(remarks, fmt.Sprintf("ignored %s, which is not always a number (%s)", table.Quote(c.title),
				c.badCell))
		}
		hasNoNumbers := countNaN(c.numbers) == len(c.numbers) // also true after a bad cell, which empties the column
		if hasNoNumbers {
			continue
		}

		c.numbers = extended(c.numbers, edges, math.NaN())
		isWeight := c.name == weightName
		if isWeight {
			g.Weights = c.numbers
		}

		if g.Values == nil { // the most preferred column with numbers gives the values
			g.Values = c.numbers
			g.valuesAreWeights = isWeight
			if !isWeight {
				remarks = append(remarks, "took the numbers of the edges from "+table.Quote(c.title))
			}
			remarks = append(remarks, latencyRemarks(c.title)...)
		}
	}

	if g.Values == nil && n.length != "" {
		remarks = append(remarks, table.Quote(n.length)+" is a length and not a latency")
	}
	if remark := n.marks.Remark(); remark != "" {
		remarks = append(remarks, remark)
	}
	if err := n.marks.Check(n.separator); err != nil {
		return nil, table.Hinted(problem.HintOf(err)+", or add --edge-column none", "%v", err)
	}
	return remarks, nil
}

var (
	unitInTitle         = lazyre.New(`(?i)[^\pL\d](s|us|µs|ns)[)\]]?$`)
	roundTripInTitle    = lazyre.New(`(?i)(^|\PL)(rtt|ping|round.?trip)(\PL|$)`)
	lengthInTitle       = lazyre.New(`(?i)(^|\PL)(distance|dist|length|km|(kilo)?met(er|re)s|miles)(\PL|$)`)
	millisecondsInTitle = lazyre.New(`(?i)\PLms\PL*$`)
)

// isLength reports whether a title names a length, such as "distance" or "link_km", and no unit of time.
func isLength(title string) bool {
	hasUnitOfTime := millisecondsInTitle().MatchString(title) || unitInTitle().MatchString(title)
	return lengthInTitle().MatchString(title) && !hasUnitOfTime
}

// latencyRemarks warns if a title contradicts what --latency edges assumes: one-way latencies in milliseconds.
func latencyRemarks(title string) (remarks []string) {
	if match := unitInTitle().FindStringSubmatch(title); match != nil {
		unit := strings.Replace(strings.ToLower(match[1]), "µ", "u", 1)
		remark := fmt.Sprintf("--latency edges needs --latency-unit %s for %s", unit, table.Quote(title))
		remarks = append(remarks, remark)
	}
	if roundTripInTitle().MatchString(title) {
		remarks = append(remarks, "--latency edges takes "+table.Quote(title)+" as one way (--rtt-matrix halves "+
			"round trips)")
	}
	if isLength(title) {
		remarks = append(remarks, "--latency edges takes "+table.Quote(title)+" as a time, although it names a length")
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
