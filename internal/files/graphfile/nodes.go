package graphfile

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"gossip/internal/files/table"
)

// A nodeTable gives each spelling of a node a handle: 0, 1, 2 and so on, in the order of the file. A spelling is the
// text by which the file names a node, so 7 and 007 have different handles. The two encodings of an accent, composed
// and combining, look the same, so they are one spelling. The table stores the composed form.
type nodeTable struct {
	// keys holds the spelling of each handle, in compact form. If the spelling is a small ID (see smallID), the key is
	// that ID. Any other spelling is in byText.entries[i], and its key is the negative number -1-i.
	keys []int32

	// declared reports for each handle whether the file defines the node, instead of only naming it in an edge.
	declared []bool

	idsAreStrings bool // 1 and 1.0 are two nodes, as in DOT

	bySmallID  []int32 // the handle of each small ID, plus 1; 0 if the ID is unused
	byText     textSet // the handles of all other spellings
	prefetched int     // never read; prefetch stores a sum here so that the compiler keeps its loads

	// These slices are indexed by handle, and may lack the elements of the last nodes.
	labels      []label
	coordinates [][2]float64 // latitude and longitude; NaN if missing
}

// A label is the text that is displayed for a node.
type label struct {
	text    string
	isLabel bool // the text is from the attribute "label", which takes precedence over the attribute "name"
}

// maxSmallID bounds the IDs that need no map, and thus the size of bySmallID.
const maxSmallID = 1 << 24

// maxName is the length of the longest ID or name, in bytes. Longer labels are cut.
const maxName = 1024

func (t *nodeTable) len() int { return len(t.keys) }

// find returns the handle of a spelling, and whether the table has that spelling.
func (t *nodeTable) find(text string) (int32, bool) {
	id, isSmall := smallID(text)
	if !isSmall {
		return t.byText.find(norm.NFC.String(text))
	}
	if id >= len(t.bySmallID) {
		return 0, false
	}
	handlePlusOne := t.bySmallID[id]
	return handlePlusOne - 1, handlePlusOne > 0
}

// add returns the handle of a spelling, and adds the spelling if it is new.
func (t *nodeTable) add(text string) (int32, error) {
	if node, found := t.find(text); found {
		return node, nil
	}

	node := int32(len(t.keys))
	id, isSmall := smallID(text)
	switch {
	case node == MaxNodes:
		return 0, fmt.Errorf("the file exceeds the limit of %d nodes", MaxNodes)
	case text == "":
		return 0, errors.New("a node ID is missing")
	case len(text) > maxName:
		return 0, fmt.Errorf("the node %s is longer than the limit of %d bytes", table.Quote(text), maxName)
	case isSmall:
		if missing := id + 1 - len(t.bySmallID); missing > 0 {
			t.bySmallID = append(t.bySmallID, make([]int32, missing)...)
		}
		t.bySmallID[id] = node + 1
		t.keys = append(t.keys, int32(id))
	default:
		entry := len(t.byText.entries)
		t.byText.add(norm.NFC.String(text), node)
		t.keys = append(t.keys, int32(-1-entry))
	}

	t.declared = append(t.declared, false)
	return node, nil
}

