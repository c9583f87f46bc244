package advise

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/model/fault"
	"gossip/topology"
)

// Question describes a network and the reliability that it needs.
type Question struct {
	Nodes       int        `json:"nodes"`
	Loss        float64    `json:"loss"`        // the chance that a packet is lost
	Crash       float64    `json:"crash"`       // the fraction of the nodes that has crashed
	Reliability float64    `json:"reliability"` // the wanted chance to reach every live node
	Topology    string     `json:"topology"`    // topology.Random, which is regular, or topology.Full
	Degree      int        `json:"-"`           // of a random graph; 0: what each protocol needs
	Prefer      Preference `json:"prefer"`
}

// The bounds of questions.
const (
	MinNodes       = 8 // the theory is about large numbers
	MaxNodes       = topology.MaxNodes
	MaxChance      = 0.9 // of loss and crash
	MinReliability = 0.01
	MaxReliability = 0.999999999
	minDegree      = 3
	MaxDegree      = 1000
	maxFullNodes   = 10_000 // in a complete graph
)

// validate checks whether the parts of a question go together. The caller has checked the bounds of each.
func (q Question) validate() error {
	switch {
	case q.living() < 2:
		return problem.Usagef("only %v of %d nodes would survive the crash; at least 2 must",
			q.living(), q.Nodes).
			WithHint("raise --num-nodes or lower --crash")
	case q.Topology == topology.Full && q.Degree != 0:
		return problem.Usagef("--degree cannot be used with --topology full: the degree is fixed").
			WithHint("omit --degree, or use --topology random")
	case q.Topology == topology.Full && q.Nodes > maxFullNodes:
		return problem.Usagef("a complete graph of %d nodes has too many links", q.Nodes).
			WithHint(fmt.Sprintf("use at most %d nodes, or --topology random", maxFullNodes))
	case q.Degree != 0 && (q.Degree < minDegree || q.Degree > min(MaxDegree, q.Nodes-1)):
		return problem.Usagef("the degree must be from %d to %d", minDegree, min(MaxDegree, q.Nodes-1)).
			WithHint("omit --degree to give each protocol the degree that it needs")
	case q.Degree%2 == 1 && q.Nodes%2 == 1:
		return problem.Usagef("nodes times degree must be even, but %d x %d is odd", q.Nodes, q.Degree).
			WithHint("choose an even degree")
	}
	return nil
}

// crashed returns the nodes that have crashed, as a percentage.
func (q Question) crashed() fault.Nodes {
	const digits = 1e8 // rounds the percentage: 0.07 * 100 is a little more than 7
	return fault.Nodes{Which: fault.Percentage, Percent: math.Round(q.Crash*100*digits) / digits}
}

func (q Question) living() float64 { return float64(q.Nodes - q.crashed().Count(q.Nodes)) }

// aliveChance is the chance that a peer is alive. Nodes send nothing to a dead peer.
func (q Question) aliveChance() float64 { return q.living() / float64(q.Nodes) }

// arrivalChance is the chance that a peer is alive and a packet to it arrives.
func (q Question) arrivalChance() float64 { return q.aliveChance() * (1 - q.Loss) }

// evenDegree returns the degree, or the next one if nodes times degree is odd: there is no such regular
// graph.
func (q Question) evenDegree(degree int) int { return degree + degree*q.Nodes%2 }

// peers returns the number of peers of a node that contacts random ones. With 2 log2 n, it takes hardly more
// to reach all nodes than in a complete graph. With a high crash rate, more are needed.
func (q Question) peers() int {
	if q.Topology == topology.Full {
		return q.Nodes - 1
	}
	if q.Degree > 0 {
		return q.Degree
	}
	maxDegree := min(MaxDegree, q.Nodes-1)
	degree := min(maxDegree, max(8, 2*int(math.Ceil(math.Log2(float64(q.Nodes))))))
	for degree < maxDegree && q.predictReconciliation(float64(degree), 0).Reliability < q.Reliability {
		degree++
	}
	return min(q.evenDegree(degree), q.Nodes-1)
}

// Options are the options of Run.
type Options struct {
	Seed     uint64
	Theory   bool // predict only, without simulations
	Progress func(what string, done, total int, running float64)

	Memory   int64                       // the bytes that are available for simulations; 0 means no limit
	CanStart func(nodes, links int) bool // whether this machine can run such a network; nil means that it can
}

// Advice is the answer to a question.
type Advice struct {
	Question
	canStart func(nodes, links int) bool // see Options

	Living      int             `json:"living"`
	Seed        uint64          `json:"seed"` // of the simulations
	Rule        string          `json:"rule"` // how the recommendation was chosen, in words
	Candidates  []Candidate     `json:"candidates"`
	Recommended *Recommendation `json:"recommended"` // null if nothing meets the reliability
}

