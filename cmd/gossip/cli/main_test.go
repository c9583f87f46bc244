package cli

import (
	"bufio"
	"bytes"
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/cluster/statedir"
	"gossip/internal/model/measure"
	"gossip/internal/test/testenv"
)

// stallTimeout is for the tests in which no node stalls.
const stallTimeout = "10s"

func TestMain(m *testing.M) {
	if filepath.Base(os.Args[0]) == "observed" {
		observedLab().Main()
	}
	// With a command, the test binary acts as gossip, so that tests can spawn nodes.
	if len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-test.") {
		Program{Protocols: labProtocols(), Memberships: labMemberships()}.Main()
	}
	cobra.EnableCommandSorting = false // as main does; parallel tests must not
	if err := os.Setenv(statedir.StallVariable, stallTimeout); err != nil {
		panic(err)
	}
	testscript.Main(withPrograms{m}, map[string]func(){
		"gossip":   func() { Main() },
		"lab":      func() { Main(labProtocols()...) },
		"observed": func() { observedLab().Main() },
	})
}

// withPrograms runs the tests so that they can call testenv.Program.
type withPrograms struct{ tests *testing.M }

func (w withPrograms) Run() int { return testenv.Run(w.tests) }

// testStreams are streams that a test can read.
type testStreams struct {
	streams
	stdout, stderr *bytes.Buffer
}

func newTestStreams(env map[string]string) testStreams {
	var out, err bytes.Buffer
	return testStreams{
		streams: streams{out: bufio.NewWriter(&out), err: &err,
			getenv: func(name string) string { return env[name] }},
		stdout: &out, stderr: &err,
	}
}

// execute runs a command line in this process, with an empty state directory.
func execute(t *testing.T, args ...string) (code int, stdout, stderr string) {
	t.Helper()
	s := newTestStreams(map[string]string{"GOSSIP_STATE_DIR": filepath.Join(t.TempDir(), "state")})
	code = runProgram(args, s.streams)
	return code, s.stdout.String(), s.stderr.String()
}

// TestEveryCommandExplainsItself checks the form of the help of all commands.
func TestEveryCommandExplainsItself(t *testing.T) {
	t.Parallel()
	root := newRootCommand(newCLI(newTestStreams(nil).streams), commandGroups(nil))
	for _, cmd := range root.Commands() {
		t.Run(cmd.Name(), func(t *testing.T) {
			assert.NotEmpty(t, cmd.Short)
			if !cmd.Runnable() {
				return
			}
			assert.Contains(t, cmd.Long, "EXIT STATUS", "every command says how it exits")
			assert.Contains(t, cmd.Example, "gossip "+cmd.Name())
			assert.NotNil(t, cmd.Args, "every command checks the number of its arguments")
		})
	}
}

func TestHelpDescribesEveryCommandAndTopic(t *testing.T) {
	t.Parallel()
	_, help, _ := execute(t, "help")
	root := newRootCommand(newCLI(newTestStreams(nil).streams), commandGroups(nil))
	root.InitDefaultHelpCmd()
	for _, cmd := range root.Commands() {
		if !cmd.Hidden {
			assert.Regexp(t, `(?m)^  `+cmd.Name()+` +`+regexp.QuoteMeta(cmd.Short)+`$`, help)
		}
	}
}

func TestHelpDefinesEveryMetricOnce(t *testing.T) {
	t.Parallel()
	_, help, _ := execute(t, "help", "simulate-metrics")
	for _, m := range measure.Metrics() {
		assert.Equal(t, 1, strings.Count(help, "\n  "+m.Name+" ")+strings.Count(help, "\n  "+m.Name+"\n"), m.Name)
	}
}

// TestHelpFitsATerminal checks that nobody has to scroll sideways.
func TestHelpFitsATerminal(t *testing.T) {
	t.Parallel()
	root := newRootCommand(newCLI(newTestStreams(nil).streams), commandGroups(nil))
	for _, cmd := range commandTree(root) {
		_, help, _ := execute(t, strings.Fields(cmd.CommandPath() + " --help")[1:]...)
		_, full, _ := execute(t, append([]string{"help"}, strings.Fields(cmd.CommandPath())[1:]...)...)
		assert.NotContains(t, help+full, strings.TrimSpace(detailsMarker))
		for line := range strings.Lines(help + full) {
			line = strings.TrimSuffix(line, "\n")
			assert.LessOrEqual(t, utf8.RuneCountInString(line), text.Width, line)
		}
	}
}

// TestEachCommandIsBuiltAlone checks that the table has the name of each command, and that a command has the
// same flags and help when only that command is built.
func TestEachCommandIsBuiltAlone(t *testing.T) {
	t.Parallel()
	build := func(args ...string) []*cobra.Command {
		return newRootCommand(newCLI(newTestStreams(nil).streams), commandGroups(args)).Commands()
	}
	all := build()
	for _, cmd := range all {
		if cmd.Name() == "gen-man" {
			assert.Len(t, build(cmd.Name()), len(all))
			continue
		}
		alone := build(cmd.Name())
		require.Len(t, alone, 1, cmd.Name())
		assert.Equal(t, cmd.LocalFlags().FlagUsages(), alone[0].LocalFlags().FlagUsages())
		assert.Equal(t, newHelpResult(cmd), newHelpResult(alone[0]))
	}
}

func TestHelpIsAResult(t *testing.T) {
	t.Parallel()
	for _, args := range [][]string{{}, {"--help"}, {"help"}, {"help", "list-nodes"}, {"list-nodes", "-h"},
		{"help", "exit-codes"}} {
		code, stdout, stderr := execute(t, args...)
		assert.Equal(t, exitDone, code)
		assert.NotEmpty(t, stdout)
		assert.Empty(t, stderr)
	}
}

// A result that cannot be written is a failure.
func TestFullDisk(t *testing.T) {
	t.Parallel()
	full, err := os.OpenFile("/dev/full", os.O_WRONLY, 0)
	if err != nil {
		t.Logf("no /dev/full here: %v", err)
		return
	}
	defer full.Close()
	s := newTestStreams(nil)
	s.out = bufio.NewWriter(full)
	assert.Equal(t, exitFailed, runProgram([]string{"version"}, s.streams))
	assert.Contains(t, s.stderr.String(), "no space left")

	// If the network runs nevertheless, the error says so.
	dir := t.TempDir()
	s = newTestStreams(nil)
	s.out = bufio.NewWriter(full)
	assert.Equal(t, exitFailed, runProgram([]string{"start-network", "line", "-n", "1", "--ports-origin", "0",
		"--state-dir", dir}, s.streams))
	assert.Contains(t, s.stderr.String(), "the network is running")
	assert.Contains(t, s.stderr.String(), "hint: gossip stop-network -N default")
	code, stdout, stderr := execute(t, "stop-network", "--state-dir", dir)
	assert.Equal(t, exitDone, code, stderr)
	assert.Equal(t, "Gossip network stopped\n", stdout)
}

func BenchmarkTree(b *testing.B) {
	for name, args := range map[string][]string{"node": {"node"}, "all": nil} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				var _ *cobra.Command = newRootCommand(newCLI(newTestStreams(nil).streams),
					commandGroups(args))
			}
		})
	}
}

// runProgram executes a command line in this process, without interruption.
func runProgram(args []string, s streams) int { return runCommandLine(context.Background(), args, s) }
