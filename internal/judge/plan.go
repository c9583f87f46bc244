package judge

import (
	"math"
	"math/rand/v2"
	"time"
)

// The streams of random numbers that are derived from the seed of a run.
const (
	operationStream = iota + 1
	networkStream
	nemesisStream // the first of several streams, one for each of the NemesisKinds
)

// plannedOperation is a request that the seed has chosen.
type plannedOperation struct {
	at       time.Duration
	node     int // the preferred node; if its clients are busy, the request goes to another node
	call     *call
	argument int
}

// plan draws all operations of the workload. The gaps between them are uniform from 0 to twice their mean, as in
// Maelstrom, but scaled so that every seed gives exactly the rate. The first operation is a write.
func (c *Config) plan(w *workload) []plannedOperation {
	random := rand.New(rand.NewPCG(c.Spec.Seed, operationStream))
	ops := make([]plannedOperation, int(math.Round(c.Rate*c.Duration.Seconds())))
	nodesWithClients := min(c.Graph.Len(), c.clientCount())

	// Draw the start times in arbitrary units first. The second loop scales them, so that end becomes c.Duration.
	starts := make([]float64, len(ops))
	end := 0.0
	writes := 0
	for i := range ops {
		op := &ops[i]
		op.node = 1 + random.IntN(nodesWithClients)
		starts[i] = end
		gap := 1 - random.Float64() // above 0, so that the division by end is safe
		end += gap

		mayRead := i > 0 && w.read != nil
		op.call, op.argument = w.drawCall(random, mayRead, writes)
		if op.call == w.write {
			writes++
		}
	}

	for i := range ops {
		ops[i].at = time.Duration(starts[i] / end * float64(c.Duration))
	}
	return ops
}

// drawCall draws a read or a write, and its argument. The argument of a write comes from w.drawArgument, or is
// earlierWrites if the workload lacks that function. If drawArgument fails, drawCall starts over, and may then draw a
// read.
func (w *workload) drawCall(random *rand.Rand, mayRead bool, earlierWrites int) (_ *call, argument int) {
	for {
		if mayRead && random.IntN(2) == 0 {
			return w.read, 0
		}
		if w.drawArgument == nil {
			return w.write, earlierWrites
		}
		if drawn, ok := w.drawArgument(random); ok {
			return w.write, drawn
		}
	}
}
