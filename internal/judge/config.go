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
	Program []string // the command line, only for the result

	// CPUWait, unless nil, returns how long the run has been held up by waiting for a CPU; see program.Group.CPUWait.
	CPUWait func() time.Duration

	Spec    topology.Spec      // resolved; its Seed also draws operations, faults, latencies and losses
	Graph   *topology.Graph    // advice to the nodes: they may send to any node
	Names   nodename.InProgram // empty, or one for each node
	Network link.Settings      // only the settings that are for settings.Judge apply
	Faults  fault.Plan         // their times count from the start of the workload

	Workload    string        // see Workloads
	Rate        float64       // operations per second, of all clients together
	Duration    time.Duration // of the workload
	Concurrency Concurrency   // the clients of the workload, which are assigned to the nodes in turn
	FirstValue  int64         // of the values that clients submit; the others follow it without gaps
	Probe       time.Duration // the interval of additional reads of each node; 0 for none

	Recovery time.Duration // the longest time from the end of the last request and fault to the final reads
	// Patience, unless nil, replaces Recovery after each round of incomplete reads. It is told for how long the reads
	// have not come closer to being complete, and returns for how long they may do that.
	Patience func(stall time.Duration) time.Duration

	Timeout     time.Duration // of a client's request
	InitTimeout time.Duration // of init and topology, since any node last answered one of them

	// QueuesClients imitates Maelstrom, where a request waits behind the next packet that is in flight to its
	// node. That makes latencies look shorter.
	QueuesClients bool

	Limits Limits
	Value  *int64 // the value whose spread the result has; nil for the first lost one, or else the slowest

	// Progress, unless nil, is told several times a second what the run is doing.
	Progress func(status string)
	// Began, unless nil, is called when the setup is over and the workload begins.
	Began func()
	// Observe, unless nil, is told about every message. The run waits for it.
	Observe func(MessageEvent)
}

// DefaultConfig returns the defaults. Those of the timeouts and the recovery are Maelstrom's; the duration is
// that of the Gossip Glomers challenges.
func DefaultConfig() Config {
	return Config{
		Workload: "broadcast", Rate: 10, Duration: 20 * time.Second, Recovery: 10 * time.Second,
		FirstValue: 1_000_000, Timeout: 5 * time.Second, InitTimeout: 10 * time.Second,
	}
}

// Validate reports the first thing that is wrong with the config, in the words of the command line.
func (c *Config) Validate() error {
	w, err := lookupWorkload(c.Workload)
	if err != nil {
		return err
	}
	n, operations := c.Graph.Len(), c.Rate*c.Duration.Seconds()
	switch {
	case n > MaxNodes:
		return tooManyNodesError(n)
	case c.clients() > MaxClients:
		return problem.Usagef("judge runs at most %s, not %s", text.Count(MaxClients, "client"),
			text.Thousands(c.clients())).WithHint("lower --concurrency")
	case !(math.Round(operations) >= 1):
		return problem.Usagef("--rate %v for %v is less than one operation", c.Rate, c.Duration).
			WithHint("raise --rate or --duration")
	case operations > MaxOperations:
		return problem.Usagef("--rate %v for %v is more than %s", c.Rate, c.Duration,
			text.Count(MaxOperations, "operation")).WithHint("lower --rate or --duration")
	case !w.hasValues() && (c.Probe > 0 || c.Value != nil || c.Limits.needValues()):
		return NoValuesError(c.Workload, "--probe, --value, --max-latency and --max-median-latency do")
	}
	if err := CheckNames(c.Names); err != nil {
		return err
	}
	_, healAt, err := c.timeline()
	if err != nil {
		return err
	}
	if c.Probe > 0 && int64((healAt+c.Recovery)/c.Probe) > MaxOperations/int64(n) {
		return problem.Usagef("--probe %v makes more than %s", c.Probe, text.Count(MaxOperations, "read")).
			WithHint("choose a longer interval")
	}
	return c.validateValue(w)
}

func tooManyNodesError(n int) error {
	return problem.Usagef("judge runs at most %s, not %d", text.Count(MaxNodes, "node"), n).
		WithHint("use a smaller graph")
}

// NoValuesError says that some flags need a workload with values. The words for them end with their verb.
func NoValuesError(workload, flags string) error {
	return problem.Usagef("the %s workload has no values to follow, so %s not apply", workload, flags).
		WithHint("use the broadcast or g-set workload, or omit the flag")
}

func (c *Config) clients() int { return c.Concurrency.Clients(c.Graph.Len()) }

// HasFaults reports whether the run has a fault, or links that lose or duplicate messages.
func (c *Config) HasFaults() bool {
	return len(c.Faults) > 0 || c.Network.Loss > 0 || c.Network.Duplicate > 0
}

// HasValues reports whether the clients of the workload submit values that can be followed.
func (c *Config) HasValues() bool {
	w, err := lookupWorkload(c.Workload)
	return err == nil && w.hasValues()
}

func (c *Config) validateValue(w *workload) error {
	if c.Value == nil {
		return nil
	}
	last := c.FirstValue - 1
	for _, op := range c.plan(w) {
		if op.call != w.read {
			last++
		}
	}
	if *c.Value < c.FirstValue || *c.Value > last {
		return problem.Usagef("--value %d: with seed %d, clients submit the values %d to %d",
			*c.Value, c.Spec.Seed, c.FirstValue, last).WithHint("choose one of them, or omit --value")
	}
	return nil
}

// timeline returns the changes of the faults, and the time at which the network heals: the end of the workload,
// or the last change if that is later. Faults without an end get one then, but crashed nodes stay down.
func (c *Config) timeline() (line fault.Timeline, healAt time.Duration, err error) {
	if i := slices.IndexFunc(c.Faults, fault.Fault.IsByzantine); i >= 0 {
		return nil, 0, problem.Usagef("fault %q: judge cannot make your program Byzantine, because it does not "+
			"know which packets forward a value", c.Faults[i]).
			WithHint("to silence nodes, use 'cut NODES -> all'; gossip simulate and gossip fault support drop, corrupt and lie")
	}
	if err := c.Faults.Validate(c.Graph.Len()); err != nil {
		return nil, 0, problem.AsUsage(err)
	}
	if line, err = c.Faults.Timeline(c.Graph.Len(), c.Spec.Seed); err != nil {
		return nil, 0, problem.AsUsage(err)
	}
	healAt = c.Duration
	if len(line) > 0 {
		last := line[len(line)-1]
		if healAt = max(healAt, last.At); last.At > MaxTime {
			return nil, 0, problem.Usagef("fault %q lasts longer than %v", c.Faults[last.Number], MaxTime)
		}
	}
	for _, begin := range slices.Clone(line) {
		end := begin
		end.At, end.Kind = healAt, begin.Kind.End()
		isEnd := func(c fault.Change) bool { return c.Number == end.Number && c.Kind == end.Kind }
		if end.Kind == 0 || begin.Kind == fault.Down || slices.ContainsFunc(line, isEnd) {
			continue
		}
		if begin.At == healAt {
			return nil, 0, problem.Usagef("fault %q would have no effect, because the workload ends at %v",
				c.Faults[begin.Number], c.Duration).WithHint("start the fault earlier, or raise --duration")
		}
		line = append(line, end)
	}
	return line, healAt, nil
}
