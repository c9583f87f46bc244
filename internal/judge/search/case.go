package search

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/files/nodename"
	"gossip/internal/judge"
	"gossip/internal/model/fault"
	"gossip/internal/model/flags"
	"gossip/internal/model/link"
	"gossip/topology"
)

// testCase holds the settings in which the runs of a search differ.
type testCase struct {
	seed        uint64
	topology    string // its kind
	nodes       int
	duration    time.Duration
	rate        float64
	concurrency judge.Concurrency
	latency     link.Latency
	meanLatency time.Duration // 0 if the user gave the latency
	faults      []timedFault
}

// timedFault is a fault whose nodes and times can be shrunk.
type timedFault struct {
	kind        string // see faultKinds
	nodes       []int  // ascending; none for loss, and otherwise some but not all
	by          int    // the percentage of loss, or the factor of slow
	from, until time.Duration
}

// The kinds of timedFault.
const (
	loss      = "loss"
	partition = "partition"
	cut       = "cut"
	pause     = "pause"
	slow      = "slow"
	reset     = "reset"
	crash     = "crash"
)

func faultKinds() []string { return []string{loss, partition, cut, pause, slow, reset, crash} }

// dropsMessages reports whether the fault has no other effect than to drop messages between nodes.
func (f timedFault) dropsMessages() bool {
	return slices.Contains([]string{loss, partition, cut, reset}, f.kind)
}

// texts returns the fault as the command line takes it.
func (f timedFault) texts() []string {
	var names []string // without ranges, which the report would show as numbers
	for _, id := range f.nodes {
		names = append(names, nodename.InProgram{}.Name(id))
	}
	nodes := strings.Join(names, ",")
	period, length := fmt.Sprintf("from %v to %v", f.from, f.until), fmt.Sprintf("at %v for %v", f.from, f.until-f.from)
	resetAt := func(at time.Duration) string { return fmt.Sprintf("reset %s at %v", nodes, at) }
	return map[string][]string{
		// Unlike --loss, this loss ends. Otherwise a node that backs off may need any time.
		loss:      {fmt.Sprintf("cut all -> all by %d%% %s", f.by, period)},
		partition: {"partition " + nodes + " " + period},
		cut:       {"cut " + nodes + " -> rest " + period},
		pause:     {"pause " + nodes + " " + length},
		slow:      {fmt.Sprintf("slow %s by %d %s", nodes, f.by, period)},
		reset:     {resetAt(f.from)},
		// As with TCP, no message of the old process outlives it, and none for it reaches the new one.
		crash: {resetAt(f.from), "crash " + nodes + " " + length, resetAt(f.until)},
	}[f.kind]
}

func (c testCase) has(kind string) bool {
	return slices.ContainsFunc(c.faults, func(f timedFault) bool { return f.kind == kind })
}

// ignores reports whether a kind of fault has no effect, because no message is ever in flight.
func (c testCase) ignores(kind string) bool {
	return (kind == slow || kind == reset) && c.latency.Longest() == 0
}

func (c testCase) faultTexts() (texts []string) {
	for _, f := range c.faults {
		texts = append(texts, f.texts()...)
	}
	return slices.DeleteFunc(texts, func(words string) bool {
		kind, _, _ := strings.Cut(words, " ")
		return c.ignores(kind)
	})
}

// config returns the run of a case.
func (o *Options) config(c testCase) (cfg judge.Config, err error) {
	cfg = o.Base
	cfg.Duration, cfg.Rate, cfg.Concurrency, cfg.Network.Latency = c.duration, c.rate, c.concurrency, c.latency
	if o.Fixed.Topology == nil {
		cfg.Spec = topology.Spec{Kind: c.topology, N: c.nodes}
	}
	if cfg.Spec.Seed = c.seed; cfg.Spec.Kind != topology.File {
		if cfg.Graph, err = topology.Generate(cfg.Spec); err != nil {
			return cfg, err
		}
	}
	for _, words := range c.faultTexts() {
		f, err := fault.ParseWithNames(words, fault.Clock{End: c.duration}, cfg.Names.Table(c.nodes))
		if err != nil {
			return cfg, err
		}
		cfg.Faults = append(cfg.Faults, f)
	}
	return cfg, nil
}

// command returns the command line that makes the run of a case.
func (o *Options) command(c testCase, recovery time.Duration) string {
	words := []string{"gossip", "judge", c.topology}
	if o.Fixed.Topology != nil {
		words = append(words[:2], o.Fixed.Topology...)
	}
	if c.topology != topology.File {
		words = append(words, "-n", strconv.Itoa(c.nodes))
	}
	addUnless := func(isDefault bool, flag string, value any) {
		if !isDefault {
			words = append(words, flag, fmt.Sprint(value))
		}
	}
	b, usual := &o.Base, judge.DefaultConfig()
	addUnless(b.Workload == usual.Workload, "-w", b.Workload)
	words = append(words, "--duration", c.duration.String(), "--rate", fmt.Sprint(c.rate))
	addUnless(c.concurrency.Clients(c.nodes) == c.nodes, "--concurrency", c.concurrency)
	addUnless(c.latency.Longest() == 0, "--latency", c.latency)
	for _, f := range c.faultTexts() {
		words = append(words, "--fault", f)
	}
	addUnless(b.Network.Loss == 0, "--loss", new(flags.Fraction(b.Network.Loss)))
	addUnless(b.Network.Duplicate == 0, "--duplicate", new(flags.Fraction(b.Network.Duplicate)))
	addUnless(recovery == usual.Recovery, "--recovery", recovery)
	addUnless(b.Timeout == usual.Timeout, "--timeout", b.Timeout)
	addUnless(b.InitTimeout == usual.InitTimeout, "--init-timeout", b.InitTimeout)
	addUnless(b.FirstValue == usual.FirstValue, "--first-value", b.FirstValue)
	addUnless(b.Probe == 0, "--probe", b.Probe)
	if b.QueuesClients {
		words = append(words, "--queue-clients")
	}
	return judge.CommandLine(slices.Concat(words, []string{"--seed", fmt.Sprint(c.seed), "--"}, b.Program))
}

// String gives the size of a case, for progress.
func (c testCase) String() string {
	return fmt.Sprintf("%s, %s, %v", text.Amount(c.nodes, "node"), text.Amount(len(c.faults), "fault"), c.duration)
}
