package scenario

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSettingsInWords(t *testing.T) {
	for flags, want := range map[string]string{
		"-n 1e4,20":                                           "10,000 nodes; 20 nodes",
		"--size 128KB,1MiB,1000000,100":                       "128 KB; 1 MiB; 1 MB; 100 B",
		"--upload 50Mbit,2MB/s,1Gbps":                         "upload 50 Mbit/s; upload 2 MB/s; upload 1 Gbps",
		"--upload 20%=1Gbit,rest=50Mbit;1MB":                  "upload 20% at 1 Gbit/s, rest at 50 Mbit/s; upload 1 MB/s",
		"--latency 0.5ms..2ms,exp:1s":                         "latency 0.5 ms–2 ms; latency exp:1 s",
		"--loss 0.02,5%":                                      "packet loss 2%; packet loss 5%",
		"--protocol gossipsub --param d=3,6":                  "d = 3; d = 6",
		"--protocol gossipsub --param prune_backoff=1m,1m30s": "prune backoff = 1 min; prune backoff = 1m30s",
	} {
		w, err := Parse(strings.Fields(flags)...)
		require.NoError(t, err, flags)
		var got []string
		for _, v := range w.Swept[0].Values {
			got = append(got, w.Scenario.SettingText(w.Swept[0].Name, v))
		}
		assert.Equal(t, want, strings.Join(got, "; "))
	}
}
