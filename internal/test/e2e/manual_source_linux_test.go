package e2e

import (
	"encoding/json"
	"go/format"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// changesSource reports whether the step adds or patches a Go file of the project.
func (s step) changesSource() bool { return strings.HasSuffix(s.file, ".go") }

// buildWithChanges builds the programs with the source changes of a page, runs the page's go test commands with
// them, and returns the path of gossip. An overlay leaves the project's files as they are.
func buildWithChanges(t *testing.T, page string, steps []step) string {
	root, err := filepath.Abs("../../..")
	require.NoError(t, err)
	dir, replaced := t.TempDir(), make(map[string]string)
	for _, s := range steps {
		if !s.changesSource() {
			continue
		}
		original := filepath.Join(root, s.file)
		changed := filepath.Join(dir, strings.ReplaceAll(s.file, "/", "-"))
		source := strings.Join(s.lines, "\n") + "\n"
		if old, err := os.ReadFile(changed); err == nil {
			source = applyDiff(t, string(old), s.lines)
		} else if old, err := os.ReadFile(original); err == nil && strings.HasPrefix(source, " ") {
			source = applyDiff(t, string(old), s.lines)
		}
		formatted, err := format.Source([]byte(source))
		require.NoError(t, err, s.file)
		require.Equal(t, string(formatted), source, "%s is formatted", s.file)
		require.NoError(t, os.WriteFile(changed, formatted, 0o644))
		replaced[original] = changed
	}
	overlay := filepath.Join(dir, "overlay.json")
	content, err := json.Marshal(map[string]any{"Replace": replaced})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(overlay, content, 0o644))
	run := func(verb string, args ...string) string {
		cmd := exec.Command("go", append([]string{verb, "-overlay", overlay}, args...)...)
		cmd.Dir = root
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s", out)
		return string(out)
	}
	for _, command := range regexp.MustCompile(`(?m)^go test (.*)`).FindAllStringSubmatch(page, -1) {
		out := run("test", append(strings.Fields(command[1]), "-vet=off", "-count=1", "-short", "-v")...)
		require.Regexp(t, `--- PASS: \w+/`, out, "%s runs some case", command[0])
	}
	run("build", "-o", dir+"/", "./cmd/...")
	return filepath.Join(dir, "gossip")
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
	if strings.Contains(source, after) {
		return source // a reader has followed the page in this copy of the project
	}
	require.Equal(t, 1, strings.Count(source, before), "the context of the diff occurs once:\n%s", before)
	return strings.Replace(source, before, after, 1)
}
