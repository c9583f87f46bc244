package statedir

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestALogIsRotated(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "log")
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	require.NoError(t, err)
	defer file.Close()
	for _, letter := range []string{"a", "b", "c"} {
		_, err := io.WriteString(rotatingLog{file, path}, strings.Repeat(letter, maxLogSize))
		require.NoError(t, err)
	}
	for name, letter := range map[string]string{path + RotatedSuffix: "b", path: "c"} {
		content, err := os.ReadFile(name)
		require.NoError(t, err)
		assert.True(t, string(content) == strings.Repeat(letter, maxLogSize), name)
	}
}
