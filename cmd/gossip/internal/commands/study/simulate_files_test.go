package study

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/files/outfile"
	"gossip/internal/test/testenv"
)

// simulate overwrites neither a file that it reads nor another one that it writes.
func TestLongTargetsOfSimulate(t *testing.T) {
	testenv.Long(t)
	t.Chdir(t.TempDir())
	content := map[string]string{"s.toml": "num-nodes = 2\nruns = 2\nseed = 1\n", "v": "1\n2\n",
		"g.txt": "1 2\n", "old.svg": "old"}
	for name, text := range content {
		require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
	}
	require.NoError(t, os.Mkdir("dir", 0o700))
	require.NoError(t, os.Symlink("dir", "way"))
	require.NoError(t, os.Symlink("s.toml", "link"))
	require.NoError(t, os.Link("v", "hard"))
	values := func(path string) []string {
		return []string{"full", "-n", "2", "--protocol", "pushsum", "--values", path}
	}
	absolute, err := filepath.Abs("v")
	require.NoError(t, err)
	for name, tt := range map[string]struct {
		args  []string
		error string // "" if there is nothing wrong
	}{
		"the scenario": {[]string{"full", "--scenario", "s.toml", "--trace", "s.toml"},
			"--scenario and --trace are the same file, s.toml"},
		"the scenario, roundabout": {[]string{"full", "--scenario", "s.toml", "--trace", "dir/../s.toml"},
			"--scenario and --trace are the same file, dir/../s.toml"},
		"the scenario by a link": {[]string{"full", "--scenario", "link", "--trace", "s.toml"},
			"--scenario and --trace are the same file, s.toml"},
		"values": {append(values("v"), "--trace", absolute),
			"--values and --trace are the same file, " + absolute},
		"values of two names": {append(values("v"), "--trace", "hard"),
			"--values and --trace are the same file, hard"},
		"the topology": {[]string{"file", "g.txt", "--trace", "./g.txt"},
			"the topology file and --trace are the same file, ./g.txt"},
		"each other": {[]string{"full", "-n", "2", "--trace", "both.svg", "--plot", "./both.svg"},
			"--trace and --plot are the same file, ./both.svg"},
		"each other, as it was": {[]string{"full", "-n", "2", "--trace", "old.svg", "--plot", "old.svg"},
			"--trace and --plot are the same file, old.svg"},
		"each other by a directory": {[]string{"full", "-n", "2", "--trace", "dir/x.svg", "--plot", "way/x.svg"},
			"--trace and --plot are the same file, way/x.svg"},
		"of one name elsewhere": {[]string{"full", "-n", "2", "--trace", "dir/y.svg", "--plot", "y.svg"}, ""},
		"nothing is lost": {[]string{"--values", "/dev/null", "--protocol", "pushsum",
			"--trace", "/dev/null"}, "the file contains no numbers"},
	} {
		t.Run(name, func(t *testing.T) {
			code, stdout, stderr := clitest.Execute(t,
				append([]string{"simulate", "--runs", "2", "--seed", "1"}, tt.args...)...)
			if tt.error == "" {
				require.Equal(t, exit.Done, code, stderr)
				return
			}
			assert.Equal(t, exit.Usage, code, stderr)
			assert.Empty(t, stdout)
			assert.Contains(t, stderr, "error: ")
			assert.Contains(t, stderr, tt.error)
			for name, text := range content {
				kept, err := os.ReadFile(name)
				require.NoError(t, err)
				assert.Equal(t, text, string(kept))
			}
		})
	}
	assert.False(t, outfile.Same("/dev/null", "/dev/null"))
}
