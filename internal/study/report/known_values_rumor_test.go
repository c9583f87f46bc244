package report

import (
	"testing"

	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
)

// The values for push with a coin are the roots of s = e^(-(k+1)(1-s)) (Demers et al. 1987, section 1.4). The others
// are from an independent simulation in which a contact takes no time.
func TestResidueOfRumorsInContinuousTime(t *testing.T) {
	const pushPull = "--latency 1us --param mode=pushpull "
	for flags, c := range testenv.SampleByName(4, map[string]struct{ want, margin float64 }{
		"--param stop=coin --param k=1":                                   {0.203, 0.02},
		"--param stop=coin --param k=2":                                   {0.060, 0.01},
		"--param k=2":                                                     {0.047, 0.008},
		"--latency 1us --param mode=pull --param k=1":                     {0.022, 0.006},
		pushPull + "--param stop=coin --param k=1":                        {0.167, 0.02},
		pushPull + "--param k=1":                                          {0.014, 0.005},
		pushPull + "--param feedback=false --param stop=coin --param k=2": {0.190, 0.03},
	}) {
		r := reportOf(t, designOf(t, "full -n 1000 --protocol rumor --runs 10 "+flags))
		assert.InDelta(t, c.want, meansOf(r, "residue")[0], c.margin, flags)
	}
}
