package judge

import (
	"math"
	"math/rand/v2"
	"time"
)

// The streams of random numbers that one seed gives.
const (
	operationStream = iota + 1
	networkStream
	nemesisStream // and the next ones, one for each kind
)

// plannedOperation is a request that the seed has chosen.
type plannedOperation struct {
	at       time.Duration
	node     int // if its clients are busy, another one makes the request
	call     *call
	argument int
}

// plan draws all operations of the workload. The gaps between them are uniform from 0 to twice their mean, as in
// Maelstrom, but scaled so that every seed gives exactly the rate. The first operation is a write.
func (c *Config) plan(w *workload) []plannedOperation {
	random := rand.New(rand.NewPCG(c.Spec.Seed, operationStream))
	ops := make([]plannedOperation, int(math.Round(c.Rate*c.Duration.Seconds())))
	starts, end, writes := make([]float64, len(ops)), 0.0, 0
	nodes := min(c.Graph.Len(), c.clients()) // that have a client
	for i := range ops {
		op := &ops[i]
		starts[i], op.node = end, 1+random.IntN(nodes)
		end += 1 - random.Float64()
		for isDrawn := false; !isDrawn; {
			op.call, op.argument, isDrawn = w.write, writes, true
			if i > 0 && w.read != nil && random.IntN(2) == 0 {
				op.call, op.argument = w.read, 0
			} else if w.drawArgument != nil {
				op.argument, isDrawn = w.drawArgument(random)
			}
		}
		if op.call == w.write {
			writes++
		}
	}
	for i := range ops {
		ops[i].at = time.Duration(starts[i] / end * float64(c.Duration))
	}
	return ops
}
