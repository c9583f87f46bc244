package scenario

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

// A cycle of rumor and hybrid takes 50 ms, in which an upload of 1MB sends 50 KB.
func TestNodesBackOffOnlyWhereCopiesCanWaitLongerThanACycle(t *testing.T) {
	for flags, want := range map[string]string{
		"":                      "0",
		"--synchronous":         "0",
		"--size 1MB --loss 50%": "0",
		"--param backoff=2":     "2",

		"--upload 1MB":                                    "0",
		"--upload 1KB":                                    "4",
		"--upload 1MB --size 40KB":                        "0",
		"--upload 1MB --size 60KB":                        "4",
		"--upload 1MB --size 60KB --param backoff=0":      "0",
		"--upload 1MB --size 60KB --param interval=100ms": "0",
		"--upload 1MB --size 40KB --param fanout=2":       "4",
		"--upload 1MB --size 4KB --param fanout=100":      "0",
		"--upload 2=1MB --size 60KB":                      "4",
		"--upload 1MB --urgent 50% --urgent-size 60KB":    "4",

		"--upload 1MB --size 1KB --messages 100":            "4",
		"--upload 1MB --size 1KB --messages 100 --rate 1":   "0",
		"--upload 1MB --size 1KB --messages 100 --rate 100": "4",

		"full --upload 1MB --size 10KB --param mode=pull": "0",
		"star --upload 1MB --size 10KB --param mode=pull": "4",
		"star --upload 1MB --size 10KB":                   "0",

		"--bandwidth 1MB --size 40KB --param fanout=2": "0",
		"--bandwidth 1MB --size 60KB":                  "4",
		"--processing-delay 0":                         "0",
		"--processing-delay 10ms":                      "0",
		"--processing-delay 10ms..100ms":               "4",
	} {
		for _, p := range sweepOf(t, "-n 10 --protocol rumor,hybrid "+flags).Points {
			assert.Equal(t, want, p.Setup.Protocol.Setting("backoff"), flags)
		}
	}
}

func TestTheBackOffIsListedOnlyIfItIsGivenOrOn(t *testing.T) {
	isBackOff := func(s Setting) bool { return s.Name == "backoff" }
	for flags, isListed := range map[string]bool{
		"": false, "--upload 1GB": false, "--upload 1KB": true, "--param backoff=0": true,
	} {
		for _, p := range sweepOf(t, "-n 10 --protocol rumor,hybrid "+flags).Points {
			assert.Equal(t, isListed, slices.ContainsFunc(p.Settings, isBackOff), flags)
		}
	}
}
