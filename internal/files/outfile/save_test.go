package outfile

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

func TestAnExportReplacesAnEarlierOne(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if unix.Setxattr(dir, exportAttribute, []byte("probe"), 0) != nil {
		t.Skip("the file system has no extended attributes")
	}

	path := filepath.Join(dir, "net.csv")
	previous := Backup{What: "the graph", Warn: func(warning string) { t.Error(warning) }}
	for _, content := range []string{"first", "second"} {
		require.NoError(t, Save(path, previous, func(out io.Writer) error {
			_, err := io.WriteString(out, content)
			return err
		}))
	}
	assert.NoFileExists(t, path+"~")
}

func TestARedirectedStreamIsWrittenInPlace(t *testing.T) {
	t.Parallel()
	file, err := os.Create(filepath.Join(t.TempDir(), "out"))
	require.NoError(t, err)
	defer file.Close()
	fmt.Fprintln(file, "before")

	path := fmt.Sprint("/dev/fd/", file.Fd())
	require.NoError(t, Check("the trace", path))
	require.NoError(t, Save(path, Backup{}, func(w io.Writer) error {
		_, err := fmt.Fprintln(w, "trace")
		return err
	}))

	content, err := os.ReadFile(file.Name())
	require.NoError(t, err)
	assert.Equal(t, "before\ntrace\n", string(content))
}
