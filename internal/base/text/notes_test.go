package text

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNoteLines(t *testing.T) {
	notes := []string{"a", "b", "c"}
	assert.Equal(t, []string{"note: a", "-o json has 2 more notes."}, NoteLines(notes, 1))
	assert.Equal(t, []string{"note: a", "note: b", "note: c"}, NoteLines(notes, 3))
}