// without returns a table that lacks the nodes for which isRemoved is true. handles maps the old handles of the
// remaining nodes to their new handles.
func (t *nodeTable) without(isRemoved func(node int32) bool) (kept nodeTable, handles []int32) {
	handles = make([]int32, t.len())
	for node := range int32(t.len()) {
		if isRemoved(node) {
			continue
		}

		handles[node], _ = kept.add(t.text(node)) // t has accepted this spelling, so there is no error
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

// prefetch loads the memory that find will need for these texts into the processor's cache; see textSet.
func (t *nodeTable) prefetch(texts []string) {
	const cachedNodes = 10_000 // a smaller table stays in the cache anyway
	if t.len() < cachedNodes {
		return
	}

	ids := make([]int, 0, batchFields)
	hashes := make([]uint32, 0, batchFields)
	for _, text := range texts[:min(len(texts), batchFields)] {
		id, isSmall := smallID(text)
		if isSmall && id < len(t.bySmallID) {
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

// smallID parses an ID that is below maxSmallID and has the usual spelling, without a sign or leading zeros.
func smallID(text string) (id int, ok bool) {
	const maxDigits = 8
	hasLeadingZero := len(text) > 1 && text[0] == '0'
	if text == "" || len(text) > maxDigits || hasLeadingZero {
		return 0, false
	}

	for i := range len(text) {
		digit := text[i] - '0' // a byte below '0' wraps around
		if digit > 9 {
			return 0, false
		}
		id = 10*id + int(digit)
	}
	return id, id < maxSmallID
}

// text returns the spelling of a handle.
func (t *nodeTable) text(node int32) string {
	if key := t.keys[node]; key < 0 {
		entry := -1 - key // see nodeTable.keys
		return t.byText.entries[entry].text
	}
	return strconv.Itoa(int(t.keys[node]))
}

// setAttribute keeps an attribute of a node if it is a label or a coordinate.
func (t *nodeTable) setAttribute(node int32, name, text string) {
	switch strings.ToLower(name) {
	case "label":
		t.setLabel(node, label{text: CleanName(text), isLabel: true})
	case "name":
		t.setLabel(node, label{text: CleanName(text)})
	case "latitude", "lat":
		t.setCoordinate(node, 0, text)
	case "longitude", "lon", "lng", "long":
		t.setCoordinate(node, 1, text)
	}
}

// setLabel keeps a label, unless it is empty, repeats the ID of the node, or is the default label of an export.
func (t *nodeTable) setLabel(node int32, l label) {
	repeatsID := l.text == t.text(node)
	hasLabelAttribute := int(node) < len(t.labels) && t.labels[node].isLabel
	if repeatsID && l.isLabel && hasLabelAttribute {
		// The new label is not kept, but it still cancels an earlier label, such as a default of the file.
		t.labels[node] = label{}
	}
	if l.text == "" || repeatsID || IsDefaultLabel(l.text) {
		return
	}

	if l.isLabel || !hasLabelAttribute { // the attribute "name" does not replace the attribute "label"
		l.text = strings.Clone(l.text)
		t.labels = extended(t.labels, int(node)+1, label{})
		t.labels[node] = l
	}
}

// setCoordinate sets the latitude (axis 0) or the longitude (axis 1) of a node.
func (t *nodeTable) setCoordinate(node int32, axis int, text string) {
	x, err := parseNumber(text)
	if err != nil {
		x = math.Inf(1) // setPositions counts the position as invalid
	}
	t.coordinates = extended(t.coordinates, int(node)+1, noPosition())
	t.coordinates[node][axis] = x
}

func noPosition() [2]float64 { return [2]float64{math.NaN(), math.NaN()} }

// extended appends filler to a list until the list has at least n elements.
func extended[T any](list []T, n int, filler T) []T {
	for len(list) < n {
		list = append(doubled(list), filler)
	}
	return list
}

// setPositions gives the graph the valid coordinates, and returns how many nodes have incomplete or impossible
// coordinates. indexes maps each handle to the index of its node.
func (t *nodeTable) setPositions(g *Graph, indexes []int32) (ignored int) {
	for node, p := range t.coordinates {
		latitude, longitude := p[0], p[1]
		switch {
		case math.Abs(latitude) <= 90 && math.Abs(longitude) <= 360:
			g.Positions = extended(g.Positions, g.Nodes, noPosition())
			g.Positions[indexes[node]] = p
		case !math.IsNaN(latitude) || !math.IsNaN(longitude):
			ignored++
		}
	}
	return ignored
}

// CleanName returns a name as one line without control characters, and with composed accents. It cuts a name that is
// longer than maxName bytes.
func CleanName(text string) string {
	text = norm.NFC.String(text)
	text = text[:min(len(text), maxName)]
	text = strings.ToValidUTF8(text, "")
	text = strings.Map(func(r rune) rune {
		isNoncharacter := r == 0xfffe || r == 0xffff // XML does not allow these
		if unicode.IsControl(r) || isNoncharacter {
			return ' '
		}
		return r
	}, text)
	return strings.TrimSpace(text)
}

// IsDefaultLabel reports whether text has the form Gossip-Node-N, the label that exports give to a node without a name.
func IsDefaultLabel(text string) bool {
	number, found := strings.CutPrefix(text, "Gossip-Node-")
	return found && number != "" && leadingDigits(number) == len(number)
}
