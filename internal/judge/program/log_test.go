package program

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
)

func readLog(t *testing.T, dir, name string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(dir, name+".log"))
	require.NoError(t, err)
	return string(content)
}

func TestLastLines(t *testing.T) {
	full := strings.Repeat("x", tailBytes)
	for name, c := range map[string]struct {
		log  string
		want []string
	}{
		"empty":              {"", nil},
		"unfinished line":    {"a\r\n\nb", []string{"a", "", "b"}},
		"many lines":         {"a\n" + strings.Repeat("b\n", 15), strings.Split(strings.Repeat("b", 15), "")},
		"a line that fits":   {"a\n" + full, []string{full}},
		"a longer line":      {"a" + full, []string{"..." + full}},
		"cut in a character": {"é" + full[1:], []string{"..." + full[1:]}},
	} {
		assert.Equal(t, c.want, lastLines([]byte(c.log)), name)
	}
}

func TestLogTailOfARunningCopy(t *testing.T) {
	p := startScript(t, "echo one >&2; printf two >&2; echo ready; sleep 600")
	readLine(t, p)
	assert.Equal(t, []string{"one", "two"}, p.LogTail())
}

func TestLogLargerThanItsPipe(t *testing.T) {
	dir := t.TempDir()
	p := start(t, openScript(t, "yes | head -n 300000 >&2; echo last >&2", dir), "n0")
	assert.Equal(t, "exited with code 0", p.Wait())
	assert.Equal(t, append(strings.Split(strings.Repeat("y", 14), ""), "last"), p.LogTail())
	assert.True(t, readLog(t, dir, "n0") == strings.Repeat("y\n", 300000)+"last\n")
}

func TestLogIsContinuedOnlyWithinAGroup(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "new", "logs")
	for range 2 {
		g := openScript(t, "echo started >&2", dir)
		start(t, g, "n0").Wait()
		start(t, g, "n1").Wait()
		restarted := start(t, g, "n0")
		restarted.Wait()
		require.NoError(t, g.Close())
		assert.Equal(t, []string{"started"}, restarted.LogTail())
		assert.Equal(t, "started\nstarted\n", readLog(t, dir, "n0"))
		assert.Equal(t, "started\n", readLog(t, dir, "n1"))
	}
}

func TestLogLimits(t *testing.T) {
	dir := t.TempDir()
	g := openScript(t, "printf '%5000s' end >&2", dir)
	g.logs.fileLimit, g.logs.totalLimit = 2<<10, 3<<10
	for _, name := range []string{"n0", "n0", "n1", "n2"} {
		p := start(t, g, name)
		p.Wait()
		assert.Regexp(t, " end$", p.LogTail()[0])
	}
	require.NoError(t, g.Close())
	const notice = "\n[gossip: the rest is not kept, because "
	assert.Equal(t, strings.Repeat(" ", 1920)+notice+"a log is limited to 2KiB]\n", readLog(t, dir, "n0"))
	const total = notice + "all logs together are limited to 3KiB]\n"
	assert.Equal(t, strings.Repeat(" ", 1152)+total, readLog(t, dir, "n1"))
	assert.Equal(t, total, readLog(t, dir, "n2"))
}

func TestLogDoesNotFollowALink(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "other.log"), []byte("kept"), 0o600))
	require.NoError(t, os.Symlink("other.log", filepath.Join(dir, "n0.log")))
	g := openScript(t, "echo started >&2", dir)
	_, err := g.Start("n0")
	assert.ErrorIs(t, err, problem.Invalid)
	assert.ErrorContains(t, err, "is not a regular file")
	assert.Equal(t, "kept", readLog(t, dir, "other"))
	_, err = g.Start("../n0")
	assert.ErrorContains(t, err, "cannot be the name of a log file")
}

func TestCloseReportsAFailedWrite(t *testing.T) {
	g := openScript(t, "echo started >&2", t.TempDir())
	f, err := g.logs.file("n0.log")
	require.NoError(t, err)
	require.NoError(t, f.file.Close())
	f.file, err = os.Open(f.file.Name()) // for reading only
	require.NoError(t, err)
	p := start(t, g, "n0")
	assert.Equal(t, "exited with code 0", p.Wait())
	assert.Equal(t, []string{"started"}, p.LogTail())
	assert.ErrorContains(t, g.Close(), `n0.log": bad file descriptor`)
}

func TestPauseAfterLogs(t *testing.T) {
	assert.Equal(t, 50*time.Millisecond, pauseAfterLogs(1<<20))
	assert.Equal(t, 125*time.Millisecond, pauseAfterLogs(16<<20))
}
