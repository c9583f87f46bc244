package experiment

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAProtocolForManyPeersChoosesTheDefaultTopology(t *testing.T) {
	for flags, want := range map[string]string{
		"--protocol dedup,gossipsub -n 99": "random 20",
		"--protocol gossipsub -n 21,101":   "random 20",
		"--protocol gossipsub -n 20,30":    "full",
		"--protocol gossipsub line":        "line",
		"--protocol dedup":                 "",
	} {
		assert.Equal(t, want, strings.Join(designOf(t, flags).scenario.Topology, " "), flags)
	}
	assert.Contains(t, strings.Join(designOf(t, "--protocol gossipsub random 4").Notes, ""), "about 20 peers")
	assert.Empty(t, designOf(t, "--protocol gossipsub full -n 5").Notes)
}

func TestEachProtocolOfASweepTakesItsOwnParameters(t *testing.T) {
	d := designOf(t, "--protocol dedup,gossipsub,rumor --param D=4 --param k=2 --settle 5s")
	require.Len(t, d.Points, 3)
	var got []string
	for _, p := range d.Points {
		for _, s := range p.Setup.Protocol.Settings() {
			if s.Name == "d" || s.Name == "k" {
				got = append(got, s.Name+"="+s.Value)
			}
		}
	}
	assert.Equal(t, []string{"d=4", "k=2"}, got)

	_, err := ParseDesign("--protocol", "dedup,gossipsub", "--param", "k=2")
	assert.ErrorContains(t, err, `has no parameter "k"`)
}
