package cli

import (
	"cmp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/cmd/gossip/internal/clitest"
)

func TestPlotTakesAFileWithoutAnEqualsSign(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{ // "" if nothing changes
		"--plot a.png":                     "--plot=a.png",
		"-P a.csv.gz random 3":             "-P=a.csv.gz random 3",
		"file in.json --plot out.json":     "file in.json --plot=out.json",
		"--plot out.json file in.json":     "--plot=out.json file in.json",
		"-N file --plot a.svg":             "-N file --plot=a.svg",
		"-qP a.png":                        "-qP=a.png",
		"file --plot a.png -- in.json":     "file --plot=a.png -- in.json",
		"file --plot a.png --json in.json": "file --plot=a.png -o json in.json",
		"--topology file --plot in.json":   "file --plot in.json",
		"--plot":                           "",
		"--plot circular":                  "",
		"random --plot 3":                  "",
		"--plot --scenario=s.toml":         "",
		"file --plot in.json":              "",
		"file --seed 1 -P in.json -N x":    "",
	} {
		args := strings.Fields("start-network " + typed)
		root := newRootCommand(clitest.NewCommand(), commandGroups(args))
		assert.Equal(t, cmp.Or(want, typed), strings.Join(rewriteForParser(root, args)[1:], " "))
	}
}

func TestWordsForTheFlagParser(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{ // "" if nothing changes
		"set k -3":                         "set -- k -3",
		"set k -.5 --node 2":               "set --node 2 -- k -.5",
		"--node 2 set k -3.5 -N lab":       "set --node 2 -N lab -- k -3.5",
		"set -3 -- -x":                     "set -- -3 -x",
		"set k -3 --node":                  "set --node",
		"send 1 --json -3 --wait":          "send -o json --wait -- 1 -3",
		"fault cut 1 -> 2 --for 1s":        "fault --for 1s -- cut 1 -> 2",
		"--plot a.png start":               "start --plot=a.png",
		"judge --search 5 -- p --search 6": "judge --search=5 -- p --search 6",
		"judge test --search 5":            "judge test --search=5",
		"__complete start --nodes 5 -":     "__complete start --num-nodes 5 -",
		"set k -- -3":                      "",
		"send 1 -":                         "",
		"logs -n -3":                       "",
		"-N lab get k":                     "",
		"judge --search ring -- p -3":      "",
		"judge random -3 -- p":             "",
		"judge test --bin p -3":            "",
		"help set -3":                      "",
		"__complete set k -3":              "",
	} {
		args := strings.Fields(typed)
		root := newRootCommand(clitest.NewCommand(), commandGroups(args))
		words := separateArguments(root, rewriteForParser(root, args))
		assert.Equal(t, cmp.Or(want, typed), strings.Join(words, " "))
	}
}

func TestSuggestionsGetANegativeNumberAsItWasTyped(t *testing.T) {
	t.Parallel()
	_, _, stderr := execute(t, "set", "k", "-3", "--nod", "2")
	assert.Contains(t, stderr, "gossip set k -3 --node 2\n")
}
