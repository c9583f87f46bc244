package e2e

import (
	"bytes"
	"encoding/json"
	"go/format"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// usesGo reports whether a page builds a module of the reader's own.
func usesGo(page []byte) bool { return bytes.Contains(page, []byte("$ go mod init ")) }

// goCommand runs go in the project, and returns its output.
func goCommand(t *testing.T, args ...string) []byte {
	out, err := exec.Command("go", args...).CombinedOutput()
	require.NoError(t, err, "%s", out)
	return out
}

// prepareGo puts the checkout beside the reader's directory, and lets Go work from its caches without a network.
func (r *reader) prepareGo() {
	root, err := filepath.Abs("../../..")
	require.NoError(r, err)
	require.NoError(r, os.Symlink(root, filepath.Join(r.dir, "..", "gossip")))
	var env map[string]string
	require.NoError(r, json.Unmarshal(goCommand(r.T, "env", "-json"), &env))
	for _, name := range []string{"GOCACHE", "GOMODCACHE"} {
		r.env = append(r.env, name+"="+env[name])
	}
	r.env = append(r.env, releaseSettings...)
	r.env = append(r.env, "GOPROXY=off", "GOSUMDB=off")
	require.NoError(r, r.shell("go telemetry off").Run()) // its process would write to HOME after the test
}

// save writes the file of a step, or patches it if the step is a diff.
func (r *reader) save(s step) {
	path, content := filepath.Join(r.dir, s.file), strings.Join(s.lines, "\n")+"\n"
	if s.isDiff {
		old, err := os.ReadFile(path)
		require.NoError(r, err)
		content = applyDiff(r.T, string(old), s.lines)
	}
	if strings.HasSuffix(s.file, ".go") {
		formatted, err := format.Source([]byte(content))
		require.NoError(r, err, s.file)
		require.Equal(r, string(formatted), content, "%s is formatted", s.file)
	}
	require.NoError(r, os.MkdirAll(filepath.Dir(path), 0o755))
	require.NoError(r, os.WriteFile(path, []byte(content), 0o644))
}

// applyDiff applies the lines of one hunk. Each starts with a space, a plus or a minus.
func applyDiff(t *testing.T, source string, hunk []string) string {
	var before, after string
	for _, line := range hunk {
		if line[0] != '+' {
			before += line[1:] + "\n"
		}
		if line[0] != '-' {
			after += line[1:] + "\n"
		}
	}
	require.Equal(t, 1, strings.Count(source, before), "the context of the diff occurs once:\n%s", before)
	return strings.Replace(source, before, after, 1)
}
