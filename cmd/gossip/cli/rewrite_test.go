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
		"--plot a.png":                  "--plot=a.png",
		"-P a.csv.gz random 3":          "-P=a.csv.gz random 3",
		"file in.json --plot out.json":  "file in.json --plot=out.json",
		"--plot out.json file in.json":  "--plot=out.json file in.json",
		"-N file --plot a.svg":          "-N file --plot=a.svg",
		"--plot":                        "",
		"--plot circular":               "",
		"random --plot 3":               "",
		"--plot --scenario=s.toml":      "",
		"file --plot in.json":           "",
		"file --seed 1 -P in.json -N x": "",
	} {
		args := strings.Fields("start-network " + typed)
		root := newRootCommand(clitest.NewCommand(), commandGroups(args))
		assert.Equal(t, cmp.Or(want, typed), strings.Join(joinPlotFile(root, args)[1:], " "))
	}
}
