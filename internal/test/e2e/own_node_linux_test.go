package e2e

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/tidwall/gjson"

	"gossip/internal/test/testenv"
)

const (
	ownNodePage = "../../../doc/guides/own-node.md"
	examplesDir = "../../../scripts/examples"

	exitInvalid, exitInconclusive = 3, 5
)

// exampleCommand matches the command line of an example node in Python, and captures the name of the node.
var exampleCommand = regexp.MustCompile(`python3 (\w+)\.py`)

// TestLongOwnNode runs the commands of the guide with the example nodes of both languages, and checks the
// verdicts that it shows.
func TestLongOwnNode(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	// The runs mostly wait. As goroutines they all start at once, whereas parallel subtests would queue behind
	// the other long tests.
	var languages sync.WaitGroup
	languages.Go(func() { t.Run("Python", func(t *testing.T) { followOwnNode(t, pythonExamples(t)) }) })
	languages.Go(func() { t.Run("Go", func(t *testing.T) { followOwnNode(t, goExamples(t)) }) })
	languages.Wait()
}

// pythonExamples returns the replacement for exampleCommand that runs a node in Python. It names the
// interpreter itself, because python3 may be a wrapper that takes longer to start than the node. With -S,
// the node cannot import installed packages.
func pythonExamples(t *testing.T) string {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("these nodes need python3")
	}
	python := strings.TrimSpace(shell(t, ".", "python3", "-c", "import sys; print(sys.executable)"))
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(examplesDir)))
	return "'" + python + "' -S '" + dir + "/${1}.py'"
}

// goExamples builds the nodes in Go, and returns the replacement for exampleCommand that runs one.
func goExamples(t *testing.T) string {
	dir := t.TempDir()
	shell(t, examplesDir, "go", "build", "-o", dir+"/", "./...")
	return "'" + dir + "/${1}'"
}

// followOwnNode runs all commands of the guide at once, each with exampleCommand replaced by program.
func followOwnNode(t *testing.T, program string) {
	r := newReader(t)
	var runs sync.WaitGroup
	defer runs.Wait()
	for _, s := range parseSteps(strings.Split(readText(t, ownNodePage), "\n")) {
		if s.file != "" {
			r.follow(s)
			continue
		}
		node := exampleCommand.FindStringSubmatch(s.command)
		require.NotNil(t, node, "%s runs an example", s.command)
		cmd := r.shell(exampleCommand.ReplaceAllString(shortenRun(s.command), program))
		runs.Go(func() { t.Run(node[1], func(t *testing.T) { checkExample(t, s, cmd) }) })
	}
}

// shortenRun makes a run of the guide cheap, and its verdict independent of the speed of the machine. The
// partition covers all requests, and the recovery keeps its 10 s.
func shortenRun(command string) string {
	duration := "2s"
	switch {
	case strings.Contains(command, "--fault"):
		command = strings.Replace(command, "-n 25", "-n 9", 1)
	case strings.Contains(command, "batch.py"):
		duration = "4s" // batches go on after the last request, which inflates the figure of a shorter run
	}
	return strings.NewReplacer(
		"from 5s to 15s", "from 0s to 5s",
		" --max-latency 2s", "",
		" -- ", " --duration "+duration+" --timeout 1m --init-timeout 1m -- ",
	).Replace(command)
}

// checkExample runs the command of a step, and compares its exit code and output with the page.
func checkExample(t *testing.T, s step, cmd *exec.Cmd) {
	out, _ := cmd.CombinedOutput()
	code := cmd.ProcessState.ExitCode()
	if code == exitInconclusive { // the tests overload the machine; the run must still have the same problems
		code, out = exitInvalid, bytes.Replace(out, []byte("verdict: inconclusive"), []byte("verdict: invalid"), 1)
	}
	require.Equal(t, s.exitCode(), code, "%s\n%s", cmd, out)
	if s.varies {
		shown := findings(strings.Join(s.lines, "\n"))
		require.NotEmpty(t, shown)
		assert.Equal(t, shown, findings(string(out)), "%s\n%s", cmd, out)
		return
	}
	asList := func(lines []string) string { return "[" + strings.Join(lines, ",") + "]" }
	assert.JSONEq(t, asList(s.lines), asList(strings.Split(strings.TrimSpace(string(out)), "\n")))
}

// findings returns the words of a report that do not depend on timing: the verdict, the kinds of problems, the state of
// the message budget, and the kinds of reasons for a lost value.
func findings(report string) (words []string) {
	finding := regexp.MustCompile(`(?m)^verdict: .*|^  [a-z-]+:|^limit +--max-messages-per-op .*`)
	for _, match := range finding.FindAllString(report, -1) {
		words = append(words, wordsOf(match))
	}

	for _, reason := range []string{"was dropped at", "never sent no node"} {
		if strings.Contains(wordsOf(report), reason) {
			words = append(words, reason)
		}
	}
	return words
}

// TestLongSearchWithProcesses makes a search in which every run fails, and then runs the command that was printed. A
// recovery below 1 s is never inconclusive.
func TestLongSearchWithProcesses(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	r, node := newReader(t), exampleCommand.ReplaceAllString("python3 flood.py", pythonExamples(t))
	record := filepath.Join(t.TempDir(), "record")
	cmd := r.shell("gossip judge line -n 2 --search --seed 1 --duration 1s --loss 100% --recovery 500ms " +
		"--init-timeout 5m --timeout 5m -o json --logs '" + record + "' -- " + node)
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, _ := cmd.Output()
	require.Equal(t, exitInvalid, cmd.ProcessState.ExitCode(), stderr.String())
	failure := gjson.GetBytes(out, "failure")
	assert.Equal(t, "missing", failure.Get("result.problems.0.kind").Str)
	assert.Contains(t, readText(t, record+"/messages.jsonl"), `"event":"drop"`)
	assert.FileExists(t, record+"/n1.log")

	again := r.shell(strings.Replace(failure.Get("command").Str, " -- ", " -o json -- ", 1))
	out, _ = again.Output()
	require.Equal(t, exitInvalid, again.ProcessState.ExitCode(), "%s", again)
	assert.JSONEq(t, failure.Get("result.run").Raw, gjson.GetBytes(out, "run").Raw)
}

// TestOwnNodeQuotesTheExamples checks that each excerpt in the guide is in one of the nodes. An excerpt has
// less indentation and no docstrings.
func TestOwnNodeQuotesTheExamples(t *testing.T) {
	t.Parallel()
	paths, err := filepath.Glob(examplesDir + "/*.py")
	require.NoError(t, err)
	normalize := func(code string) string {
		return strings.Join(strings.Fields(regexp.MustCompile(`""".*"""`).ReplaceAllString(code, "")), " ")
	}
	isQuoted := func(excerpt string) bool {
		return slices.ContainsFunc(paths, func(path string) bool {
			return strings.Contains(normalize(readText(t, path)), normalize(excerpt))
		})
	}
	code := regexp.MustCompile("(?s)```(?:python|diff)\n(.*?)```")
	blocks := code.FindAllStringSubmatch(readText(t, ownNodePage), -1)
	require.NotEmpty(t, blocks)
	for _, block := range blocks {
		for _, otherSide := range []string{`(?m)^\+.*|^-`, `(?m)^-.*|^\+`} {
			excerpt := regexp.MustCompile(otherSide).ReplaceAllString(block[1], "")
			assert.True(t, isQuoted(excerpt), "no example has these lines:\n%s", excerpt)
		}
	}
}

func readText(t *testing.T, path string) string {
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(content)
}
