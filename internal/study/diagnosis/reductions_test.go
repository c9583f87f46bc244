package diagnosis

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/files/agentlog"
	"gossip/internal/test/testenv"
)

// setsWithoutAWrongSetup returns the directories of all such sets.
func setsWithoutAWrongSetup(t *testing.T) (sets []string) {
	truths, err := filepath.Glob(filepath.Join("testdata", "*", "truth.txt"))
	require.NoError(t, err)
	for _, truth := range truths {
		sets = append(sets, filepath.Dir(truth))
	}

	for set := range setupsThatAreNotWrong {
		sets = append(sets, filepath.Join("testdata", "setup", set))
	}

	hasClosedPort := func(set string) bool { return filepath.Base(set) == "no-udp" }
	return slices.DeleteFunc(sets, hasClosedPort)
}

var belowWarning = regexp.MustCompile(`(?im)^.*(\[(info|debug) ?\]|level"?[=:]"?(info|debug)).*\n`)

// rewritten returns changed copies of some logs.
func rewritten(t *testing.T, files []string, change func(log string) string) (copies []string) {
	dir := t.TempDir()
	for _, file := range files {
		path := filepath.Join(dir, filepath.Base(file))
		require.NoError(t, os.WriteFile(path, []byte(change(contentOf(t, file))), 0o600))
		copies = append(copies, path)
	}
	return copies
}

func contentOf(t *testing.T, file string) string {
	content, err := os.ReadFile(file)
	require.NoError(t, err)
	return string(content)
}

// withoutInfo returns copies of some logs, as agents with the level WARN would have written them.
func withoutInfo(t *testing.T, files []string) []string {
	return rewritten(t, files, func(log string) string { return belowWarning.ReplaceAllString(log, "") })
}

// pastesOf returns each 10 lines of a log, and its first 15 and 20 lines.
func pastesOf(log string) (pastes []string) {
	for lines := range slices.Chunk(slices.Collect(strings.Lines(log)), 10) {
		pastes = append(pastes, strings.Join(lines, ""))
	}
	return append(pastes, firstLines(log, 15), firstLines(log, 20))
}

func firstLines(log string, count int) string {
	lines := slices.Collect(strings.Lines(log))
	return strings.Join(lines[:min(count, len(lines))], "")
}

// diagnoseParts diagnoses a set as a whole, and in the parts that a user might have. The label names the part.
func diagnoseParts(t *testing.T, set string, check func(r *Report, label string)) {
	diagnose := func(files []string, paste string) {
		logs, err := agentlog.Read(t.Context(), files, strings.NewReader(paste))
		if err != nil { // the part has no line of memberlist
			require.ErrorContains(t, err, "cannot diagnose")
			return
		}
		check(Diagnose(logs, Options{}), fmt.Sprintf("%s %v\n%s", set, files, paste))
	}

	whole, err := filepath.Glob(filepath.Join(set, "*.log"))
	require.NoError(t, err)
	require.NotEmpty(t, whole, set)

	for _, files := range [][]string{whole, withoutInfo(t, whole)} {
		diagnose(files, "")
		diagnose(rewritten(t, files, func(log string) string { return firstLines(log, 15) }), "")

		for _, file := range files {
			diagnose([]string{file}, "")
			for _, paste := range pastesOf(contentOf(t, file)) {
				diagnose([]string{"-"}, paste)
			}
		}
	}
}

func TestLongNoPartOfLogsWithARightSetupShowsAWrongOne(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	diagnoses := 0
	for _, set := range setsWithoutAWrongSetup(t) {
		diagnoseParts(t, set, func(r *Report, label string) {
			diagnoses++
			assert.False(t, r.has(ShowsWrongSetup) || r.Verdict == WrongSetup, label)
		})
	}
	assert.Greater(t, diagnoses, 3000)
}

func TestNoPartOfLogsCallsAProvenCauseNormal(t *testing.T) {
	t.Parallel()
	sets, err := filepath.Glob(filepath.Join("testdata", "setup", "*"))
	require.NoError(t, err)

	proven := 0
	for _, set := range sets {
		diagnoseParts(t, set, func(r *Report, label string) {
			for _, w := range r.warnings() {
				if w.Status != ShowsWrongSetup && w.hint.Class != agentlog.OfSetup {
					continue
				}
				proven++

				var out strings.Builder
				w.write(text.Page{Writer: &out})
				assert.NotContains(t, out.String(), "normal", label)
				assert.NotContains(t, w.note().Text, "normal", label)
			}
		})
	}
	assert.Greater(t, proven, 200)
}
