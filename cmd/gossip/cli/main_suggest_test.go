package cli

import (
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

func TestLongSuggestionsSurviveAnyWordsAndHaveNoEffects(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	commands := strings.Fields("start sim run compare advise judge send messages fault heal help set get plot kill " +
		"list show-x add-node trace presets restructure-network - --json")
	words := append(strings.Fields("- -- = , --= -n -o -N -x -seed --fault --param --protocol --topology --nodes "+
		"--plot --loss --topic --peers --ui --degree --json --crash 0 3 -3 1-5 3x3 0x0 5% 1s 1..2 a=b k= node "+
		"ring grid file rumor swim crash partition all help x.svg x.csv | -> é"), "", " ", "a b")

	state := filepath.Join(t.TempDir(), "state")
	s := clitest.NewStreams(map[string]string{"GOSSIP_STATE_DIR": state})
	program, release := describeProgram(t.Context(), running.New(s.Streams))
	defer release()
	rng := rand.New(rand.NewPCG(1, 2))
	corrected := 0
	for range 400 {
		line := []string{commands[rng.IntN(len(commands))]}
		for range rng.IntN(5) {
			line = append(line, words[rng.IntN(len(words))])
		}

		assert.NotPanics(t, func() {
			if err := program.Check(line); err != nil {
				corrected += len(program.Advise(line, err, problem.Advice{}).Commands)
			}
		}, "%q", line)
	}

	assert.Positive(t, corrected)
	assert.Empty(t, s.Stderr.String())
	assert.NoDirExists(t, state)
	assert.NoFileExists(t, "x.svg")
}

func TestACorrectionKeepsEachTypedNumberOrSaysWhyNot(t *testing.T) {
	t.Parallel()
	program, release := describeProgram(t.Context(), clitest.WithoutNetworks(t))
	defer release()
	advise := func(line string) (hint string, commands []string) {
		words := strings.Fields(line)
		advice := program.Advise(words, program.Check(words), problem.Advice{})
		return advice.Hint, text.Target{}.Lines(advice.Commands...)
	}

	for line, want := range map[string]string{
		"start-network turan 12 3":          "start-network turan 3 -n 12",
		"start-network random-regular 10 3": "start-network random-regular 3 -n 10",
		"simulate tree 15 2":                "simulate tree 2 -n 15",
		"simulate turan 1,000 3":            "simulate turan 3 -n 1000",
	} {
		_, commands := advise(line)
		assert.Equal(t, []string{"gossip " + want}, commands)
	}

	hint, commands := advise("simulate grid 3x4 -n 20")
	assert.Equal(t, []string{"gossip simulate grid 4 -n 12"}, commands)
	assert.Contains(t, hint, "which is 12 for 3x4")

	for _, kind := range topology.Kinds() {
		if kind.Name == topology.Grid { // its two numbers are the rows and the columns
			continue
		}
		for _, numbers := range []string{"12 3", "3 12", "9 3", "2"} {
			hint, commands := advise("simulate " + kind.Name + " " + numbers)
			for _, command := range commands {
				if !strings.Contains(hint, ", but "+kind.Name) {
					assert.Subset(t, strings.Fields(command), strings.Fields(numbers), "%s: %s", command, hint)
				}
			}
		}
	}
}

func TestAnErrorAboutAMissingArgumentNamesAllThatAreNeeded(t *testing.T) {
	t.Parallel()
	program, release := describeProgram(t.Context(), clitest.WithoutNetworks(t))
	defer release()

	for command, want := range map[string]string{
		"send-message": "a node ID and a message text",
		"subscribe":    "nodes and a topic",
		"set":          "a key and a value",
		"add":          "a key and an amount",
		"add-element":  "a key and an element",
	} {
		assert.EqualError(t, program.Check([]string{command, "hello world"}), command+" needs "+want)
	}
}
