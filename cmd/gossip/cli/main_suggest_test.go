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
	"gossip/internal/test/testenv"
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
