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
	Interval time.Duration // the mean length of a fault, and the mean gap between two faults of one kind
}

// NemesisKinds returns Maelstrom's names for the kinds of fault.
func NemesisKinds() []string { return []string{"partition", "kill", "pause"} }

// maxNemesisFaults limits the expected number of faults of one kind in a run.
const maxNemesisFaults = 500

// Draw returns the faults that the seed of the run determines. For each kind, faults and gaps alternate until the
// workload ends. A fault hits one node, a third of the nodes or half of them. The first fault of each kind begins
// in the first half of the workload, so that no run passes without a fault.
func (n Nemesis) Draw(c *Config) (plan fault.Plan, err error) {
	meanCycle := 2 * n.Interval // one fault and one gap
	if len(n.Kinds) > 0 && c.Duration/meanCycle > maxNemesisFaults {
		return nil, problem.Usagef("--nemesis-interval %v makes more than %s of a kind", n.Interval.Seconds(),
			text.Count(maxNemesisFaults, "fault")).WithHint("raise it, or lower --time-limit")
	}

	nodes := c.Graph.Len()
	for number, kind := range NemesisKinds() {
		if !slices.Contains(n.Kinds, kind) || (kind == "partition" && nodes == 1) {
			continue
		}

		random := rand.New(rand.NewPCG(c.Spec.Seed, uint64(nemesisStream+number)))
		// upTo draws a positive number of whole milliseconds, uniformly up to about the limit.
		upTo := func(limit time.Duration) time.Duration {
			drawn := time.Duration(random.Float64() * float64(limit))
			return drawn.Truncate(time.Millisecond) + time.Millisecond
		}

		from := upTo(min(n.Interval, c.Duration/2))
		for from < c.Duration {
			length := min(upTo(2*n.Interval), c.Duration-from)
			sizes := []int{1, nodes / 3, nodes / 2}
			size := max(1, sizes[random.IntN(len(sizes))])
			f, err := fault.Parse(nemesisText(kind, size, from, length), fault.Clock{End: c.Duration})
			if err != nil {
				return nil, err
			}
			plan = append(plan, f)

			gap := upTo(2 * n.Interval)
			from += length + gap
		}
	}
	return plan, nil
}

// nemesisText returns a fault of one of the NemesisKinds in the syntax of fault.Parse.
func nemesisText(kind string, nodes int, from, length time.Duration) string {
	hit := text.Amount(nodes, "node")
	switch kind {
	case "partition":
		return fmt.Sprintf("partition %s from %v to %v", hit, from, from+length)
	case "kill":
		return fmt.Sprintf("crash %s at %v for %v", hit, from, length)
	default:
		return fmt.Sprintf("pause %s at %v for %v", hit, from, length)
	}
}
