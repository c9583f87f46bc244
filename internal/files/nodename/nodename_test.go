package nodename

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

// cities has labels and IDs from 0, as a Topology Zoo file does.
func cities() Table {
	t := Table{Names: []string{"Berlin", "New York", "Washington, DC", "all", "17", "Springfield", "Springfield",
		"", "O'Hare", `a "b" | c -> d at e`, "\x1b[31mred", "(0, 1)", "10.0.0.1",
		"Zürich", "Gossip-Node-99", "2.5"}}
	for id := range t.Names {
		t.IDs = append(t.IDs, id)
	}
	return t
}

func TestFind(t *testing.T) {
	for word, want := range map[string]int{
		"Berlin": 1, "name:Berlin": 1, "New York": 2, `"New York"`: 2, `name:'New York'`: 2, "Zürich": 14,
		"3": 3, `"3"`: 3, "Gossip-Node-3": 3, "17": 17, "name:17": 5, "name:all": 4, "O'Hare": 9,
		"name:0": 1, "name:7": 8, "name:14": 15, "10.0.0.1": 13,
	} {
		id, err := cities().Find(word)
		require.NoError(t, err, word)
		assert.Equal(t, want, id, word)
	}
}

func TestFileIDsThatWereKept(t *testing.T) {
	id, err := Table{}.Find("name:3")
	require.NoError(t, err)
	assert.Equal(t, 3, id)
	_, err = Table{Names: []string{"a", "b", "c"}}.Find("name:3")
	assert.ErrorIs(t, err, problem.NoSuchNode)
	assert.Equal(t, map[int]string{3: "7"}, Table{IDs: []int{1, 2, 7}}.ByID())
}

func TestTextIDs(t *testing.T) {
	names := Table{
		Names:   []string{"Seven", "Boston", "DEN", "LAX", "Denver"},
		TextIDs: []string{"7", "BOS", "DAL", "LAX", "DEN"},
	}
	for word, want := range map[string]int{"BOS": 2, "name:BOS": 2, "Boston": 2, "LAX": 4, "name:7": 1, "DEN": 3} {
		id, err := names.Find(word)
		require.NoError(t, err, word)
		assert.Equal(t, want, id, word)
	}

	assert.Equal(t, "Boston", names.Spell(2))
	assert.Equal(t, map[int]string{1: "7", 2: "BOS", 3: "DAL", 5: "DEN"}, names.IDsInFile())
	assert.Equal(t, "0", cities().IDInFile(1))
	assert.Empty(t, cities().IDInFile(8), "the ID is the name")
}

func TestErrors(t *testing.T) {
	for _, tt := range []struct{ list, err, hint string }{
		{"Berln", `no node has the name "Berln"`, `did you mean "Berlin"?`},
		{"berlin", `no node has the name "berlin"`, `did you mean "Berlin"?`},
		{"York", "no node has the name", `did you mean "New York"?`},
		{"Atlantis", "no node has the name", `a name such as "Berlin", "New York" or "Washington, DC"`},
		{"name:99", `no node has the name "99"`, "use a node ID"},
		{"name:", `no node has the name ""`, "use a node ID"},
		{"Springfield", `2 nodes have the name "Springfield": nodes 6, 7`, "such as 6"},
		{"0", "there is no node 0", "write name:0 for the node that the graph file calls 0 (node 1)"},
		{"17", "there is no node 17", "write name:17"},
		{"2.5", `"2.5" is not a node ID`, "write name:2.5"},
		{"name:0..5", "a name at one end and an ID at the other", "name:0..name:5"},
		{"New York..Berlin", "ends before it begins", "write Berlin..New York"},
		{"3..1", "ends before it begins", "write 1..3"},
		{"Berlin,", `invalid node ""`, ""},
	} {
		_, err := cities().FindAll(tt.list)
		require.ErrorContains(t, err, tt.err, tt.list)
		assert.Contains(t, problem.HintOf(err), tt.hint, tt.list)
	}
}

func TestARepeatedNameMeansTheNodeThatIsLeft(t *testing.T) {
	id, err := cities().Among([]int{1, 7}).Find("Springfield")
	require.NoError(t, err)
	assert.Equal(t, 7, id)
}

func TestLists(t *testing.T) {
	for list, want := range map[string][]int{
		`Berlin, New York,3..4`:        {1, 2, 3, 4},
		`Washington, DC,(0, 1),Berlin`: {3, 12, 1},
		`"Washington, DC",O'Hare`:      {3, 9},
		`name:0..name:2`:               {1, 2, 3},
		`Berlin.."New York"`:           {1, 2},
		`"a \"b\" | c -> d at e"`:      {10},
	} {
		ids, err := cities().FindAll(list)
		require.NoError(t, err, list)
		assert.Equal(t, want, ids, list)
	}
}

func TestLabels(t *testing.T) {
	assert.Equal(t, []string{"Berlin", "name:17", "name:7", `\x1b[31mred`, "name:14", ""},
		cities().Labels([]int{1, 5, 8, 11, 15, 17}))
	assert.Nil(t, Table{Names: []string{"Gossip-Node-1", "2"}}.Labels([]int{1, 2}), "the labels of an export")
}

// FuzzSpell checks that a list of spelled nodes is printable and is read back.
func FuzzSpell(f *testing.F) {
	for _, name := range cities().Names {
		f.Add(name, "Berlin")
	}
	f.Add("name:x", `\`)
	f.Add(`"x"`, "x")
	f.Add(" 1", "1..2")
	f.Fuzz(func(t *testing.T, a, b string) {
		names := Table{Names: []string{a, b, a + "," + b}}
		for id := 1; id <= 3; id++ {
			word := names.Spell(id)
			require.Equal(t, text.Printable(word), word)
			ids, err := names.ReplaceNames(word+",3", "all", "rest", "random")
			require.NoError(t, err, word)
			if joined := names.lookup(strings.TrimPrefix(word, Prefix) + ",3"); len(joined) == 0 {
				require.Equal(t, strconv.Itoa(id)+",3", ids, word)
			}
		}
		_, _ = names.ReplaceNames(a) // must not panic
	})
}

func TestFindIgnoresTheEncodingOfAccents(t *testing.T) {
	spellings := []string{"Z\u00fcrich", "Zu\u0308rich"}
	for _, stored := range spellings {
		for _, typed := range spellings {
			id, err := Table{Names: []string{"Bern", stored}}.Find(typed)
			assert.NoError(t, err)
			assert.Equal(t, 2, id)
		}
	}
}
