package judge

import (
	"math"
	"slices"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/files/nodename"
	"gossip/internal/judge/program"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/topology"
)

// Config describes one run.
type Config struct {
	Start   program.Starter
	Program []string // the command line; it is only copied to the result

	// CPUWait, unless nil, returns how long the run has been held up by waiting for a CPU; see program.Group.CPUWait.
	CPUWait func() time.Duration

	Spec    topology.Spec      // the resolved topology; its Seed also draws operations, faults, latencies and losses
	Graph   *topology.Graph    // the neighbors that are suggested to the nodes, which may still send to any node
	Names   nodename.InProgram // the name of each node; empty means the default names
	Network link.Settings      // the link settings; only those marked settings.Judge apply
	Faults  fault.Plan         // the faults, with times that count from the start of the workload

	Workload    string        // the name of the workload; see Workloads
	Rate        float64       // operations per second, for all clients together
	Duration    time.Duration // the length of the workload
	Concurrency Concurrency   // the clients of the workload, which are assigned to the nodes in turn
	FirstValue  int64         // the first value that clients submit; later values are consecutive
	Probe       time.Duration // the interval between additional reads of each node; 0 means no such reads

	Recovery time.Duration // the longest time from the end of the last request and fault to the final reads

	// Patience, unless nil, replaces the fixed limit Recovery. The recovery reads all nodes in rounds, and calls
	// Patience after each round whose reads are incomplete. The result is the longest stall to allow: the final reads
	// begin when a stall lasts that long.
	Patience func(Stall) time.Duration

	Timeout time.Duration // how long a client waits for a reply

	// InitTimeout is how long the judge waits for a reply to init or topology. The wait restarts whenever any node
	// sends such a reply.
	InitTimeout time.Duration

	// QueuesClients imitates Maelstrom, where a request waits behind the next packet that is in flight to its
	// node. This makes latencies look shorter: at 100 ms per hop, the median can fall by some tens of milliseconds.
	QueuesClients bool

	// AllowsRateZero imitates Maelstrom, where a Rate of 0 gives a run with only the setup and the final reads.
	AllowsRateZero bool

	Limits Limits

	// Value is the value whose spread the result shows. Nil means the first lost or duplicated value, or else the
	// slowest value.
	Value *int64

	// Progress, unless nil, is called several times a second with a description of what the run is doing.
	Progress func(status string)

	// Began, unless nil, is called when the setup is over and the workload begins.
	Began func()

	// Observe, unless nil, is called for every event of a message. The run waits until it returns.
	Observe func(MessageEvent)
}

// DefaultConfig returns the defaults. The timeouts and the recovery time come from Maelstrom, and the duration
// from the Gossip Glomers challenges.
func DefaultConfig() Config {
	return Config{
		Workload:    "broadcast",
		Rate:        10,
		Duration:    20 * time.Second,
		Recovery:    10 * time.Second,
		FirstValue:  1_000_000,
		Timeout:     5 * time.Second,
		InitTimeout: 10 * time.Second,
	}
}

// Validate returns the first error in the config. The error names the flags of the command line.
func (c *Config) Validate() error {
	w, err := lookupWorkload(c.Workload)
	if err != nil {
		return err
	}

	n := c.Graph.Len()
	operations := c.Rate * c.Duration.Seconds()
	isIdle := c.Rate == 0 && c.AllowsRateZero
	followsValues := c.Probe > 0 || c.Value != nil || c.Limits.needValues()
	switch {
	case n > MaxNodes:
		return tooManyNodesError(n)
	case c.clientCount() > MaxClients:
		return problem.Usagef("judge runs at most %s, not %s", text.Count(MaxClients, "client"),
			text.Thousands(c.clientCount())).WithHint("lower --concurrency")
	case !(math.Round(operations) >= 1) && !isIdle: // negated, so that NaN fails too
		return problem.Usagef("--rate %v for %v is less than one operation", c.Rate, c.Duration).
			WithHint("raise --rate or --duration")
	case operations > MaxOperations:
		return problem.Usagef("--rate %v for %v is more than %s", c.Rate, c.Duration,
			text.Count(MaxOperations, "operation")).WithHint("lower --rate or --duration")
	case !w.hasValues() && followsValues:
		return NoValuesError(c.Workload, "--probe, --value, --max-latency and --max-median-latency do")
	}
	if err := CheckNames(c.Names); err != nil {
		return err
	}

	_, healAt, err := c.timeline()
	if err != nil {
		return err
	}
	if c.Probe > 0 {
		probesPerNode := int64((healAt + c.Recovery) / c.Probe)
		if probesPerNode > MaxOperations/int64(n) {
			return problem.Usagef("--probe %v makes more than %s", c.Probe, text.Count(MaxOperations, "read")).
				WithHint("choose a longer interval")
		}
	}
	return c.validateValue(w)
}

