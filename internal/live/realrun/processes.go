package realrun

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/wait"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/param"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/model/settings"
	"gossip/internal/model/trace"
	"gossip/internal/real/client"
	"gossip/internal/real/keytls"
	"gossip/internal/sim"
	"gossip/topology"
)

// outcome holds the results of a run in real processes.
type outcome struct {
	measure.Result
	accepted   []wire.PostReply // the replies of the origins
	messages   []observe.Traced // the traces, in the order in which the messages were accepted
	roundTrips []time.Duration  // the durations of status requests; only in a comparison
	estimates  []float64        // the final estimates of node 1, 2, ... in an aggregation
	ageAtCrash time.Duration    // the age of the network when measureDetection killed nodes
}

// NodeOptions say how the processes of a temporary network are started.
type NodeOptions struct {
	Program string // see cluster.StateDir.Executable
	Open    bool   // see cluster.StartOptions
}

// processes executes the configuration of a simulation in real processes.
type processes struct {
	runspec.Config
	spec    topology.Spec // the description of the graph, for the state file and the zones
	options NodeOptions
	timeout time.Duration // limits the wait for a quiet network after the last message and fault

	// isPatient says that the user has set no time limit. A wait may then last longer than timeout, as long as the
	// nodes have messages pending (see poll), or need the time to detect a crash (see waitUntilAllKnow).
	isPatient bool
	// lastsUntilLimit says that a run with a membership continues until Config.Until, even if the network is quiet.
	lastsUntilLimit bool
	// isComparison says that the run belongs to a Comparison. Each message is then published only when the network is
	// quiet after the previous one. Afterward the run measures round trips, and crashes nodes; see crashToDetect.
	isComparison bool
	// isUnseeded says that the nodes draw their own seeds, instead of deriving them from Config.Seed.
	isUnseeded bool
	// measuresDetection makes the run measure how the membership detects the crashes in Config.Faults.
	measuresDetection bool

	members *memberLog // nil unless failure detection is being measured
	sampler *sampler   // nil unless the nodes are polled for metrics over time
	running *cluster.Network

	// nodes and key are copies of the network's, so that they can be read while another goroutine applies faults to
	// the network.
	nodes []record.Node
	key   *keytls.Key // the key of the network; nil without TLS

	clients []*client.Client // connections to the nodes that respond

	pendingAt   time.Time    // when a node last had messages pending; see wire.Status.Pending
	faultsBegan time.Time    // time 0 of Config.Faults, or a moment before it
	audience    []int        // the honest subscribers, ascending; see runspec.Config.Audience
	whenQuiet   []nodeReport // the reports from the beginning of the last quiet period
	expired     bool         // the timeout passed before the network was quiet
	hasSettled  bool         // an aggregation ended, because its estimates could come no closer to the true result

	start     time.Time            // time 0 of the series, the faults and the messages
	uncounted map[int]wire.Traffic // what each node had sent before the start, by ID
	trueValue float64              // the result that an aggregation should find

	indexOf map[string]int // the index in Config.Messages of each accepted message, by its ID
	archive archive
}

// run starts a network, measures it, and always stops it. The network's state is in a temporary directory. If this
// process is killed, the nodes exit too; a paused node exits as soon as it resumes.
func (p *processes) run(ctx context.Context) (outcome, error) {
	// A user's protocol or membership may have mistakes. The simulator explains them, whereas real nodes would only
	// time out.
	if p.Protocol.HasUsersCode() {
		if err := sim.TryOnce(ctx, p.Protocol); err != nil {
			return outcome{}, err
		}
	}

	dir, err := os.MkdirTemp("", "gossip-run-")
	if err != nil {
		return outcome{}, fmt.Errorf("create the state directory of the network: %w", err)
	}

	stateDir := cluster.StateDir{Path: dir, Executable: p.options.Program}
	p.running, err = stateDir.Start(ctx, p.startOptions())
	if err != nil {
		return outcome{}, errors.Join(err, os.RemoveAll(dir))
	}

	// A stall during the start does no harm, because no time is measured yet.
	var real outcome
	err = observe.GuardAgainstFreeze(ctx, func(ctx context.Context) (err error) {
		real, err = p.measureMonitored(ctx)
		return err
	})

	// Report the root cause: an interrupt or a panic also makes the measurement fail.
	err = cmp.Or(ctx.Err(), p.running.ProtocolPanic(), err)

	stopping, cancel := context.WithTimeout(context.WithoutCancel(ctx), 30*time.Second)
	defer cancel()
	if err := p.running.Stop(stopping); err != nil {
		return outcome{}, problem.Wrap(err, "the network could not be stopped").
			WithCommand(problem.ExactCommand("to try again", "stop-network", "--all", "--state-dir", dir))
	}
	return real, errors.Join(err, os.RemoveAll(dir))
}

