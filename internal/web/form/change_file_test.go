package form

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyAFileThatWasSurelyReadRightGetsItsLargestComponent(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, c := range map[string]struct {
		edges string
		want  bool
	}{
		"connected": {"1 2\n2 3\n3 1\n", false},
		"split":     {"1 2\n2 3\n3 1\n4 5\n", true},
		"guessed":   {"7 1 2 0.5\n9 3 4 0.5\n", false}, // other columns may have the nodes
	} {
		require.NoError(t, os.WriteFile(name, []byte(c.edges), 0o600))
		assert.Equal(t, c.want, needsLargestComponent("file "+name), name)
	}
}
