package sim

import (
	"testing"
	"time"
)

func TestOnlyRejoiningHealsALongSplitOfLoki(t *testing.T) {
	const likeDskit = "swim_rules=dskit swim_verify=false swim_rings=0 swim_interval=5s swim_timeout=2s swim_tcp=false "
	for _, c := range []struct {
		rejoinInterval, fault string
		stillDead             float64
	}{
		{"0", "partition 1..15 for 20m", 30},
		{"1m", "partition 1..15 for 20m", 0},
		{"1m", "partition 1 for 20m", 0}, // with Serf's rule, only about one node per minute would contact node 1
	} {
		protocol := over(t, "swim", "serf", likeDskit+"swim_reconnect="+c.rejoinInterval)
		cfg := withFaults(t, protocol, "full", 30, 1, c.fault)
		cfg.Until = 20*time.Minute + 10*time.Second
		requireFigures(t, figures{"still_dead": c.stillDead}, run(t, cfg))
	}
}