func (p *processes) startOptions() cluster.StartOptions {
	var seed *uint64
	if !p.isUnseeded {
		seed = new(p.Seed)
	}

	return cluster.StartOptions{
		Network:       "run",
		Graph:         p.Graph,
		Spec:          p.spec,
		EndWithParent: true,
		Open:          p.options.Open,
		Protocol:      p.Protocol.Info().Name,
		Params:        param.ByName(p.Protocol.Settings()),
		Links:         p.Network,
		Membership:    p.Protocol.Membership().Name,
		Topics:        p.subscriptions(),
		Data:          p.Dataset(),
		Seed:          seed,
		// Spare copies are turned off. After a fault, a spare could spread a message that the protocol has not sent.
		Node: settings.Node{Signed: p.Signed, Compress: p.Compress, NoSpares: true},
	}
}

// measureMonitored is like measure, but fails if a node ends or is suspended without a fault that says so. The metrics
// would count such a node as healthy.
func (p *processes) measureMonitored(ctx context.Context) (real outcome, err error) {
	const timePerNode = time.Millisecond // makes the checks rarer in a large network, whose nodes need the CPUs
	interval := observe.GuardInterval + time.Duration(p.Graph.Len())*timePerNode
	monitor := p.running.Monitor()

	err = observe.Guard(ctx, interval, monitor.Check, func(ctx context.Context) (err error) {
		real, err = p.measure(ctx)
		if err != nil && problem.KindOf(err) == problem.Failed {
			// A process closes its connections before it has ended. Give the monitor the time to find that cause.
			const exitTime = 2 * time.Second
			wait.Sleep(ctx, exitTime)
		}
		return err
	})
	return real, err
}

// measure runs the workload in the running network, and collects the metrics.
func (p *processes) measure(ctx context.Context) (real outcome, err error) {
	p.nodes = p.running.Record().Nodes
	p.key = p.running.Key()
	p.audience = p.Audience()
	defer p.disconnect()
	if err := p.connect(ctx); err != nil {
		return real, err
	}

	readyAt := time.Now()
	if !wait.Sleep(ctx, p.warmup()) {
		return real, ctx.Err()
	}

	real, err = p.runWorkload(ctx)
	if err != nil {
		return real, err
	}

	if p.isComparison {
		if real.roundTrips, err = p.measureRoundTrips(ctx); err != nil {
			return real, err
		}
	}
	if err := p.collectMetrics(ctx, &real); err != nil {
		return real, err
	}

	if crash := crashToDetect(p.Config); p.isComparison && crash != nil {
		real.ageAtCrash = time.Since(readyAt)
		err = p.measureDetection(ctx, crash, &real.Result)
	}
	return real, err
}

// warmup returns how long the nodes run before the workload begins. A user's membership gets as long as in a
// simulation, because its overlay may need that time to leave the topology.
//
// Even without a warm-up, real nodes are idle for a moment before the first message. Unlike in a simulation, a
// protocol with a max_interval therefore begins with longer cycles.
func (p *processes) warmup() time.Duration {
	if p.Settle != nil {
		return *p.Settle
	}

	warmup := p.Protocol.Settle()
	if p.Protocol.Membership().IsAdded {
		warmup += time.Duration(p.Protocol.SettlePeriods()) * p.Protocol.Period()
	}
	return warmup
}

