package outfile

import (
	"fmt"
	"io"
	"io/fs"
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

// TestPermissions is not parallel, because the umask belongs to the whole process.
func TestPermissions(t *testing.T) {
	for name, test := range map[string]struct {
		umask          int
		existing, want fs.FileMode // existing is 0 if the file is new
	}{
		"usual umask":    {umask: 0o022, want: 0o644},
		"private umask":  {umask: 0o077, want: 0o600},
		"shared umask":   {umask: 0o002, want: 0o664},
		"private file":   {umask: 0o022, existing: 0o600, want: 0o600},
		"read-only file": {umask: 0o022, existing: 0o440, want: 0o440},
		"public file":    {umask: 0o077, existing: 0o644, want: 0o600},
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "run.jsonl")
			defer unix.Umask(unix.Umask(0))
			if test.existing != 0 {
				require.NoError(t, os.WriteFile(path, nil, test.existing))
			}

			unix.Umask(test.umask)
			require.NoError(t, Save(path, Backup{What: "the trace"}, func(io.Writer) error { return nil }))

			info, err := os.Stat(path)
			require.NoError(t, err)
			assert.Equal(t, test.want, info.Mode().Perm())
		})
	}
}
