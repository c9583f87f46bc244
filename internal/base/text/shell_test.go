package text

import (
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
)

func TestShellWord(t *testing.T) {
	for word, want := range map[string]string{
		"./node.py": "./node.py", "": "''", "a b": "'a b'", "`id`": "'`id`'", "it's": `'it'\''s'`,
	} {
		assert.Equal(t, want, ShellWord(word))
	}
}

func TestShellsReadTheWordsOfALineUnchanged(t *testing.T) {
	words := []string{"=1+1", "=ls", "a=b", "^a", "a^b", "it's", "$(id)", "`id`", "*", "~", "a b", "", "!!", "#", "%1",
		"{a,b}", "1..3|4", "-3", "é", `\n`, "<->", "a;b", "(x)", "[a]"}

	for _, shell := range [][]string{{"sh"}, {"bash"}, {"zsh", "-f", "-o", "extendedglob"}} {
		t.Run(shell[0], func(t *testing.T) {
			if _, err := exec.LookPath(shell[0]); err != nil {
				t.Skip("this shell is not installed")
			}

			args := slices.Concat(shell[1:], []string{"-c", `printf '%s\n' ` + ShellLine(words...)})
			out, err := exec.CommandContext(t.Context(), shell[0], args...).CombinedOutput()
			require.NoError(t, err, string(out))
			assert.Equal(t, strings.Join(words, "\n")+"\n", string(out))
		})
	}
}

func TestTargetAddsTheFlagsOfTheNetwork(t *testing.T) {
	given := Target{Network: "lab", StateDir: "a b"}
	variable := Target{StateDirVariable: "/s"}
	send := problem.NewCommand("", "send-message", 1)
	stop := problem.NewCommand("to stop it", "stop-network")

	for _, tt := range []struct {
		target  Target
		command problem.Command
		want    []string
	}{
		{given, stop, []string{"to stop it: gossip stop-network -N lab --state-dir 'a b'"}},
		{given, stop.On("other"), []string{"to stop it: gossip stop-network -N other --state-dir 'a b'"}},
		{given, send.WithText("-N"), []string{"gossip send-message 1 -N lab --state-dir 'a b' -- -N"}},
		{given, problem.ExactCommand("", "help", "set"), []string{"gossip help set"}},
		{variable, send.WithText("hi"), []string{"gossip send-message 1 hi"}},
		{variable, stop.On("default"), []string{"to stop it: gossip stop-network -N default --state-dir /s"}},
		{given, send.WithText("two\nlines"), nil},
		{given, send.WithText("\xff"), nil},
	} {
		assert.Equal(t, tt.want, tt.target.Lines(tt.command))
	}
}
