package cli

import (
	"bufio"
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/helppage"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/test/testenv"
)

func TestMain(m *testing.M) { clitest.Main(m, runTestProgram, "lab", "observed") }

// runTestProgram runs the program that the name of the test binary stands for.
func runTestProgram() {
	if filepath.Base(os.Args[0]) == "observed" {
		observedLab().Main()
	}
	Program{Protocols: labProtocols(), Memberships: labMemberships()}.Main()
}

func TestScripts(t *testing.T) { clitest.RunScripts(t) }

func TestLongScripts(t *testing.T) { clitest.RunLongScripts(t) }

// execute runs a command line in this process, with an empty state directory.
func execute(t *testing.T, args ...string) (code int, stdout, stderr string) {
	t.Helper()
	s := clitest.NewStreams(map[string]string{"GOSSIP_STATE_DIR": filepath.Join(t.TempDir(), "state")})
	code = runProgram(args, s.Streams)
	return code, s.Stdout.String(), s.Stderr.String()
}

// TestEveryCommandExplainsItself checks the form of the help of all commands.
func TestEveryCommandExplainsItself(t *testing.T) {
	t.Parallel()
	root := newRootCommand(clitest.NewCommand(), commandGroups(nil))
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
	root := newRootCommand(clitest.NewCommand(), commandGroups(nil))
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
	root := newRootCommand(clitest.NewCommand(), commandGroups(nil))
	for _, cmd := range testenv.Sample(5, commandTree(root)) {
		_, help, _ := execute(t, strings.Fields(cmd.CommandPath() + " --help")[1:]...)
		_, full, _ := execute(t, append([]string{"help"}, strings.Fields(cmd.CommandPath())[1:]...)...)
		assert.NotContains(t, help+full, strings.TrimSpace(helppage.DetailsMarker))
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
		return newRootCommand(clitest.NewCommand(), commandGroups(args)).Commands()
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
		assert.Equal(t, exit.Done, code)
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
	s := clitest.NewStreams(nil)
	s.Out = bufio.NewWriter(full)
	assert.Equal(t, exit.Failed, runProgram([]string{"version"}, s.Streams))
	assert.Contains(t, s.Stderr.String(), "no space left")

	// If the network runs nevertheless, the error says so.
	dir := t.TempDir()
	s = clitest.NewStreams(nil)
	s.Out = bufio.NewWriter(full)
	assert.Equal(t, exit.Failed, runProgram([]string{"start-network", "line", "-n", "1", "--ports-origin", "0",
		"--state-dir", dir}, s.Streams))
	assert.Contains(t, s.Stderr.String(), "the network is running")
	assert.Contains(t, s.Stderr.String(), "hint: to stop it: gossip stop-network -N default")
	code, stdout, stderr := execute(t, "stop-network", "--state-dir", dir)
	assert.Equal(t, exit.Done, code, stderr)
	assert.Equal(t, "Gossip network stopped\n", stdout)
}

func BenchmarkTree(b *testing.B) {
	for name, args := range map[string][]string{"node": {"node"}, "all": nil} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				var _ *cobra.Command = newRootCommand(clitest.NewCommand(),
					commandGroups(args))
			}
		})
	}
}

// runProgram executes a command line in this process, without interruption.
func runProgram(args []string, s running.Streams) int {
	return runCommandLine(context.Background(), args, s)
}

func TestAsksForJSON(t *testing.T) {
	t.Parallel()
	for _, args := range [][]string{
		{"-o", "json"}, {"x", "-ojson"}, {"-o=json"}, {"--output", "json", "y"}, {"--output=json"},
		{"-o", "text", "-o", "json"},
	} {
		assert.True(t, asksForJSON(args), args)
	}
	for _, args := range [][]string{
		{}, {"-o"}, {"-o", "text"}, {"--output"}, {"--", "-o", "json"}, {"json"}, {"--output-json"},
		{"-", "o"},
	} {
		assert.False(t, asksForJSON(args), args)
	}
}