// runWorkload lets the protocol do its task, and records how the run ended.
func (p *processes) runWorkload(ctx context.Context) (real outcome, err error) {
	defer func() { p.sampler.stop() }() // the workload starts the sampler

	switch info := p.Protocol.Info(); {
	case info.Aggregates():
		real, err = p.aggregate(ctx)
	case info.Learns():
		real, err = p.learn(ctx)
	default:
		real, err = p.disseminate(ctx)
	}
	if err != nil {
		return real, err
	}
	p.sampler.finish(ctx, &real.Result)

	real.Seed = p.Seed
	switch {
	case p.hasSettled:
		real.End = trace.Settled
	case p.expired:
		real.End = trace.Expired
	default:
		real.End = trace.Quiet
	}

	for _, node := range p.nodes {
		if p.running.Alive(node.ID) {
			real.Live++
		}
	}
	return real, nil
}

// measureRoundTrips times several status requests to each node.
func (p *processes) measureRoundTrips(ctx context.Context) (roundTrips []time.Duration, _ error) {
	const requestsPerNode = 5
	for range requestsPerNode {
		for _, c := range p.clients {
			start := time.Now()
			_, err := request(ctx, c.Identity().Node, c.Status)
			roundTrips = append(roundTrips, time.Since(start))
			if err != nil {
				return roundTrips, err
			}
		}
	}
	return roundTrips, nil
}

// collectMetrics queries the nodes after the workload, and adds the metrics and the traces to the outcome.
func (p *processes) collectMetrics(ctx context.Context, real *outcome) (err error) {
	if p.Protocol.Info().Learns() { // the last sample has all its metrics
		return nil
	}
	if err := p.collectNodeValues(ctx, &real.Result); err != nil {
		return err
	}
	if len(p.Messages) == 0 {
		return nil
	}

	// traceAll resumes paused nodes, so it must come after collectNodeValues. observeAfterEnd may have called it.
	if real.messages == nil {
		if real.messages, err = p.traceAll(ctx, real.accepted); err != nil {
			return err
		}
	}

	p.setSpread(real)
	return nil
}

// connect opens a connection to each node. In a run with faults, it skips the nodes that do not answer.
func (p *processes) connect(ctx context.Context) error {
	p.disconnect()

	for _, node := range p.nodes {
		c, err := p.running.Dial(ctx, node.ID)
		if err == nil {
			p.clients = append(p.clients, c)
			continue
		}
		maySkipNode := len(p.Faults) > 0 && ctx.Err() == nil
		if !maySkipNode {
			return err
		}
	}
	return nil
}

func (p *processes) disconnect() {
	for _, c := range p.clients {
		_ = c.Close()
	}
	p.clients = nil
}

// request asks a node for something. It has a timeout, because a suspended process never replies.
func request[T any](ctx context.Context, node int, ask func(context.Context) (T, error)) (T, error) {
	const timeout = 10 * time.Second
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()

	reply, err := ask(ctx)
	if problem.KindOf(err) == problem.TimedOut {
		err = &problem.Error{
			Kind: problem.TimedOut,
			Text: fmt.Sprintf("node %d did not answer within %v", node, timeout),
			Hint: "its process is suspended, or the machine is overloaded; try fewer nodes (-n)",
		}
	}
	return reply, err
}

// hasTimedOut reports whether a wait that began at start is over. A patient run also waits until no message has been
// pending for the length of the timeout, but at most for observe.MaxPendingWait.
func (p *processes) hasTimedOut(start time.Time) bool {
	waited := time.Since(start)
	if waited <= p.timeout {
		return false
	}
	if !p.isPatient || waited >= observe.MaxPendingWait {
		return true
	}
	return time.Since(p.pendingAt) > p.timeout
}

// poll calls check repeatedly until check is done or fails, or until the timeout. The timeout is no error: poll sets
// p.expired to whether the timeout has passed.
func (p *processes) poll(ctx context.Context, check func() (done bool, err error)) error {
	start := time.Now()
	p.expired = false
	for wait.Sleep(ctx, 10*time.Millisecond) {
		p.expired = p.hasTimedOut(start)

		done, err := check()
		if err != nil {
			return err
		}
		if done || p.expired {
			return nil
		}
	}
	return ctx.Err()
}

// dial connects to a node without using p.running, which another goroutine may be changing.
func (p *processes) dial(ctx context.Context, id int) (*client.Client, error) {
	return client.DialWithKey(ctx, p.nodes[id-1].Addr, p.key)
}
