package judge

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/fault"
)

// Nemesis describes random faults in Maelstrom's terms.
type Nemesis struct {
	Kinds    []string      // see NemesisKinds
	Interval time.Duration // the mean length of a fault, and of the time between two of one kind
}

// NemesisKinds returns Maelstrom's names for the kinds of fault.
func NemesisKinds() []string { return []string{"partition", "kill", "pause"} }

// maxNemesisFaults limits the faults of one kind that a run has on average.
const maxNemesisFaults = 500

// Draw returns the faults that the seed of a run gives. Each kind begins and ends in turn until the workload ends, and
// hits one node, a third of the nodes or half of them. Its first fault begins in the first half of the workload, so
// that no run passes without one.
func (n Nemesis) Draw(c *Config) (plan fault.Plan, err error) {
	if len(n.Kinds) > 0 && c.Duration/(2*n.Interval) > maxNemesisFaults {
		return nil, problem.Usagef("--nemesis-interval %v makes more than %s of a kind", n.Interval.Seconds(),
			text.Count(maxNemesisFaults, "fault")).WithHint("raise it, or lower --time-limit")
	}
	nodes := c.Graph.Len()
	for number, kind := range NemesisKinds() {
		if !slices.Contains(n.Kinds, kind) || kind == "partition" && nodes == 1 {
			continue
		}
		random := rand.New(rand.NewPCG(c.Spec.Seed, uint64(nemesisStream+number)))
		upTo := func(limit time.Duration) time.Duration {
			return time.Duration(random.Float64()*float64(limit)).Truncate(time.Millisecond) + time.Millisecond
		}
		for from := upTo(min(n.Interval, c.Duration/2)); from < c.Duration; from += upTo(2 * n.Interval) {
			length := min(upTo(2*n.Interval), c.Duration-from)
			hit := text.Amount(max(1, []int{1, nodes / 3, nodes / 2}[random.IntN(3)]), "node")
			words := map[string]string{
				"partition": fmt.Sprintf("partition %s from %v to %v", hit, from, from+length),
				"kill":      fmt.Sprintf("crash %s at %v for %v", hit, from, length),
				"pause":     fmt.Sprintf("pause %s at %v for %v", hit, from, length),
			}[kind]
			f, err := fault.Parse(words, fault.Clock{End: c.Duration})
			if err != nil {
				return nil, err
			}
			plan, from = append(plan, f), from+length
		}
	}
	return plan, nil
}
