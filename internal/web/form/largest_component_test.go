package form

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheLargestComponentHidesNoMisreading(t *testing.T) {
	for content, want := range map[string]bool{
		"1 2\n2 3\n":                            false,
		"1 2\n2 3\n4 5\n":                       true,
		"# Nodes: 5 Edges: 10\n1 2\n2 3\n4 5\n": false, // the file seems to be truncated
	} {
		path := filepath.Join(t.TempDir(), "graph.txt")
		require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
		assert.Equal(t, want, needsLargestComponent("file "+path), content)
	}
}
