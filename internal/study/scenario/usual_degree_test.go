package scenario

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
		"--protocol bimodal -n 10,1000":    "full",
		"--protocol bimodal,dedup":         "",
		"--protocol dedup":                 "",
	} {
		assert.Equal(t, want, strings.Join(sweepOf(t, flags).Scenario.Topology, " "), flags)
	}
	assert.Contains(t, strings.Join(sweepOf(t, "--protocol gossipsub random 4").Notes.Strings(), ""), "about 20 peers")
	assert.Empty(t, sweepOf(t, "--protocol gossipsub full -n 5").Notes)
}

func TestAMulticastNeedsAllNodesAsPeers(t *testing.T) {
	for flags, isNoted := range map[string]bool{
		"full": false, "random 10": true, "--membership swim": true, "--membership sampling": true,
		"--membership swim --param swim_rings=0": false, "--membership phi -n 100": false,
	} {
		notes := strings.Join(sweepOf(t, "--protocol bimodal "+flags).Notes.Strings(), "")
		assert.Equal(t, isNoted, strings.Contains(notes, "only the origin's peers"), flags)
	}
}

func TestEachProtocolOfASweepTakesItsOwnParameters(t *testing.T) {
	d := sweepOf(t, "--protocol dedup,gossipsub,rumor --param D=4 --param k=2 --settle 5s")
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

	_, err := Parse("--protocol", "dedup,gossipsub", "--param", "k=2")
	assert.ErrorContains(t, err, `has no parameter "k"`)
}
