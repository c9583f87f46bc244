package fault

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/text"
)

// Selection says how nodes are chosen.
type Selection uint8

// The ways to choose nodes.
const (
	Named      Selection = iota // the nodes with the listed IDs
	Percentage                  // a share of the live nodes, drawn by the seed
	All
	Rest    // in a fault with an arrow between two lists of nodes: all nodes that the other list lacks
	Counted // a number of the live nodes, drawn by the seed
)

// Nodes is a choice of nodes. The zero value chooses none.
type Nodes struct {
	Which   Selection
	Ranges  []Range // the IDs of a Named choice, as the user wrote them
	Percent float64 // the share of a Percentage choice, 0 to 100
	Number  int     // the number of nodes of a Counted choice

	word    string // the word after a percentage or a count: Random, Hubs, or "", which means the same as Random
	spelled string // the Ranges written with the names of the nodes; if it is "", String writes the IDs
}

// Targets returns the fault's choices of nodes: a single one, the two sides of an arrow, or groups.
func (f Fault) Targets() []Nodes { return slices.Clone(f.targets) }

// Range is the IDs from First to Last, inclusive.
type Range struct{ First, Last int }

// allNodes returns a choice that names the nodes 1 to n.
func allNodes(n int) Nodes { return Nodes{Ranges: []Range{{First: 1, Last: n}}} }

const nodesHint = "write node IDs and ranges such as 3,7,10..20, a percentage such as 30%, " +
	"hubs such as '5 hubs', or all"

// parseNodes reads a choice of nodes.
func parseNodes(text string) (Nodes, error) {
	text = strings.TrimSpace(text)
	switch strings.ToLower(text) {
	case "":
		return Nodes{}, refuse(nodesHint, "no nodes are given")
	case "all":
		return Nodes{Which: All}, nil
	case "rest":
		return Nodes{Which: Rest}, nil
	case Random, Hubs:
		return Nodes{}, refuse(drawWordHint, "%q needs a percentage or a count", text)
	}

	amount, word := cutDrawWord(text)
	if number, ok := strings.CutSuffix(amount, "%"); ok {
		share, err := parseShare(strings.TrimSpace(number))
		share.word = word
		return share, err
	}
	if counted, ok := parseCount(text); ok {
		return counted, nil
	}

	var named Nodes
	for part := range strings.SplitSeq(text, ",") {
		r, err := parseRange(strings.TrimSpace(part))
		if err != nil {
			return Nodes{}, err
		}
		named.Ranges = append(named.Ranges, r)
	}
	return named, nil
}

// ParseIDs reads "all", or a list like 3,7,10..20, for a network with the nodes 1 to n. It returns the IDs, ascending.
func ParseIDs(text string, n int) ([]int, error) {
	nodes, err := parseNodes(text)
	if err != nil {
		return nil, err
	}

	if nodes.Which == All {
		nodes = allNodes(n)
	}
	if nodes.Which != Named {
		return nil, fmt.Errorf("%q is not a list of node IDs", text)
	}
	if err := nodes.checkSize(n); err != nil {
		return nil, err
	}
	return nodes.ids(), nil
}

// parseShare reads a percentage without its percent sign.
func parseShare(text string) (Nodes, error) {
	percent, err := strconv.ParseFloat(text, 64)
	if err != nil || strings.Trim(text, "0123456789.") != "" {
		return Nodes{}, refuse("write a percentage such as 30% or 2.5%",
			"%q is not a percentage", text+"%")
	}

	share := Nodes{Which: Percentage, Percent: percent}
	if percent > 100 {
		return Nodes{}, refuse("write a percentage from 0% to 100%",
			"the percentage %s is out of range", share)
	}
	return share, nil
}

// parseRange reads a range such as 10..20, or a single ID.
func parseRange(text string) (Range, error) {
	first, last, isRange := strings.Cut(text, "..")
	if !isRange {
		last = first
	}

	firstID, firstErr := strconv.ParseUint(strings.TrimSpace(first), 10, intBits)
	lastID, lastErr := strconv.ParseUint(strings.TrimSpace(last), 10, intBits)
	if firstErr != nil || lastErr != nil {
		hint := nodesHint
		if percentage, isFraction := fractionAsPercentage(text); isFraction {
			hint = "write a fraction of the nodes as a percentage: " + percentage
		}
		return Range{}, refuse(hint, "%q is not a node ID", text)
	}

	r := Range{First: int(firstID), Last: int(lastID)}
	if r.First < 1 {
		return r, refuse("node IDs start at 1", "there is no node %d", r.First)
	}
	if r.Last < r.First {
		suggested := Range{First: max(r.Last, 1), Last: r.First} // the ends are swapped, and 0 is not an ID
		return r, refuse(fmt.Sprintf("write %d..%d", suggested.First, suggested.Last),
			"the range %s ends before it begins", r)
	}
	return r, nil
}