// Recommendation is the protocol to take.
type Recommendation struct {
	Candidate    int      `json:"candidate"` // index
	Equal        []int    `json:"equal"`     // others that are as good in the preferred cost
	Command      string   `json:"command"`
	Args         []string `json:"args"`          // of gossip
	CheckCommand string   `json:"check_command"` // repeats the runs of the first check
	CheckArgs    []string `json:"check_args"`    // of gossip
}

// Run predicts what each protocol needs, checks that by simulation, and recommends a protocol. It fails
// with a *problem.Error if the parts of the question do not go together, or with the error of the context.
func Run(ctx context.Context, q Question, o Options) (Advice, error) {
	if err := q.validate(); err != nil {
		return Advice{}, err
	}
	if o.Theory && q.Prefer == PreferTime {
		return Advice{}, problem.Usagef("--prefer time cannot be used with --theory").
			WithHint("only simulations measure delivery times; omit one of the two flags")
	}
	a := Advice{Question: q, canStart: o.CanStart, Living: int(q.living()), Seed: o.Seed,
		Rule: ruleText(q.Prefer, o.Theory)}
	for _, c := range protocols() {
		c = c.forQuestion(q)
		if err := c.simulate(ctx, o); err != nil {
			return a, err
		}
		c.Meets = c.meets(q.Reliability)
		a.Candidates = append(a.Candidates, c)
	}
	if best, equal := recommend(a.Candidates, q.Prefer); best >= 0 {
		start, repeat := a.Candidates[best].Start, a.Candidates[best].Repeat
		a.Recommended = &Recommendation{
			Candidate: best, Equal: equal,
			Command: shellLine(start), Args: start[1:],
			CheckCommand: shellLine(repeat), CheckArgs: repeat[1:],
		}
	}
	return a, nil
}

func shellLine(words []string) string {
	quoted := slices.Clone(words)
	for i, word := range words {
		if strings.Contains(word, " ") {
			quoted[i] = "'" + word + "'"
		}
	}
	return strings.Join(quoted, " ")
}

// Preference says which cost counts first.
type Preference string

const (
	PreferMessages Preference = "messages" // packets sent for a message; also what "" means
	PreferTime     Preference = "time"     // until the last node has it
)

// costTolerance is the fraction by which equal costs may differ. Predictions are off by as much.
const costTolerance = 0.1

// ruleText describes how recommend chooses.
func ruleText(prefer Preference, theory bool) string {
	costs := "the fewest packets, then the shortest time"
	known := "Packet counts are predicted where a formula exists, and times are simulated"
	switch {
	case prefer == PreferTime:
		costs = "the shortest time, then the fewest packets"
	case theory:
		costs = "the fewest packets, then forwarding without delay"
		known = "Packet counts are predicted, or estimated where they depend on the delivery time"
	}
	return fmt.Sprintf("among the protocols that meet the reliability target (as predicted, unless "+
		"simulations contradict it), choose by %s, then the fewest payload packets. %s; values within "+
		"%.0f%% of the best count as equal",
		costs, known, 100*costTolerance)
}

// costs returns the costs of a message, the most important first. Packets that theory does not predict are
// those of the simulation, scaled to the number of nodes.
func (c *Candidate) costs(prefer Preference) [3]float64 {
	packets, payload, time := c.Predicted.totalPackets, math.Inf(1), 0.0
	if !c.asynchronous || c.buildsTree && c.question.Loss > 0 {
		time = math.Inf(1) // theory knows only that waiting for a round or a lost packet takes much longer
	}
	if len(c.Checks) > 0 {
		check := c.Checks[0]
		scale := float64(c.question.Nodes) / float64(check.Nodes)
		packets, payload = (check.Payload.Mean+check.Control.Mean)*scale, check.Payload.Mean*scale
		time = check.TimeMS
	}
	if predicted := c.Predicted.Packets; predicted != nil {
		packets, payload = predicted.all(), predicted.Payload
	}
	if prefer == PreferTime {
		return [3]float64{time, packets, payload}
	}
	return [3]float64{packets, time, payload}
}

// recommend chooses a candidate as ruleText says, or -1 if none is reliable enough. equal are the others that
// are as good in the most important cost.
func recommend(all []Candidate, prefer Preference) (best int, equal []int) {
	var left []int
	costs := make([][3]float64, len(all))
	for i, c := range all {
		costs[i] = c.costs(prefer)
		if c.Meets && c.Unfit == "" {
			left = append(left, i)
		}
	}
	if len(left) == 0 {
		return -1, nil
	}
	for step, tolerance := range []float64{costTolerance, costTolerance, 0} {
		lowest := math.Inf(1)
		for _, i := range left {
			lowest = min(lowest, costs[i][step])
		}
		left = slices.DeleteFunc(left, func(i int) bool { return costs[i][step] > lowest*(1+tolerance) })
		if step == 0 {
			equal = slices.Clone(left)
		}
	}
	best = left[0]
	return best, slices.DeleteFunc(equal, func(i int) bool { return i == best })
}
