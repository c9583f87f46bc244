package observe

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
)

// Locations says where the nodes of a network place some keys.
type Locations struct {
	Replicas int           `json:"replicas"`
	Keys     []KeyLocation `json:"keys"`
	Agreement
}

// KeyLocation holds the different answers for one key.
type KeyLocation struct {
	Key      string        `json:"key"`
	Position wire.Position `json:"position"`
	Views    []KeyView     `json:"views"` // the most common answer first
}

// KeyView is one answer for a key (see ring.Placement), with the nodes that give this answer.
type KeyView struct {
	Nodes    []gossip.NodeID `json:"preference_list"` // the nodes that store the key
	Down     []gossip.NodeID `json:"down"`            // the listed nodes that are considered dead
	StandIns []gossip.NodeID `json:"stand_ins"`       // the live nodes that take their places
	SeenBy   []int           `json:"seen_by"`         // the nodes that give this answer
}

// Locate returns a Question that asks the given nodes for the preference lists of keys. If nodes is nil, it asks
// all nodes.
func Locate(nodes []int, query wire.LocateRequest) Question {
	request := func(c *client.Client, ctx context.Context) ([]wire.Placement, error) {
		r, err := c.Locate(ctx, query)
		if err == nil && len(r.Placements) != len(query.Keys) {
			err = fmt.Errorf("the reply has %d keys instead of %d", len(r.Placements), len(query.Keys))
		}
		return r.Placements, err
	}

	return func(ctx context.Context, network *cluster.Network) (Answers, error) {
		replies, agreement, err := askSome(ctx, network, nodes, request)
		if err != nil {
			return nil, err
		}
		return newLocations(query, replies, agreement), nil
	}
}

func newLocations(query wire.LocateRequest, replies []reply[[]wire.Placement], a Agreement) *Locations {
	l := &Locations{Replicas: query.Replicas, Agreement: a}
	placements := make(map[int][]wire.Placement)
	answersForAllKeys := make(map[int]string)
	for _, r := range replies {
		placements[r.node] = r.value
		answersForAllKeys[r.node] = fmt.Sprint(r.value)
	}
	l.setAnswers(answersForAllKeys)

	for k, key := range query.Keys {
		answers := make(map[int]string)
		for _, r := range replies {
			answers[r.node] = fmt.Sprint(r.value[k])
		}

		// The position of a key is the same in all replies.
		location := KeyLocation{Key: key, Position: replies[0].value[k].Position}
		for _, group := range groupByAnswer(answers) {
			p := placements[group[0]][k]
			view := KeyView{Nodes: p.Nodes, Down: p.Down, StandIns: p.StandIns, SeenBy: group}
			location.Views = append(location.Views, view)
		}
		l.Keys = append(l.Keys, location)
	}
	return l
}

// WriteGroups implements Answers.
func (l *Locations) WriteGroups(p text.Page) error { return l.WriteText(p) }

// WriteText writes a table with one row for each key and answer.
func (l *Locations) WriteText(p text.Page) error {
	l.writeHeading(p)
	err := writeRows(p, l.rows(p))
	l.writeMissing(p)
	return err
}

// writeHeading says whether the nodes agree.
func (l *Locations) writeHeading(p text.Page) {
	var disputed int // the number of keys with more than one answer
	for _, location := range l.Keys {
		if len(location.Views) > 1 {
			disputed++
		}
	}

	switch {
	case l.Answered == 1:
		onlyNode := l.Keys[0].Views[0].SeenBy[0]
		p.Printf("As %s sees it:\n", p.FullName(onlyNode))
	case l.Agree:
		p.Printf("All %d nodes%s agree:\n", l.Answered, l.whichNodes())
	case len(l.Keys) == 1:
		p.Printf("The %d nodes%s disagree:\n", l.Answered, l.whichNodes())
	default:
		p.Printf("The %d nodes%s disagree on %d of %d keys:\n", l.Answered, l.whichNodes(), disputed, len(l.Keys))
	}
}

// rows returns the headings and the rows of the table, without the columns that would tell nothing.
func (l *Locations) rows(p text.Page) [][]string {
	const keyLength = 24
	rows := [][]string{{"KEY", "PREFERENCE LIST", "STAND-INS", "NODES", "SEEN BY"}}
	hasDown := false
	for _, location := range l.Keys {
		key := text.Printable(text.Excerpt(location.Key, keyLength))
		for _, v := range location.Views {
			row := []string{key, v.listText(p), v.standInsText(p), strconv.Itoa(len(v.SeenBy)), p.NodeList(v.SeenBy)}
			rows = append(rows, row)
			key = "" // only the first row of a key shows it
			if len(v.Down) > 0 {
				hasDown = true
			}
		}
	}

	if l.Agree {
		rows = withoutColumns(rows, "NODES", "SEEN BY")
	}
	if !hasDown {
		rows = withoutColumns(rows, "STAND-INS")
	}
	return rows
}

// whichNodes returns the words that follow "N nodes" in a sentence: " that answer" if some nodes did not answer.
func (a *Agreement) whichNodes() string {
	if len(a.Dead)+len(a.Silent) > 0 {
		return " that answer"
	}
	return ""
}

// listText formats a preference list, such as "4, 9 [down], 2".
func (v KeyView) listText(p text.Page) string {
	words := make([]string, len(v.Nodes))
	for i, id := range v.Nodes {
		words[i] = p.Node(int(id))
		if slices.Contains(v.Down, id) {
			words[i] += " [down]"
		}
	}
	return strings.Join(words, ", ")
}

// standInsText says which node stands in for each node that is down, such as "7 for 9".
func (v KeyView) standInsText(p text.Page) string {
	if len(v.Down) == 0 {
		return "-"
	}

	words := make([]string, len(v.Down))
	for i, id := range v.Down {
		standIn := "none"
		if i < len(v.StandIns) {
			standIn = p.Node(int(v.StandIns[i]))
		}
		words[i] = fmt.Sprintf("%s for %d", standIn, id)
	}
	return strings.Join(words, ", ")
}

// withoutColumns removes the columns with the given headings. The first row holds the headings.
func withoutColumns(rows [][]string, headings ...string) [][]string {
	for _, heading := range headings {
		column := slices.Index(rows[0], heading)
		for i := range rows {
			rows[i] = slices.Delete(rows[i], column, column+1)
		}
	}
	return rows
}

// writeRows writes rows as a table; the first row holds the headings. If the table leaves too little room for its
// last column, each row becomes a block instead. A block has a line for each cell, with the heading before the cell.
func writeRows(p text.Page, rows [][]string) error {
	const minLastColumn = 16
	var t text.Table
	var widths text.Columns
	for _, row := range rows {
		t.Row(row...)
		widths.Fit(row...)
	}

	last := len(widths) - 1
	needed := min(widths[last], minLastColumn)
	for _, width := range widths[:last] {
		needed += width
	}
	if needed <= text.Width {
		return t.Write(p)
	}

	var blocks text.Table
	headings := rows[0]
	for _, row := range rows[1:] {
		blocks.Row() // a blank line precedes each block
		for column, cell := range row {
			if cell != "" {
				blocks.Row(headings[column], cell)
			}
		}
	}
	return blocks.Write(p)
}