func tooManyNodesError(n int) error {
	return problem.Usagef("judge runs at most %s, not %d", text.Count(MaxNodes, "node"), n).
		WithHint("use a smaller graph")
}

// NoValuesError returns the error for flags that need a workload with values. The flags argument is a phrase that
// ends with its verb, such as "--ui and --trace do".
func NoValuesError(workload, flags string) error {
	return problem.Usagef("the %s workload has no values to follow, so %s not apply", workload, flags).
		WithHint("use the broadcast or g-set workload, or omit the flag")
}

func (c *Config) clientCount() int { return c.Concurrency.Clients(c.Graph.Len()) }

// HasFaults reports whether the run has a fault, or links that lose or duplicate messages.
func (c *Config) HasFaults() bool {
	return len(c.Faults) > 0 || c.Network.Loss > 0 || c.Network.Duplicate > 0
}

// HasValues reports whether the clients of the workload submit values that can be followed.
func (c *Config) HasValues() bool {
	w, err := lookupWorkload(c.Workload)
	return err == nil && w.hasValues()
}

// validateValue checks that the planned operations submit Config.Value.
func (c *Config) validateValue(w *workload) error {
	if c.Value == nil {
		return nil
	}

	submitted := int64(0)
	for _, op := range c.plan(w) {
		if op.call != w.read {
			submitted++
		}
	}
	last := c.FirstValue + submitted - 1

	if *c.Value < c.FirstValue || *c.Value > last {
		return problem.Usagef("--value %d: with seed %d, clients submit the values %d to %d",
			*c.Value, c.Spec.Seed, c.FirstValue, last).WithHint("choose one of them, or omit --value")
	}
	return nil
}

// timeline returns the changes that the faults make, and the time at which the network heals. The network heals
// at the end of the workload, or at the last change if that is later. A fault without an end of its own ends when
// the network heals, except that crashed nodes stay down.
func (c *Config) timeline() (line fault.Timeline, healAt time.Duration, err error) {
	if i := slices.IndexFunc(c.Faults, fault.Fault.IsByzantine); i >= 0 {
		return nil, 0, problem.Usagef("fault %q: judge cannot make your program Byzantine, because it does not "+
			"know which packets forward a value", c.Faults[i]).
			WithHint("to silence nodes, use 'cut NODES -> all'; " +
				"gossip simulate and gossip fault support drop, corrupt and lie")
	}
	if i := slices.IndexFunc(c.Faults, fault.Fault.IsJoin); i >= 0 {
		return nil, 0, problem.Usagef("fault %q: judge tells each node of all others at the start, so none can join",
			c.Faults[i]).
			WithHint("to start nodes late, use 'crash NODES for TIME'; gossip simulate supports join")
	}
	if err := c.Faults.Validate(c.Graph.Len()); err != nil {
		return nil, 0, problem.AsUsage(err)
	}
	plan := c.Faults.WithDegrees(fault.DegreesIn(c.Graph))
	if line, err = plan.Timeline(c.Graph.Len(), c.Spec.Seed); err != nil {
		return nil, 0, problem.AsUsage(err)
	}

	healAt = c.Duration
	if len(line) > 0 {
		last := line[len(line)-1]
		healAt = max(healAt, last.At)
		if last.At > MaxTime {
			return nil, 0, problem.Usagef("fault %q lasts longer than %v", c.Faults[last.Number], MaxTime)
		}
	}

	// End the faults that are still in force at healAt. The loop appends to line, and visits only the original changes.
	for _, begin := range slices.Clone(line) {
		endKind := begin.Kind.End() // 0 unless the change begins a fault that can end
		isEnd := func(c fault.Change) bool { return c.Number == begin.Number && c.Kind == endKind }
		needsEnd := endKind != 0 && begin.Kind != fault.Down && !slices.ContainsFunc(line, isEnd)
		if !needsEnd {
			continue
		}

		if begin.At == healAt {
			return nil, 0, problem.Usagef("fault %q would have no effect, because the workload ends at %v",
				c.Faults[begin.Number], c.Duration).WithHint("start the fault earlier, or raise --duration")
		}

		end := begin
		end.At = healAt
		end.Kind = endKind
		line = append(line, end)
	}
	return line, healAt, nil
}
