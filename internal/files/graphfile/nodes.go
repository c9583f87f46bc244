package graphfile

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
	"unicode"

	"gossip/internal/files/table"
)

// A nodeTable gives each spelling of a node a handle: 0, 1, 2 and so on, in the order of the file.
type nodeTable struct {
	keys     []int32 // by handle: a small ID, or -1-i for byText.entries[i]
	declared []bool  // by handle: the file defines the node, and does not only name it in an edge

	idsAreStrings bool // as in DOT, where 1 and 1.0 are two nodes

	bySmallID  []int32 // the handle plus 1, or 0 for none
	byText     textSet
	prefetched int // keeps the compiler from removing the loads of prefetch

	labels      []label      // by handle; it may be shorter
	coordinates [][2]float64 // by handle, NaN for none; it may be shorter
}

type label struct {
	text    string
	isLabel bool // it is from the attribute label, which takes precedence over name
}

// maxSmallID bounds the IDs that need no map, and thus the size of bySmallID.
const maxSmallID = 1 << 24

// maxName is the length of the longest ID or name, in bytes. Longer labels are cut.
const maxName = 1024

func (t *nodeTable) len() int { return len(t.keys) }

// find returns the handle of a spelling, and whether there is one.
func (t *nodeTable) find(text string) (int32, bool) {
	id, isSmall := smallID(text)
	if !isSmall {
		return t.byText.find(text)
	}
	if id >= len(t.bySmallID) {
		return 0, false
	}
	return t.bySmallID[id] - 1, t.bySmallID[id] > 0
}

// add returns the handle of a spelling, which may be new.
func (t *nodeTable) add(text string) (int32, error) {
	if node, found := t.find(text); found {
		return node, nil
	}
	node := int32(len(t.keys))
	switch id, isSmall := smallID(text); {
	case node == MaxNodes:
		return 0, fmt.Errorf("the file exceeds the limit of %d nodes", MaxNodes)
	case text == "":
		return 0, errors.New("a node ID is missing")
	case len(text) > maxName:
		return 0, fmt.Errorf("the node %s is longer than the limit of %d bytes", table.Quote(text), maxName)
	case isSmall:
		if id >= len(t.bySmallID) {
			t.bySmallID = append(t.bySmallID, make([]int32, id+1-len(t.bySmallID))...)
		}
		t.bySmallID[id], t.keys = node+1, append(t.keys, int32(id))
	default:
		t.byText.add(text, node)
		t.keys = append(t.keys, int32(-len(t.byText.entries)))
	}
	t.declared = append(t.declared, false)
	return node, nil
}

// without returns a table that lacks some nodes, and the new handles of the others by their old ones.
func (t *nodeTable) without(isRemoved func(node int32) bool) (kept nodeTable, handles []int32) {
	handles = make([]int32, t.len())
	for node := range int32(t.len()) {
		if isRemoved(node) {
			continue
		}
		handles[node], _ = kept.add(t.text(node)) // it was accepted before
		kept.declared[handles[node]] = t.declared[node]
		if int(node) < len(t.labels) {
			kept.labels = append(kept.labels, t.labels[node])
		}
		if int(node) < len(t.coordinates) {
			kept.coordinates = append(kept.coordinates, t.coordinates[node])
		}
	}
	return kept, handles
}

// prefetch brings into the processor's cache what find needs for some texts, see textSet.
func (t *nodeTable) prefetch(texts []string) {
	const cachedNodes = 10_000
	if t.len() < cachedNodes {
		return
	}
	ids, hashes := make([]int, 0, batchFields), make([]uint32, 0, batchFields)
	for _, text := range texts[:min(len(texts), batchFields)] {
		if id, isSmall := smallID(text); isSmall && id < len(t.bySmallID) {
			ids = append(ids, id)
		} else if !isSmall && t.byText.slots != nil {
			hashes = append(hashes, t.byText.hash(text))
		}
	}
	sum := t.byText.prefetch(hashes)
	for _, id := range ids {
		sum += int(t.bySmallID[id])
	}
	t.prefetched = sum
}

// smallID returns the number below maxSmallID that a text spells in the usual way, and whether there is one.
func smallID(text string) (id int, ok bool) {
	if text == "" || len(text) > 8 || text[0] == '0' && len(text) > 1 {
		return 0, false
	}
	for i := range len(text) {
		if text[i]-'0' > 9 {
			return 0, false
		}
		id = 10*id + int(text[i]-'0')
	}
	return id, id < maxSmallID
}

// text returns the spelling of a handle.
func (t *nodeTable) text(node int32) string {
	if key := t.keys[node]; key < 0 {
		return t.byText.entries[-1-key].text
	}
	return strconv.Itoa(int(t.keys[node]))
}

// setAttribute keeps an attribute of a node if it is a label or a coordinate.
func (t *nodeTable) setAttribute(node int32, name, text string) {
	switch name = strings.ToLower(name); name {
	case "label", "name":
		if text = CleanName(text); text == t.text(node) && name == "label" && int(node) < len(t.labels) &&
			t.labels[node].isLabel {
			t.labels[node] = label{} // it replaces a default
		}
		if text == "" || text == t.text(node) || IsDefaultLabel(text) {
			return
		}
		t.labels = extended(t.labels, int(node)+1, label{})
		if name == "label" || !t.labels[node].isLabel {
			t.labels[node] = label{strings.Clone(text), name == "label"}
		}
	case "latitude", "lat":
		t.setCoordinate(node, 0, text)
	case "longitude", "lon", "lng", "long":
		t.setCoordinate(node, 1, text)
	}
}

func (t *nodeTable) setCoordinate(node int32, axis int, text string) {
	x, err := parseNumber(text)
	if err != nil {
		x = math.Inf(1) // setPositions counts it
	}
	t.coordinates = extended(t.coordinates, int(node)+1, noPosition())
	t.coordinates[node][axis] = x
}

func noPosition() [2]float64 { return [2]float64{math.NaN(), math.NaN()} }

// extended returns the list with at least n elements.
func extended[T any](list []T, n int, filler T) []T {
	for len(list) < n {
		list = append(doubled(list), filler)
	}
	return list
}

// setPositions gives the graph the valid coordinates, and returns how many nodes have others.
func (t *nodeTable) setPositions(g *Graph, indexes []int32) (ignored int) {
	for node, p := range t.coordinates {
		switch {
		case math.Abs(p[0]) <= 90 && math.Abs(p[1]) <= 360:
			g.Positions = extended(g.Positions, g.Nodes, noPosition())
			g.Positions[indexes[node]] = p
		case !math.IsNaN(p[0]) || !math.IsNaN(p[1]):
			ignored++
		}
	}
	return ignored
}

// CleanName returns a name as one line without control characters, of a limited length.
func CleanName(text string) string {
	text = strings.ToValidUTF8(text[:min(len(text), maxName)], "")
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || r == 0xfffe || r == 0xffff {
			return ' '
		}
		return r
	}, text))
}

// IsDefaultLabel reports whether a label is the one that exports give to a node without a name.
func IsDefaultLabel(text string) bool {
	number, found := strings.CutPrefix(text, "Gossip-Node-")
	return found && number != "" && leadingDigits(number) == len(number)
}
