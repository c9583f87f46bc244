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

// Locations is where the nodes of a network place some keys.
type Locations struct {
	Replicas int           `json:"replicas"`
	Keys     []KeyLocation `json:"keys"`
	Agreement
}

// KeyLocation is the different answers for one key.
type KeyLocation struct {
	Key      string        `json:"key"`
	Position wire.Position `json:"position"`
	Views    []KeyView     `json:"views"` // the most common first
}

// KeyView is one answer for a key, see ring.Placement, with the nodes that give it.
type KeyView struct {
	Nodes    []gossip.NodeID `json:"preference_list"`
	Down     []gossip.NodeID `json:"down"`
	StandIns []gossip.NodeID `json:"stand_ins"`
	SeenBy   []int           `json:"seen_by"`
}

// Locate returns the question for the preference lists of keys at some nodes, or with nil at all.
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
	placements, whole := make(map[int][]wire.Placement), make(map[int]string)
	for _, r := range replies {
		placements[r.node], whole[r.node] = r.value, fmt.Sprint(r.value)
	}
	l.setAnswers(whole)
	for k, key := range query.Keys {
		answers := make(map[int]string)
		for _, r := range replies {
			answers[r.node] = fmt.Sprint(r.value[k])
		}
		location := KeyLocation{Key: key, Position: replies[0].value[k].Position}
		for _, group := range groupByAnswer(answers) {
			p := placements[group[0]][k]
			location.Views = append(location.Views, KeyView{p.Nodes, p.Down, p.StandIns, group})
		}
		l.Keys = append(l.Keys, location)
	}
	return l
}

// WriteGroups implements Answers.
func (l *Locations) WriteGroups(p text.Page) error { return l.WriteText(p) }

// WriteText writes a table with one row for each key and answer.
func (l *Locations) WriteText(p text.Page) error {
	const keyLength = 24
	var disputed int
	rows := [][]string{{"KEY", "PREFERENCE LIST", "STAND-INS", "NODES", "SEEN BY"}}
	hasDown := false
	for _, location := range l.Keys {
		key := text.Printable(text.Excerpt(location.Key, keyLength))
		for _, v := range location.Views {
			rows = append(rows, []string{key, v.listText(p), v.standInsText(p), strconv.Itoa(len(v.SeenBy)),
				p.NodeList(v.SeenBy)})
			key, hasDown = "", hasDown || len(v.Down) > 0
		}
		if len(location.Views) > 1 {
			disputed++
		}
	}
	switch {
	case l.Answered == 1:
		p.Printf("As %s sees it:\n", p.FullName(l.Keys[0].Views[0].SeenBy[0]))
	case l.Agree:
		p.Printf("All %d nodes%s agree:\n", l.Answered, l.whichNodes())
	case len(l.Keys) == 1:
		p.Printf("The %d nodes%s disagree:\n", l.Answered, l.whichNodes())
	default:
		p.Printf("The %d nodes%s disagree on %d of %d keys:\n", l.Answered, l.whichNodes(), disputed, len(l.Keys))
	}
	if l.Agree {
		rows = withoutColumns(rows, "NODES", "SEEN BY")
	}
	if !hasDown {
		rows = withoutColumns(rows, "STAND-INS")
	}
	err := writeRows(p, rows)
	l.writeMissing(p)
	return err
}

// whichNodes qualifies a number of nodes if others did not answer.
func (a *Agreement) whichNodes() string {
	if len(a.Dead)+len(a.Silent) > 0 {
		return " that answer"
	}
	return ""
}

// listText writes a preference list: 4, 9 down, 2.
func (v KeyView) listText(p text.Page) string {
	words := make([]string, len(v.Nodes))
	for i, id := range v.Nodes {
		if words[i] = p.Node(int(id)); slices.Contains(v.Down, id) {
			words[i] += " [down]"
		}
	}
	return strings.Join(words, ", ")
}

// standInsText writes which node stands in for which: 7 for 9.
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

// withoutColumns removes the columns with some headings from rows, of which the first has the headings.
func withoutColumns(rows [][]string, headings ...string) [][]string {
	for _, heading := range headings {
		column := slices.Index(rows[0], heading)
		for i := range rows {
			rows[i] = slices.Delete(rows[i], column, column+1)
		}
	}
	return rows
}

// writeRows writes rows as a table. If that leaves too little room for the last column, it writes each row after
// the first as a block of lines, which begin with the headings.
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
	if needed > text.Width {
		t = text.Table{}
		for _, row := range rows[1:] {
			t.Row()
			for column, cell := range row {
				if cell != "" {
					t.Row(rows[0][column], cell)
				}
			}
		}
	}
	return t.Write(p)
}
