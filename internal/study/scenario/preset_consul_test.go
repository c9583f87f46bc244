package scenario

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/plugin/membership/swim"
	"gossip/internal/plugin/membership/view"
)

func TestPresetsTakeTheNamesOfTheirSystems(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{ // of the last point
		"consul-wan":                                                         "swim_timeout=3s swim_confirmations=4 event_fanout=3",
		"memberlist-local":                                                   "swim_confirmations=1 event_interval=100ms event_retransmit=2",
		"consul-lan --param suspicion_mult=4,6":                              "swim_suspicion=6 swim_confirmations=4",
		"consul-lan --param ProbeInterval=2s":                                "swim_interval=2s event_piggyback=2s",
		"consul-lan --param interval=2s":                                     "swim_interval=2s event_interval=200ms",
		"consul-lan --param GossipNodes=5":                                   "swim_fanout=5 event_fanout=5",
		"consul-lan --param event_fanout=5":                                  "swim_fanout=3 event_fanout=5",
		"cassandra --param phi_convict_threshold=5,12 --param num_tokens=4":  "phi_threshold=12 phi_tokens=4",
		"chitchat --param gossip_interval=2s --param sampling_window_size=9": "phi_interval=2s phi_window=9",
		"consul-lan --param gossip_interval=100ms":                           "swim_gossip_interval=100ms event_interval=100ms",

		"loki": "swim_interval=5s swim_tcp=false swim_reconnect=0s event_piggyback=5s",
		"Mimir --param retransmit_factor=8 --param rejoin_interval=20s": "event_retransmit=8 swim_reconnect=20s",
		"loki --param pull_push_interval=10s --param stream_timeout=5s": "swim_sync=10s swim_tcp_timeout=5s",
	} {
		d, err := Parse(strings.Fields("--preset " + line)...)
		require.NoError(t, err, line)
		assert.Empty(t, d.Notes.Only(note.Param, note.Refused).Strings(), line)
		settings := settingsOf(d.Points[len(d.Points)-1])
		for setting := range strings.FieldsSeq(want) {
			name, value, _ := strings.Cut(setting, "=")
			assert.Equal(t, value, settings[name], "%s: %s", line, name)
		}
	}
	for line, hint := range map[string]string{
		"--param ProbeInterval=2s":                         "is swim_interval here; it needs --membership swim",
		"--param gossip_interval=1s":                       "--membership swim, or a preset with that membership\ngossip_interval is phi_",
		"--membership swim --param phi_threshold=3":        "phi_threshold needs --membership phi",
		"--preset cassandra --param fd_max_interval_ms=9":  "use phi_max_gap",
		"--preset consul-lan --param DisableTcpPings=true": "use swim_tcp=false",
		"--preset loki --param max_concurrent_writes=5":    "leaves out the TCP transport",
		"--preset consul-lan --param probe_timeout=x":      "probe_timeout of membership swim is",
	} {
		_, err := Parse(strings.Fields(line)...)
		assert.Contains(t, problem.HintOf(err), hint, line)
	}
}

func TestPresetsHaveTheTCPTimeoutsOfMemberlist(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]struct{ lists, probes time.Duration }{
		"consul-lan":                       {10 * time.Second, 10 * time.Second},
		"consul-wan":                       {30 * time.Second, 40 * time.Second},
		"memberlist-local":                 {time.Second, 8 * time.Second},
		"consul-lan --param TCPTimeout=2s": {2 * time.Second, 8 * time.Second},
	} {
		d, err := Parse(strings.Fields("--preset " + line)...)
		require.NoError(t, err, line)
		protocol := d.Points[0].Setup.Protocol
		assert.Equal(t, want.lists, protocol.TCPTimeout(swim.Digest), line)
		assert.Equal(t, want.probes, protocol.TCPTimeout(view.Ping), line)
	}
}

func TestASweepHasOneNoteForAnAdaptedParameter(t *testing.T) {
	t.Parallel()
	d, err := Parse("--preset", "consul-wan", "--param", "interval=1s,2s,5s")
	require.NoError(t, err)
	assert.Equal(t, []string{"at 2 of 3 points, swim_timeout is 500ms or 1s instead of 3s, because indirect " +
		"probes need a part of interval"}, d.Notes.Only(note.Param, note.Refused).Strings())
}
