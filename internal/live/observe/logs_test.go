package observe

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster"
	"gossip/internal/cluster/statedir"
)

func TestLogFile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "node-3.log")
	file := &logFile{node: 3, path: path}
	texts := func() []string {
		lines, err := file.read()
		require.NoError(t, err)
		var texts []string
		for _, line := range lines {
			texts = append(texts, line.Text)
		}
		return texts
	}
	write := func(s string) { require.NoError(t, os.WriteFile(path, []byte(s), 0o600)) }

	assert.Empty(t, texts(), "a log that is not there yet")
	write("time=1 a\npart")
	assert.Equal(t, []string{"time=1 a"}, texts(), "a line that is not finished has to wait")
	assert.Empty(t, texts())
	write("time=1 a\npartly\n")
	assert.Equal(t, []string{"partly"}, texts())
	write("new\n")
	assert.Equal(t, []string{"new"}, texts(), "a log that was begun anew")
}

func TestLogsAreInTheOrderOfTime(t *testing.T) {
	home := cluster.StateDir{Path: t.TempDir()}
	require.NoError(t, os.Mkdir(filepath.Join(home.Path, "net"), 0o700))
	for node, text := range []string{
		"time=2026-11-22T16:00:00.001Z a\ntime=2026-11-22T16:00:00.003Z panic\nstack\n",
		"time=2026-11-22T16:00:00.002Z b\ntime=2026-11-22T16:00:00.003Z c\n",
	} {
		path := filepath.Join(home.Path, "net", fmt.Sprintf("node-%d.log", node+1))
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	}
	logs, err := OpenLogs(home, "net", 0)
	require.NoError(t, err)
	lines, err := logs.Read()
	require.NoError(t, err)
	var texts []string
	for _, line := range lines {
		texts = append(texts, line.Text[strings.LastIndexByte(line.Text, ' ')+1:])
	}
	assert.Equal(t, []string{"a", "b", "panic", "stack", "c"}, texts)
}

// TestLogLineAsJSON writes lines as nodes do. Only numbers lose their quotes.
func TestLogLineAsJSON(t *testing.T) {
	for _, value := range []any{7, -1.5, true, "a b", "", "007", "+7", "1e", `'x'`, "`x`", `C:\dir`, `say "no"`,
		"two\nlines\x00", "a=b c=d", "é", 1500 * time.Millisecond, `{"error":"no"}`} {
		var text bytes.Buffer
		slog.New(slog.NewTextHandler(&text, nil)).Warn("link lost", "peer", 7, "value", value, "last", "x")
		line, err := json.Marshal(LogLine{Node: 3, Text: strings.TrimSuffix(text.String(), "\n")})
		require.NoError(t, err)
		var fields map[string]any
		require.NoError(t, json.Unmarshal(line, &fields))
		if duration, ok := value.(time.Duration); ok {
			value = duration.String()
		}
		assert.EqualValues(t, value, fields["value"], text.String())
		assert.Equal(t, []any{3., 7., "link lost", "WARN", "x"},
			[]any{fields["node"], fields["peer"], fields["msg"], fields["level"], fields["last"]})
		assert.Equal(t, text.String(), fields["line"].(string)+"\n")
		assert.Len(t, fields, 8)
	}
	for _, text := range []string{"\tmain.go:7 +0x1d a=b", ""} {
		line, err := json.Marshal(LogLine{Node: 3, Text: text})
		require.NoError(t, err)
		want, err := json.Marshal(map[string]any{"node": 3, "text": text, "line": text})
		require.NoError(t, err)
		assert.Equal(t, string(want), string(line))
	}
	line, err := json.Marshal(LogLine{Node: 3, Text: "time=now line=own"})
	require.NoError(t, err)
	assert.Contains(t, string(line), `"line":"own"`, "an attribute has precedence")
}

func TestALogIsFollowedThroughItsRotation(t *testing.T) {
	f := &logFile{path: filepath.Join(t.TempDir(), "log")}
	require.NoError(t, os.WriteFile(f.path, []byte("a\n"), 0o600))
	_, err := f.read()
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(f.path+statedir.RotatedSuffix, []byte("a\nb\n"), 0o600))
	require.NoError(t, os.WriteFile(f.path, []byte("c\nd\n"), 0o600))
	lines, err := f.read()
	require.NoError(t, err)
	assert.Equal(t, []LogLine{{Text: "b"}, {Text: "c"}, {Text: "d"}}, lines)
}
