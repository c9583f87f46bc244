package scenario

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheNoteOnTheOrderOfPackets(t *testing.T) {
	const busy = "--latency exp:100ms --messages 1000 --rate 50"
	for flags, want := range map[string]bool{
		busy: true,
		"--latency 100ms,exp:100ms --messages 100 --rate 10": true,
		"--messages 100": true,

		busy + " --datagrams":                                   false,
		busy + " --latency-per link":                            false,
		busy + " --protocol rumor":                              false,
		"--latency exp:100ms":                                   false,
		"--latency exp:100ms --messages 100 --rate 2":           false,
		"--latency 100ms --messages 100":                        false,
		"--latency world --latency-jitter exp:2ms --messages 9": false,
		"--messages 20 --latency 5ms..20ms":                     false,
		"--messages 20":                                         false,
		"--messages 100 --rate 50":                              false,
	} {
		w, err := Parse(strings.Fields(flags)...)
		require.NoError(t, err)
		assert.Equal(t, want, strings.Contains(strings.Join(w.Notes.Strings(), " "), "--datagrams"), flags)
	}
}
