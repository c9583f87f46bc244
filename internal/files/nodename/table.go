package nodename

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/text"
)

// Prefix marks the rest of a word as a name, even if that is a number or a keyword.
const Prefix = "name:"

// NoID is the element of Table.IDs for a node that is not from the file.
const NoID = -1

// maxLabel is the maximum number of characters of a name that a label shows.
const maxLabel = 40

// Table holds the names and IDs that the nodes have in a graph file. The slices are indexed by node ID - 1, and may
// have fewer elements than the network has nodes. The zero value has no names.
type Table struct {
	// Names holds the names of the nodes; "" for a node without a name.
	Names []string `json:"file_names,omitempty"`

	// IDs holds the IDs in the file, if the nodes were renumbered; NoID for a node that is not from the file.
	IDs []int `json:"file_ids,omitempty"`

	// TextIDs holds the IDs in the file, if they are texts and the nodes also have labels; "" for a node that is not
	// from the file.
	TextIDs []string `json:"file_text_ids,omitempty"`

	present []int // the nodes that the network has, in ascending order; nil unless Among has set them
}

// File is the part of topology.FileInfo that this package needs. A node process links this package, and must not
// link topology.
type File interface {
	NamesAndIDs() (names []string, ids []int)
	AllTextIDs() []string
}

// FromFile returns the table of a graph whose nodes have the IDs 1 to n.
func FromFile(file File) Table {
	names, ids := file.NamesAndIDs()
	return Table{Names: names, IDs: ids, TextIDs: file.AllTextIDs()}
}

// Among returns the table for a network that has only the given nodes, which must be in ascending order. If several
// nodes share a name and only one of them is left, the name then means that node.
func (t Table) Among(ids []int) Table {
	t.present = ids
	return t
}

// Len returns the highest node ID that the table covers; 0 if it has no names.
func (t Table) Len() int { return max(len(t.Names), len(t.IDs), len(t.TextIDs)) }

// has reports whether a node is present in the network.
func (t Table) has(id int) bool {
	if t.present == nil {
		return id <= t.Len()
	}
	_, found := slices.BinarySearch(t.present, id)
	return found
}

// Name returns the name of a node in the file, or else its ID in the file. It returns "" if the node has neither,
// or if the result would only repeat the node ID.
func (t Table) Name(id int) string {
	if name := t.nameInFile(id); name != strconv.Itoa(id) {
		return name
	}
	return ""
}

// nameInFile returns the name of a node in the file, or else its ID in the file, or else "". The label Gossip-Node-N,
// which exported graphs give to unnamed nodes, does not count as a name.
func (t Table) nameInFile(id int) string {
	if id >= 1 && id <= len(t.Names) {
		name := t.Names[id-1]
		number, hasNodePrefix := strings.CutPrefix(name, text.NodePrefix)
		isDefaultLabel := hasNodePrefix && isDigits(number)
		if name != "" && !isDefaultLabel {
			return name
		}
	}
	return t.numberInFile(id)
}

// IDInFile returns the ID that a node has in the file, or "" if that ID is its name, or if the nodes were not
// renumbered.
func (t Table) IDInFile(id int) string {
	inFile := cmp.Or(t.textID(id), t.numberInFile(id))
	if inFile == t.nameInFile(id) {
		return ""
	}
	return inFile
}

// textID returns the element of TextIDs for a node, or "" if there is none.
func (t Table) textID(id int) string {
	if id < 1 || id > len(t.TextIDs) {
		return ""
	}
	return t.TextIDs[id-1]
}

// numberInFile returns the integer ID that a renumbered node has in the file, or "" if it has none.
func (t Table) numberInFile(id int) string {
	if id < 1 || id > len(t.IDs) || t.IDs[id-1] == NoID {
		return ""
	}
	return strconv.Itoa(t.IDs[id-1])
}

// ByID maps node IDs to the results of Name, omitting empty names. It returns nil if no node has a name.
func (t Table) ByID() map[int]string { return t.collect(t.Name) }

// IDsInFile is like ByID, for the results of IDInFile.
func (t Table) IDsInFile() map[int]string { return t.collect(t.IDInFile) }

func (t Table) collect(textOf func(id int) string) (texts map[int]string) {
	for id := 1; id <= t.Len(); id++ {
		if word := textOf(id); word != "" {
			if texts == nil {
				texts = make(map[int]string)
			}
			texts[id] = word
		}
	}
	return texts
}

// Label returns the name of a node for people to read. The label is printable, is shortened if the name is long, and
// begins with Prefix if the name could be taken for an ID. Label returns "" for a node without a name.
func (t Table) Label(id int) string {
	name := t.Name(id)
	if isDigits(name) {
		name = Prefix + name
	}
	return text.Printable(text.Excerpt(name, maxLabel))
}

// Labels returns the label of each of the nodes; nil if none has a name.
func (t Table) Labels(ids []int) []string {
	if !slices.ContainsFunc(ids, func(id int) bool { return t.Name(id) != "" }) {
		return nil
	}

	labels := make([]string, len(ids))
	for i, id := range ids {
		labels[i] = t.Label(id)
	}
	return labels
}

// Argument returns the name of a node as Find accepts it, with Prefix if necessary. It returns "" if the node has no
// printable name. It does not check whether other nodes have the same name.
func (t Table) Argument(id int) string {
	name := t.Name(id)
	if name == "" || name != text.Printable(name) {
		return ""
	}

	isKeyword := slices.Contains([]string{"all", "rest", "random"}, strings.ToLower(name))
	if isKeyword || isNumeric(name) || strings.HasPrefix(name, Prefix) {
		return Prefix + name
	}
	return name
}

// Ambiguous reports for each name whether several nodes have it.
func (t Table) Ambiguous() map[string]bool {
	isRepeated := make(map[string]bool)
	for id := 1; id <= t.Len(); id++ {
		if name := t.nameInFile(id); name != "" && t.has(id) {
			_, wasSeen := isRepeated[name]
			isRepeated[name] = wasSeen // false for the first node with this name, true from the second on
		}
	}
	return isRepeated
}

// needsNoQuotes matches the names that contain none of the separators of a list or a fault. A name that begins with a
// digit must also have no space, because "5 nodes" would be read as a count.
var needsNoQuotes = lazyre.New(
	`^(name:)?(\pL([-./ ]?[\pL\pM\pN_])*|[\pN_]([-./]?[\pL\pM\pN_])*)$`)

// Spell returns a printable word for a node. ReplaceNames can read the word, even within a fault. The word is the
// node's name, in quotes if necessary. If the node has no printable name, or shares its name, the word is its ID.
func (t Table) Spell(id int) string {
	word := t.Argument(id)
	if word == "" || len(t.lookup(t.Name(id))) > 1 {
		return strconv.Itoa(id)
	}

	// Without quotes, a keyword of faults would end the name.
	_, rest := CutAtKeyword(word, "at", "by", "every", "for", "from", "on", "to", "with")
	hasKeyword := rest != ""
	if hasKeyword || !needsNoQuotes().MatchString(word) {
		return quote(word)
	}
	return word
}
