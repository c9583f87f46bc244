package note

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestANoteHasALabelAndNoControlCharacters(t *testing.T) {
	n := Note{Text: "a\x1b[2J\nb", Hint: "c\r"}
	assert.Equal(t, `note: a\x1b[2J\nb; c\r`, n.Line())
	assert.Equal(t, `Note: a\x1b[2J\nb.`, n.Sentence())
	assert.Equal(t, "warning: 3 rows", Warningf("%d rows", 3).Line())
}

func TestChoosingNotesByKind(t *testing.T) {
	l := Of(General, "a", "", "a")
	l.AddTexts(Graph, "b")
	l.AddTexts(Data, "c")

	assert.Equal(t, []string{"c", "a"}, l.Without(Graph).Strings())
	assert.Equal(t, []string{"b", "c"}, l.Only(Data, Graph).Strings())
	assert.Equal(t, []string{"b", "c", "a"}, l.Strings())
}

func TestNotesAreOrderedByImportanceAndThenByKind(t *testing.T) {
	l := Of(Param, "param 2", "param 1")
	l.Add(Note{Text: "background", Kind: Arguments, Importance: Background})
	l.Add(Newf("general"))
	l.AddTexts(Graph, "graph")
	l.Add(Note{Text: "warning", Kind: Param, Importance: Warning})

	assert.Equal(t, []string{"warning", "graph", "general", "param 2", "param 1", "background"}, l.Strings())
	assert.Equal(t, []string{"general"}, l.Only(General).Strings(), "the zero kind")
}

func TestAddLeavesACopyOfTheListUnchanged(t *testing.T) {
	original := append(make(List, 0, 2), Newf("a"))
	changed := original
	changed.AddTexts(Graph, "b")

	assert.Equal(t, []string{"a"}, original.Strings())
}

func TestBrief(t *testing.T) {
	l := Of(General, "a", "b")
	assert.Equal(t, []string{"note: a", "note: b"}, l.Brief())

	l.Add(Newf("c"), Warningf("w"))
	assert.Equal(t, []string{"warning: w", "note: a", "note: b", "-o json has 1 more note."}, l.Brief())

	for _, each := range []string{"x", "y", "z"} {
		l.Add(Note{Text: each, Importance: ExplainsEmpty})
	}
	assert.Equal(t, []string{"warning: w", "note: x", "note: y", "note: z", "-o json has 3 more notes."}, l.Brief())
}
