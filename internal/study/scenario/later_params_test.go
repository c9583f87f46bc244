package scenario

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestALaterParameterTakesOnlyAFreeShortName(t *testing.T) {
	for memberships, want := range map[string]string{
		"phi":           "300ms",
		"phi,hyparview": "300ms",
		"phi,swim":      "0",
		"phi,sampling":  "0",
	} {
		sweep := sweepOf(t, "-n 10 --param timeout=300ms --membership "+memberships)
		assert.Equal(t, want, sweep.Points[0].Setup.Protocol.Setting("phi_timeout"), memberships)
	}
}

func TestALaterParameterIsListedOnlyIfItIsGiven(t *testing.T) {
	isTimeout := func(s Setting) bool { return s.Name == "phi_timeout" }
	for flags, isListed := range map[string]bool{"": false, "--param timeout=0,5s": true} {
		for _, p := range sweepOf(t, "-n 10 --membership phi "+flags).Points {
			assert.Equal(t, isListed, slices.ContainsFunc(p.Settings, isTimeout), flags)
		}
	}
}
