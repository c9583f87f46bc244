package sim_test

import (
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/test/testenv"
)

var plans = flag.Int("plans", 40, "how many random fault plans each membership has to heal from")

// quickPlans is how many of them make test runs.
const quickPlans = 1

func TestLongOverlaysHeal(t *testing.T) {
	testenv.Long(t)
	TestOverlaysHeal(t)
}

// TestOverlaysHeal: if the live nodes can reach each other, the overlay becomes connected and every message
// reaches all of them. The static membership replaces no peer, so its faults all end.
func TestOverlaysHeal(t *testing.T) {
	for _, m := range testenv.Sample(3, catalog.Memberships()) {
		t.Run(m.Name, func(t *testing.T) {
			t.Parallel()
			w := sim.NewWorker()
			for _, seed := range testenv.Cases(t, quickPlans, *plans) {
				args := drawPlan(m, uint64(seed))
				if failure := checkHealing(t, w, uint64(seed), args); failure != "" {
					t.Errorf("seed %d: %s; to replay it:\n%s", seed, failure, commandLine(args))
				}
			}
		})
	}
}

// checkHealing runs gossip simulate with the given arguments, and returns what has not healed, or "".
func checkHealing(t *testing.T, w *sim.Worker, seed uint64, args []string) (failure string) {
	design, err := experiment.ParseDesign(args...)
	require.NoError(t, err, commandLine(args))
	cfg, err := design.Points[0].Setup.Config(seed)
	require.NoError(t, err, commandLine(args))
	r, err := w.Run(t.Context(), cfg)
	require.NoError(t, err, commandLine(args))
	holders := w.Holders()
	parts, measured := r.Value("components")
	if measured && parts != 1 && !cfg.Protocol.StandingLinks() && w.HasCuts() {
		parts = componentsOverTime(t, w, cfg)
	}
	if measured && parts != 1 {
		return fmt.Sprintf("the overlay has %v components", parts)
	}
	for i, count := range holders {
		isLost := count == 0 && i < len(holders)-1 // its origin was down, or all its holders crashed
		if count != r.Live && !isLost {
			return fmt.Sprintf("message %d of %d reached %d of %d live nodes",
				i+1, len(holders), count, r.Live)
		}
	}
	return ""
}

// componentsOverTime repeats a run, and counts the components of all views of its last minute. A view that
// is a new random sample in each cycle cannot always include the few members that cuts leave to a node.
func componentsOverTime(t *testing.T, w *sim.Worker, cfg runspec.Config) float64 {
	views := make(map[int][]int)
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		if id := int(r.Node); r.Kind == trace.ViewChanged && r.At >= cfg.Until-spreadingTime {
			peers := append(views[id], gossip.PeerIDs(r.Peers)...)
			slices.Sort(peers)
			views[id] = slices.Compact(peers)
		}
	})
	r, err := w.Run(t.Context(), cfg)
	require.NoError(t, err)
	ofViews := sim.MeasurePeers(t, views, cfg.Faults)
	parts, _ := ofViews.Value("components")
	return parts + float64(r.Live-len(views)) // a node whose view never changes exchanges it with nobody
}

func commandLine(args []string) string {
	line := "gossip simulate"
	for _, arg := range args {
		if strings.Contains(arg, " ") {
			arg = "'" + arg + "'"
		}
		line += " " + arg
	}
	return line + " --metrics components,coverage"
}
