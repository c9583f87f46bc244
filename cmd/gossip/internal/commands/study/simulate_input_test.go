package study

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
)

// asPowerShellSaves returns a text in UTF-16 with CR LF.
func asPowerShellSaves(t *testing.T, text string) string {
	encoder := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder()
	encoded, err := encoder.String(strings.ReplaceAll(text, "\n", "\r\n"))
	require.NoError(t, err)
	return encoded
}

func TestInputFilesAsEditorsSaveThem(t *testing.T) {
	t.Chdir(t.TempDir())
	files := map[string]string{"v.txt": "1.5\n\n-2\n",
		"s.toml": "topology = 'full'\n\nnum-nodes = 2\nprotocol = 'pushsum'\n" +
			"values = 'v.txt'\nseed = 1\nruns = 1\n"}
	clitest.WriteFiles(t, files)
	want, _ := simulateOutput(t, "--scenario s.toml -o json")
	files["part.json"], _ = simulateOutput(t, "--scenario s.toml --shard 1/1")
	for name, save := range map[string]func(string) string{
		"mark":            func(text string) string { return "\ufeff" + text },
		"CR":              func(text string) string { return strings.ReplaceAll(text, "\n", "\r") },
		"UTF-16":          func(text string) string { return asPowerShellSaves(t, text) },
		"UTF-16, no mark": func(text string) string { return asPowerShellSaves(t, text)[2:] },
	} {
		for file, text := range files {
			clitest.WriteFiles(t, map[string]string{file: save(text)})
		}
		for _, line := range []string{"--scenario s.toml", "--merge part.json"} {
			got, _ := simulateOutput(t, line+" -o json")
			if line == "--scenario s.toml" { // the hash is that of the bytes
				got = strings.Replace(got, hashOf(save(files["v.txt"])), hashOf(files["v.txt"]), 1)
			}
			assert.Equal(t, want, got, "%s: %s", name, line)
		}
	}
}

func TestPathsInScenarios(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("dir", 0o700))
	const three, four = "1 2\n2 3\n", "1 2\n2 3\n3 4\n"
	clitest.WriteFiles(t, map[string]string{"dir/my  net.txt": three, "here.txt": four, "dir/both.txt": three,
		"both.txt": four, "dir/my values": "1\n2\n3\n", "dir/uniform": "no numbers", "dir/=1+1": three})
	const values = "\nprotocol = 'pushsum'\nvalues = "
	for _, tt := range []struct{ topology, row, note string }{
		{`"file my  net.txt"`, "3,file,my  net.txt,", ""},
		{`'file "my  net.txt"'`, "3,file,my  net.txt,", ""},
		{`["file", "my  net.txt"]`, "3,file,my  net.txt,", ""},
		{`"file here.txt"`, "4,file,here.txt,", ""},
		{`"file ../here.txt"`, "4,file,../here.txt,", ""},
		{`"file =1+1"`, "3,file,'=1+1,", ""},
		{`"file both.txt"`, "3,file,both.txt,",
			`note: dir/s.toml, line 3: reading "dir/both.txt", ` +
				`not the file "both.txt" in the working directory` + "\n"},
		{`"file here.txt"` + values + `"uniform"`, "4,file,here.txt,", ""},
		{`"file my  net.txt"` + values + `"my values"`, "3,file,my  net.txt,", ""},
	} {
		clitest.WriteFiles(t, map[string]string{"dir/s.toml": "seed = 1\nruns = 1\ntopology = " + tt.topology})
		stdout, stderr := simulateOutput(t, "--scenario dir/s.toml -o csv")
		assert.Contains(t, stdout, "\n"+tt.row, tt.topology)
		assert.Equal(t, tt.note, stderr, tt.topology)
	}

	code, _, stderr := clitest.Execute(t, "simulate", "--scenario", "dir/s.toml", "--trace", "dir/my values")
	assert.Equal(t, exit.Usage, code)
	assert.Contains(t, stderr, "--values and --trace are the same file")

	outside, _ := simulateOutput(t, "--scenario dir/s.toml --shard 1/2")
	t.Chdir("dir")
	inside, _ := simulateOutput(t, "--scenario s.toml --shard 1/2")
	assert.Equal(t, outside, inside, "shards may run in different directories")
}
