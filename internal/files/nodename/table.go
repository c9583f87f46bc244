package nodename

import (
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

// maxLabel is the number of characters of a name that a label shows.
const maxLabel = 40

// Table holds what a graph file calls the nodes. Its slices are indexed by node ID - 1, and may be shorter
// than the network. The zero value has no names.
type Table struct {
	Names []string `json:"file_names,omitempty"` // "" for a node without a name
	IDs   []int    `json:"file_ids,omitempty"`   // in the file, if the nodes were renumbered; else NoID

	present []int // see Among
}

// File is the part of topology.FileInfo that this package needs. A node process links this package, and must not
// link topology.
type File interface {
	NamesAndIDs() (names []string, ids []int)
}

// FromFile returns the table of a graph whose nodes have the IDs 1 to n.
func FromFile(file File) Table {
	names, ids := file.NamesAndIDs()
	return Table{Names: names, IDs: ids}
}

// Among returns the table for a network that has only these nodes, in ascending order. A repeated name then
// means the one node of that name that is left.
func (t Table) Among(ids []int) Table {
	t.present = ids
	return t
}

// Len returns the highest node ID that the table covers; 0 if it has no names.
func (t Table) Len() int { return max(len(t.Names), len(t.IDs)) }

func (t Table) has(id int) bool {
	if t.present == nil {
		return id <= t.Len()
	}
	_, found := slices.BinarySearch(t.present, id)
	return found
}

// Name returns the name of a node as the file has it, or else its ID in the file. It returns "" if there is
// neither, or if that is the ID of the node.
func (t Table) Name(id int) string {
	if name := t.fileName(id); name != strconv.Itoa(id) {
		return name
	}
	return ""
}

// fileName is Name, also if that equals the ID. Exports label the nodes that have no name Gossip-Node-N; such
// a label is not a name.
func (t Table) fileName(id int) string {
	if id >= 1 && id <= len(t.Names) && t.Names[id-1] != "" {
		digits, isDefault := strings.CutPrefix(t.Names[id-1], text.NodePrefix)
		if !isDefault || !isDigits(digits) {
			return t.Names[id-1]
		}
	}
	return t.fileID(id)
}

func (t Table) fileID(id int) string {
	if id < 1 || id > len(t.IDs) || t.IDs[id-1] == NoID {
		return ""
	}
	return strconv.Itoa(t.IDs[id-1])
}

// ByID returns the results of Name that are not empty; nil if there are none.
func (t Table) ByID() (names map[int]string) {
	for id := 1; id <= t.Len(); id++ {
		if name := t.Name(id); name != "" {
			if names == nil {
				names = make(map[int]string)
			}
			names[id] = name
		}
	}
	return names
}

// Label returns the name of a node for people to read: printable, shortened if it is long, and with the prefix
// if it could be taken for an ID. It returns "" for a node without a name.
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

// Argument returns the word for which Find returns the node: its name, or "" if it has none that is printable.
// It does not check whether the name is repeated.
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
		if name := t.fileName(id); name != "" && t.has(id) {
			_, isRepeated[name] = isRepeated[name]
		}
	}
	return isRepeated
}

// needsNoQuotes matches the names that have no separator of a list or a fault. "5 nodes" would be a count.
var needsNoQuotes = lazyre.New(
	`^(name:)?(\pL([-./ ]?[\pL\pM\pN_])*|[\pN_]([-./]?[\pL\pM\pN_])*)$`)

// Spell returns a printable word for a node that ReplaceNames reads, also in a fault: its name, in quotes if it
// needs them, or else its ID.
func (t Table) Spell(id int) string {
	if t.Argument(id) == "" || len(t.lookup(t.Name(id))) > 1 {
		return strconv.Itoa(id)
	}
	word := t.Argument(id)
	_, fromKeyword := CutAtKeyword(word, "at", "by", "every", "for", "from", "on", "to", "with")
	if fromKeyword != "" || !needsNoQuotes().MatchString(word) {
		return quote(word)
	}
	return word
}
