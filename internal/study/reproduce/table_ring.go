package reproduce

import (
	"context"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/core/ring"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

const (
	ringNodes                  = 100           // the size of the ring without lastNode
	lastNode     gossip.NodeID = ringNodes + 1 // the node that joins or is removed
	ringChangeAt               = 5 * time.Second
)

// ringTable measures Dynamo's ring on the tokens that simulated nodes gossip.
func ringTable(quick bool) Table {
	const args = "full --membership phi --latency 1ms --settle 0s "
	var loads []point
	for _, tokens := range pick(quick, []int{16}, []int{1, 4, 16, 64, 256}) {
		loads = append(loads, loadPoint(tokens))
	}

	return Table{
		Name:  "ring",
		Title: "Dynamo's ring: moved keys, loads and disagreement",
		Source: "the formulas and their tolerances are our own derivation" + secondTargets +
			"; rules from DeCandia et al., SOSP 2007, sections 4.2 and 4.3",
		Setting: "n = 100 nodes with T tokens each, 16 unless stated, and preference lists of 3. Two things " +
			"are not in the commands below: each run draws its own phi_token_seed, and in the second series one " +
			"random node evicts node 101 after 5 s. Fractions of keys are exact sums over the rings that the " +
			"simulated nodes hold; only hash mod n is computed without nodes, for 1,000 keys. A load is the " +
			"fraction of keys that a node owns, divided by the mean",
		series: []series{{
			args:    fmt.Sprintf("%s-n %d --fault 'join %[2]d at %v' --until 17s", args, lastNode, ringChangeAt),
			runs:    pick(quick, 10, 400),
			measure: changeRun,
			points:  []point{joinPoint()},
		}, {
			args:    fmt.Sprintf("%s-n %d --fault 'crash %[2]d' --until 17s", args, lastNode),
			runs:    pick(quick, 10, 100),
			measure: removalRun,
			points:  []point{{name: "it is removed", figures: disputes("")}},
		}, {
			args:    fmt.Sprintf("%s-n %d --param tokens=* --until 10s", args, ringNodes),
			runs:    pick(quick, 10, 100),
			measure: loadsRun,
			points:  loads,
		}},
	}
}

// disputes returns the figures for the time in which nodes disagree about the ring. If that time is known to be
// shorter than its target, explanation says why; otherwise it is empty.
func disputes(explanation string) []figure {
	duration := target("disagreement (s)", ReimplementedTarget, "4.3").withinPercent(10)
	duration.explanation = explanation
	duration.note = explanation
	figures := []figure{
		formulaTarget("disputed / moved", 1, "the 100 other nodes disagree on the owners of just the keys that move"),
		duration,
	}

	// With an explanation, duration passes even if the time is too long. So another figure checks the upper limit.
	if explanation != "" {
		limit := target("its upper limit (s)", ReimplementedTarget, "0 to 4.3").from(duration.Quantity)
		figures = append(figures, limit)
	}
	return figures
}

func joinPoint() point {
	const n = float64(ringNodes)
	figures := []figure{
		formulaTarget("keys moved", 1/(n+1), "1/(n+1)").withinPercent(5),
		formulaTarget("to the new node", 1, "no other node gains a token"),
		formulaTarget("lists changed", ring.DefaultReplicas/(n+1), "3/(n+1)").withinPercent(5),
		formulaTarget("moved by mod n", n/(n+1), "n/(n+1)").withinPercent(0.2),
	}

	const whyFaster = "the target is for a change at one running node, such as the removal; a join is faster, " +
		"because the new node contacts a seed node without waiting for its cycle"
	figures = append(figures, disputes(whyFaster)...)
	return point{name: "node 101 joins", figures: figures}
}

func loadPoint(tokens int) point {
	variation := math.Sqrt((ringNodes - 1) / float64(ringNodes*tokens+1))
	figures := []figure{
		formulaTarget("load variation", variation, "√((n-1)/(nT+1)), the standard deviation of the loads").
			withinPercent(5),
	}
	if tokens == 16 {
		figures = append(figures, target("largest load", ReimplementedTarget, "1.74").within(0.05))
	}
	return point{value: strconv.Itoa(tokens), name: fmt.Sprint("T = ", tokens), figures: figures}
}

// drawTokenSeed derives the seed of the tokens from the seed of the run, so that each run has a different ring.
func drawTokenSeed(cfg *runspec.Config) (err error) {
	params := param.ByName(cfg.Protocol.Settings())
	params["phi_token_seed"] = fmt.Sprint(gossip.Scramble(cfg.Seed) % math.MaxInt32)
	cfg.Protocol, err = catalog.NewProtocolOver("phi", cfg.Protocol.Info().Name, params)
	return err
}

// loadsRun makes a run, and adds the standard deviation and the maximum of the loads in the ring of node 1.
func loadsRun(ctx context.Context, w *sim.Worker, cfg runspec.Config) (run experiment.Run, err error) {
	if err := drawTokenSeed(&cfg); err != nil {
		return run, err
	}
	if run.Result, err = w.Run(ctx, cfg); err != nil {
		return run, err
	}

	const replicas = 1 // only the owner of each key matters
	shares := ring.New(ring.MembersOf(w.Node(1))).Shares(replicas)
	var squares, largest float64
	for id := gossip.NodeID(1); id <= ringNodes; id++ {
		load := shares[id].Owned * ringNodes
		squares += (load - 1) * (load - 1) // the mean load is 1
		largest = max(largest, load)
	}
	run.Measured = map[string]float64{"load variation": math.Sqrt(squares / ringNodes), "largest load": largest}
	return run, nil
}

// ringChange is a trace.Observer that tracks how the ring of each node changes when lastNode joins or is removed.
type ringChange struct {
	worker *sim.Worker
	isJoin bool

	before  ring.Ring                       // the ring of node 1 before the change
	rings   map[uint64]ring.Ring            // the rings that nodes had before and after the change, by digest
	learned map[gossip.NodeID]time.Duration // how long after the change each node learned of it
}

func (c *ringChange) Observe(r trace.Record) {
	// Record the initial rings once, halfway to the change.
	if len(c.rings) == 0 && r.At >= ringChangeAt/2 {
		c.before = c.noteRing(1)
		for id := gossip.NodeID(1); id <= ringNodes; id++ {
			c.noteRing(id)
		}
	}

	// A node that learns of the change causes a trace record in the same step. After a join, it sends an echo request
	// (Sent). After a removal, it notes that the member has left (MemberChanged).
	mayHaveLearned := r.Kind == trace.Sent || r.Kind == trace.MemberChanged
	if r.At < ringChangeAt || !mayHaveLearned {
		return
	}
	if r.Node == lastNode { // only the other nodes have to learn of the change; a joining node knows only its seeds
		return
	}
	if _, alreadyLearned := c.learned[r.Node]; alreadyLearned {
		return
	}

	// A node knows of a join once it has the tokens of lastNode, and of a removal once it has dropped them.
	hasTokens := len(c.worker.Node(r.Node).Tokens(lastNode)) > 0
	if hasTokens == c.isJoin {
		c.learned[r.Node] = r.At - ringChangeAt
		c.noteRing(r.Node)
	}
}

// noteRing adds the current ring of a node to c.rings, and returns that ring.
func (c *ringChange) noteRing(id gossip.NodeID) ring.Ring {
	members := ring.MembersOf(c.worker.Node(id))
	digest := ring.Digest(members)
	if _, isKnown := c.rings[digest]; !isKnown {
		c.rings[digest] = ring.New(members)
	}
	return c.rings[digest]
}

// removalRun is changeRun for a removal.
func removalRun(ctx context.Context, w *sim.Worker, cfg runspec.Config) (experiment.Run, error) {
	evictor := 1 + int(cfg.Seed%ringNodes) // the ID of a random node
	cfg.Evictions = []runspec.Eviction{{At: ringChangeAt, Node: evictor, Member: int(lastNode)}}
	return changeRun(ctx, w, cfg)
}

// changeRun makes a run in which lastNode joins or is removed. It adds how many keys move, and for how long the
// nodes disagree.
func changeRun(ctx context.Context, w *sim.Worker, cfg runspec.Config) (run experiment.Run, err error) {
	if err := drawTokenSeed(&cfg); err != nil {
		return run, err
	}

	c := &ringChange{
		worker:  w,
		isJoin:  cfg.Faults.Newcomers() != nil,
		rings:   map[uint64]ring.Ring{},
		learned: map[gossip.NodeID]time.Duration{},
	}
	cfg.Observer = c
	if run.Result, err = w.Run(ctx, cfg); err != nil {
		return run, err
	}

	if len(c.learned) < ringNodes {
		return run, fmt.Errorf("only %d of %d nodes have learned of the change", len(c.learned), ringNodes)
	}

	after := c.noteRing(1)
	moved := ring.Compare(ring.DefaultReplicas, c.before, after)
	allRings := slices.Collect(maps.Values(c.rings))
	disputed := ring.Compare(1, allRings...) // with one replica, because only the owners matter
	delays := slices.Collect(maps.Values(c.learned))
	run.Measured = map[string]float64{
		"keys moved":       moved.Owners,
		"lists changed":    moved.Lists,
		"to the new node":  ring.Gains(c.before, after)[lastNode] / moved.Owners,
		"moved by mod n":   movedByModulo(cfg.Seed),
		"disputed / moved": disputed.Owners / moved.Owners,
		"disagreement (s)": slices.Max(delays).Seconds(),
	}
	return run, nil
}

// movedByModulo returns the fraction of a sample of keys that a join would move to another node, if the node of a key
// were its hash modulo the number of nodes.
func movedByModulo(seed uint64) float64 {
	const keys = 1000

	prefix := fmt.Sprint(seed, "-")
	moved := 0
	for i := range keys {
		hash := ring.Position(prefix + strconv.Itoa(i))
		if hash%ringNodes != hash%(ringNodes+1) {
			moved++
		}
	}
	return float64(moved) / keys
}
