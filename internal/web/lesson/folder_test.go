package lesson

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func writeFolder(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, content := range files {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600))
	}
	return dir
}

func TestAFolderHasTheLessonsOfItsIndex(t *testing.T) {
	dir := writeFolder(t, map[string]string{"b.toml": smallLesson, "3 a.TOML": smallLesson, "._b.toml": "\x00",
		"graph.txt": "1 2"})
	index, err := IndexFolder(t.Context(), dir)
	require.NoError(t, err)
	assert.Equal(t, EmptyIndex+"3 a.TOML\nb.toml\n", index)

	asNotepadSaves := "\ufeff" + strings.ReplaceAll(index, "\n", " \r\n")
	require.NoError(t, os.WriteFile(filepath.Join(dir, IndexName), []byte(asNotepadSaves), 0o600))
	lessons, err := ReadFolder(dir)
	require.NoError(t, err)
	require.Len(t, lessons, 2)
	want := readLessons(t, openLesson(t, filepath.Join(dir, "b.toml")))[Count()]
	want.ID = "b.toml"
	assert.Equal(t, want, lessons[1])
}

func TestAMissingFolderHasNoLessons(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "none")
	index, err := IndexFolder(t.Context(), dir)
	require.NoError(t, err)
	assert.Equal(t, EmptyIndex, index)
	lessons, err := ReadFolder(dir)
	require.NoError(t, err)
	assert.Empty(t, lessons)
}

func TestBadFolders(t *testing.T) {
	for index, want := range map[string]string{
		"ring":      "not the name of a .toml file",
		"../a.toml": "not the name of a .toml file",
		"ring.toml": "cannot read the lesson",
		"a.toml":    `a.toml, step 1: settings: unknown setting "nodes"`,
	} {
		_, err := ReadFolder(writeFolder(t, map[string]string{IndexName: index,
			"a.toml": strings.Replace(smallLesson, "num-nodes", "nodes", 1)}))
		assert.ErrorContains(t, err, want, index)
	}
	_, err := IndexFolder(t.Context(), writeFolder(t, map[string]string{
		"a.toml": strings.Replace(smallLesson, "right = 2", "right = 1", 1)}))
	assert.ErrorContains(t, err, "answer 1 is marked as right")
}
