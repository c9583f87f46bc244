package study

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/plugin/catalog"
	"gossip/internal/test/testenv"
)

// driverOutcome is the part of a run's result that does not depend on the speed of the machine.
type driverOutcome struct {
	Live    int
	Metrics struct {
		Accepted, Coverage float64
		Changed            float64 `json:"changed_delivered"`
	}
}

func driverOutcomes(t *testing.T, command ...string) []driverOutcome {
	code, stdout, stderr := clitest.Execute(t, append(command, "--seed", "1", "--every-run", "-o", "json")...)
	require.Equal(t, exit.Done, code, stderr)
	var r struct {
		Points []struct{ Results []driverOutcome }
	}
	require.NoError(t, json.Unmarshal([]byte(stdout), &r))
	return r.Points[0].Results
}

// TestLongEveryProtocolAndFaultInBothDrivers puts each fault next to the origin, on a line. The timers of the
// protocols are much shorter than the faults, so that no outcome depends on a race.
func TestLongEveryProtocolAndFaultInBothDrivers(t *testing.T) {
	testenv.Long(t)
	params := map[string]string{
		"rumor":     "interval=10ms fanout=3 k=50",
		"gossipsub": "heartbeat_interval=100ms",
		"inv":       "outbound_interval=20ms inbound_interval=20ms inbound_delay=0",
		"serf":      "event_interval=20ms event_sync=200ms",
		"bimodal":   "interval=50ms fanout=3 window=10s",
	}
	temporary := []string{
		"partition 1 for 2s", "cut 1 -> 2 for 2s", "crash 2 for 2s", "pause 2 for 2s", "drop 2 for 2s",
		"slow 2 by 20", "corrupt 2", "reset 2 at 2s", "churn 1 node every 2s to 2s",
	}
	for _, info := range catalog.Protocols() {
		if info.Aggregates() { // run refuses faults with these, and so lie
			continue
		}
		for _, fault := range append(temporary, "partition 1", "crash 2") {
			t.Run(info.Name+"/"+fault, func(t *testing.T) {
				t.Parallel() // it is mostly waiting
				scenario := fmt.Sprintf("protocol = %q\nfault = %q\nlatency = '5ms'\n", info.Name, fault)
				if strings.HasPrefix(fault, "churn") { // it draws its node
					scenario += "topology = 'star'\n"
				} else {
					scenario += "topology = 'line'\n"
				}
				if info.Learns() || fault == "partition 1" || fault == "crash 2" { // nodes may try for ever
					scenario += "until = '3s'\n"
				}
				compareDrivers(t, scenario, params[info.Name])
			})
		}
	}
	for membership, protocol := range map[string]string{
		"hyparview": "dedup", "swim": "plumtree", "sampling": "hybrid", "phi": "hybrid",
	} {
		for _, fault := range []string{"partition 1 for 1s", "cut 1 -> rest for 1s", "crash 2 for 1s"} {
			t.Run(membership+"/"+fault, func(t *testing.T) {
				t.Parallel()
				scenario := fmt.Sprintf("membership = %q\nprotocol = %q\nfault = %q", membership, protocol, fault)
				compareDrivers(t, scenario, "")
			})
		}
	}
	t.Run("inv with timers that outlast the partition", func(t *testing.T) {
		t.Parallel()
		compareDrivers(t, "topology = 'full'\nprotocol = 'inv'\nfault = 'partition 1 for 2s'", "")
	})
}

func compareDrivers(t *testing.T, scenario, params string) {
	file := filepath.Join(t.TempDir(), "scenario.toml")
	require.NoError(t, os.WriteFile(file, []byte(scenario), 0o600))
	args := []string{file, "-n", "4"}
	for param := range strings.FieldsSeq(params) {
		args = append(args, "--param", param)
	}
	simulated := driverOutcomes(t, append([]string{"simulate", "--runs", "10", "--scenario"}, args...)...)
	for _, other := range simulated {
		require.Equal(t, simulated[0], other, "the outcome depends on the seed")
	}
	t.Logf("simulated: %+v", simulated[0])
	assert.Equal(t, simulated[:1], driverOutcomes(t, append([]string{"run"}, args...)...))
}