// fractionAsPercentage turns a number between 0 and 1 into a percentage with up to 4 decimal places.
func fractionAsPercentage(text string) (percentage string, isFraction bool) {
	share, err := strconv.ParseFloat(text, 64)
	isFraction = err == nil && share > 0 && share < 1
	return formatFloat(math.Round(share*1e6)/1e4) + "%", isFraction
}

// parseGroups reads the groups of a partition.
func parseGroups(parts []string) ([]Nodes, error) {
	var groups []Nodes
	for _, part := range parts {
		if strings.TrimSpace(part) == "" {
			const hint = "list the nodes of each group; unlisted nodes form one more group"
			return nil, refuse(hint, "a group is empty")
		}

		g, err := parseNodes(part)
		switch {
		case err != nil:
			return nil, err
		case g.Which == All || g.Which == Rest:
			return nil, refuse("list only some of the nodes; the others form one more group",
				"%q is not a group", g)
		}

		for _, earlier := range groups {
			if id := sharedNode(earlier, g); id != 0 {
				return nil, refuse("a node can be in only one group",
					"node %d is in two groups, %s and %s", id, earlier, g)
			}
		}
		groups = append(groups, g)
	}
	return groups, nil
}

// String writes the nodes as Parse reads them.
func (nodes Nodes) String() string {
	switch nodes.Which {
	case All:
		return "all"
	case Rest:
		return "rest"
	case Percentage:
		return strings.TrimSpace(formatFloat(nodes.Percent) + "% " + nodes.word)
	case Counted:
		if nodes.AreHubs() {
			return text.Amount(nodes.Number, "hub")
		}
		return text.Amount(nodes.Number, "node")
	}

	parts := make([]string, len(nodes.Ranges))
	for i, r := range nodes.Ranges {
		parts[i] = r.String()
	}
	return cmp.Or(nodes.spelled, strings.Join(parts, ","))
}

// String writes the range as Parse reads it.
func (r Range) String() string {
	if r.First == r.Last {
		return strconv.Itoa(r.First)
	}
	return fmt.Sprintf("%d..%d", r.First, r.Last)
}

// checkSize refuses nodes that a network of n nodes does not have.
func (nodes Nodes) checkSize(n int) error {
	for _, r := range nodes.Ranges {
		if r.Last > n {
			return refuse(fmt.Sprintf("node IDs are 1 to %d", n),
				"there is no node %d in a network of %s", r.Last, text.Amount(n, "node"))
		}
	}

	if nodes.Number > n {
		return refuse("write a smaller number", "a network of %s does not have %s", text.Amount(n, "node"), nodes)
	}
	if nodes.Which == Percentage && nodes.Percent > 0 && nodes.Count(n) == 0 {
		// A percentage must amount to at least half a node, which is 50/n percent. The hint rounds that minimum up to
		// hundredths of a percent.
		hundredths := math.Ceil(50 * 100 / float64(n))
		least := formatFloat(hundredths / 100)
		return refuse("write at least "+least+"%, or node IDs",
			"%s of %s is less than half a node", nodes, text.Amount(n, "node"))
	}
	return nil
}

// Count returns how many of n nodes are chosen if all n are available.
func (nodes Nodes) Count(n int) int {
	switch nodes.Which {
	case Named:
		return len(nodes.ids())
	case Percentage:
		// The result is the same on every machine, because IEEE 754 defines these operations exactly.
		return int(math.Round(nodes.Percent * float64(n) / 100))
	case Counted:
		return nodes.Number
	}
	return n
}

// ids lists the nodes of a Named choice, ascending.
func (nodes Nodes) ids() []int {
	var ids []int
	for _, r := range nodes.Ranges {
		for id := r.First; id <= r.Last; id++ {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// sharedNode returns the lowest ID that both choices name, or 0 if there is none.
func sharedNode(a, b Nodes) int {
	lowest := 0
	for _, x := range a.Ranges {
		for _, y := range b.Ranges {
			overlap := Range{First: max(x.First, y.First), Last: min(x.Last, y.Last)}
			if overlap.First > overlap.Last {
				continue
			}
			if lowest == 0 || overlap.First < lowest {
				lowest = overlap.First
			}
		}
	}
	return lowest
}

func formatFloat(f float64) string { return strconv.FormatFloat(f, 'f', -1, 64) }
