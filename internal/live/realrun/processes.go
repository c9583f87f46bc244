package realrun

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"sync"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/base/wait"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/param"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/model/fault"
	"gossip/internal/model/settings"
	"gossip/internal/model/trace"
	"gossip/internal/real/client"
	"gossip/internal/real/keytls"
	"gossip/internal/sim"
	"gossip/topology"
)

// outcome is what a real network did.
type outcome struct {
	sim.Result
	accepted   []wire.PostReply // the replies of the origins
	messages   []observe.Traced // in the order of their acceptance
	roundTrips []time.Duration  // the durations of status requests; only if inTurn is set
	estimates  []float64        // the final estimates of node 1, 2, ... in an aggregation
	ageAtCrash time.Duration    // of the network, when measureDetection killed nodes
}

// NodeOptions say how the processes of a temporary network are started.
type NodeOptions struct {
	Program string // see cluster.StateDir.Executable
	Open    bool   // see cluster.StartOptions
}

// processes executes the configuration of a simulation in real processes.
type processes struct {
	sim.Config
	spec    topology.Spec // of the graph, for the record and the zones
	options NodeOptions
	inTurn  bool          // publish each message only when the network is quiet, whatever its time
	timeout time.Duration // limits the wait for a quiet network after the last message and fault

	isPatient bool // the timeout counts from the last time that a node had messages pending
	detects   bool // measure how the membership detects the crashes among the faults

	members     *memberLog // nil unless detects is set and the nodes have a membership
	running     *cluster.Network
	nodes       []record.Node    // a copy from the start, because running is in use while it applies faults
	key         *keytls.Key      // the key of the network; nil without TLS
	clients     []*client.Client // connections to the nodes that respond
	pendingAt   time.Time        // when a node last had messages pending, see wire.Status.Pending
	faultsBegan time.Time        // the times of the faults count from here, or a little later
	audience    []int            // see sim.Config.Audience
	expired     bool             // the timeout was over before the network was quiet
	isUrgent    map[string]bool  // by message ID; with NoPriority the nodes do not know
}

// run starts a network, measures it, and always stops it. Its state is in a temporary directory. If this
// process is killed, the nodes end, too: paused ones as soon as they resume.
func (p *processes) run(ctx context.Context) (outcome, error) {
	if p.Protocol.Info().IsAdded { // the simulator explains mistakes that would only make real nodes time out
		if err := sim.TryOnce(ctx, p.Protocol); err != nil {
			return outcome{}, err
		}
	}
	dir, err := os.MkdirTemp("", "gossip-run-")
	if err != nil {
		return outcome{}, fmt.Errorf("create the state directory of the network: %w", err)
	}
	stateDir := cluster.StateDir{Path: dir, Executable: p.options.Program}
	p.running, err = stateDir.Start(ctx, cluster.StartOptions{
		Network: "run", Graph: p.Graph, Spec: p.spec, EndWithParent: true, Open: p.options.Open,
		Protocol: p.Protocol.Info().Name, Params: param.ByName(p.Protocol.Settings()),
		Links: p.Network, Membership: p.Protocol.Membership().Name,
		Topics: p.subscriptions(), Data: p.Dataset(), DataSeed: p.Seed,
		// After a fault, a spare would spread what the protocol has not sent.
		Node: settings.Node{Signed: p.Signed, Compress: p.Compress, NoSpares: true},
	})
	if err != nil {
		return outcome{}, errors.Join(err, os.RemoveAll(dir))
	}
	p.nodes, p.audience = p.running.Record().Nodes, p.Audience()
	real, err := p.measure(ctx)
	p.disconnect()
	err = cmp.Or(ctx.Err(), p.running.ProtocolPanic(), err) // the later errors follow from the earlier ones
	stopping, cancel := context.WithTimeout(context.WithoutCancel(ctx), 30*time.Second)
	defer cancel()
	if err := p.running.Stop(stopping); err != nil {
		return outcome{}, problem.WithHint(fmt.Errorf("the network could not be stopped: %w", err),
			"gossip stop-network --all --state-dir "+text.ShellWord(dir))
	}
	return real, errors.Join(err, os.RemoveAll(dir))
}

func (p *processes) measure(ctx context.Context) (real outcome, err error) {
	if err := p.connect(ctx); err != nil {
		return real, err
	}
	readyAt := time.Now()
	if !wait.Sleep(ctx, *cmp.Or(p.Settle, new(p.Protocol.Settle()))) {
		return real, ctx.Err()
	}
	switch info := p.Protocol.Info(); {
	case info.Aggregates():
		real, err = p.aggregate(ctx)
	case info.Learns():
		real, err = p.learn(ctx)
	default:
		real, err = p.disseminate(ctx)
	}
	real.Seed, real.End = p.Seed, trace.Quiet
	if p.expired {
		real.End = trace.Expired
	}
	for _, node := range p.nodes {
		if p.running.Alive(node.ID) {
			real.Living++
		}
	}
	const requests = 5 // to each node
	for i := 0; p.inTurn && err == nil && i < requests*len(p.clients); i++ {
		start, c := time.Now(), p.clients[i%len(p.clients)]
		_, err = request(ctx, c.Identity().Node, c.Status)
		real.roundTrips = append(real.roundTrips, time.Since(start))
	}
	if err == nil && p.MeasuresRows() {
		err = p.collectMeasurements(ctx, &real.Result)
		p.DropUnmeasured(&real.Result)
	}
	if err == nil && p.Signed && len(p.Messages) > 0 {
		err = p.countRejected(ctx, &real.Result)
	}
	if err == nil && p.Protocol.HasOverlay() {
		err = p.measureOverlay(ctx, &real.Result)
	}
	if err == nil && len(p.Messages) > 0 { // after the overlay, because it resumes paused nodes
		real.messages, err = p.traceAll(ctx, real.accepted)
		real.setSpread()
		if p.HasUrgent() {
			real.setClassTimes(p.isUrgent)
		}
		if p.MeasuresChangedTexts() {
			real.setChangedTexts()
		}
	}
	if crash := crashToDetect(p.Config); err == nil && p.inTurn && crash != nil {
		real.ageAtCrash = time.Since(readyAt)
		err = p.measureDetection(ctx, crash, &real.Result)
	}
	return real, err
}

// connect opens a connection to each node. After faults, some nodes may not answer.
func (p *processes) connect(ctx context.Context) error {
	p.key = p.running.Key()
	p.disconnect()
	for _, node := range p.nodes {
		c, err := p.running.Dial(ctx, node.ID)
		if err == nil {
			p.clients = append(p.clients, c)
		} else if len(p.Faults) == 0 || ctx.Err() != nil {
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

// request asks a node for something, with a timeout. A suspended process never replies.
func request[T any](ctx context.Context, node int, ask func(context.Context) (T, error)) (T, error) {
	const timeout = 10 * time.Second
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	reply, err := ask(ctx)
	if problem.KindOf(err) == problem.TimedOut {
		err = &problem.Error{Kind: problem.TimedOut,
			Text: fmt.Sprintf("node %d did not answer within %v", node, timeout),
			Hint: "its process is suspended, or the machine is overloaded; try fewer nodes (-n)"}
	}
	return reply, err
}

// poll calls check again and again until it is done or fails. After the timeout it returns without an error.
func (p *processes) poll(ctx context.Context, check func() (done bool, err error)) error {
	start := time.Now()
	for p.expired = false; wait.Sleep(ctx, 10*time.Millisecond); {
		isExtended := p.isPatient && time.Since(p.pendingAt) <= p.timeout &&
			time.Since(start) < observe.MaxPendingWait
		p.expired = time.Since(start) > p.timeout && !isExtended
		if done, err := check(); done || err != nil || p.expired {
			return err
		}
	}
	return ctx.Err()
}

// disseminate publishes the messages, makes the faults, and waits until the network is quiet.
func (p *processes) disseminate(ctx context.Context) (real outcome, err error) {
	if err := p.waitQuiet(ctx, 0); err != nil { // at the start, the nodes reconcile over new links
		return real, err
	}
	before, err := p.sentTraffic(ctx)
	if err != nil {
		return real, err
	}
	if p.detects && p.Protocol.HasMembership() {
		if p.members, err = watchMembers(ctx, p.running); err != nil {
			return real, err
		}
		defer p.members.stop()
	}
	real.accepted, err = p.publishAll(ctx)
	if err == nil && len(p.Faults) > 0 {
		err = p.connect(ctx)
	}
	if err == nil {
		err = p.waitQuiet(ctx, len(real.accepted))
	}
	if err != nil {
		return real, err
	}
	after, err := p.sentTraffic(ctx)
	if err != nil {
		return real, err
	}
	// A crashed process takes its counters with it, and a paused one does not report them.
	isCrash := func(c fault.Change) bool { return c.Kind == fault.Down }
	if !slices.ContainsFunc(p.Faults, isCrash) && len(p.clients) == len(p.nodes) {
		real.setTraffic(before, after, p.Graph.Len())
		if len(p.audience) < len(p.nodes) || p.Among != nil {
			err = p.setAudienceTraffic(ctx, &real)
		}
	}
	if err == nil && p.members != nil {
		err = p.awaitDetection(ctx, &real.Result)
	}
	return real, err
}

// publishAll publishes all messages and makes the faults, each at its time. It returns the replies of
// the nodes that accepted a message. Faults from the start are there before the first message.
func (p *processes) publishAll(ctx context.Context) ([]wire.PostReply, error) {
	accepted, errs := make([]wire.PostReply, len(p.Messages)), make([]error, len(p.Messages)+1)
	p.faultsBegan = time.Now()
	var working sync.WaitGroup
	made := make(chan record.Fault, 2*len(p.Faults)) // each begins and ends
	working.Go(func() {
		defer close(made)
		errs[len(p.Messages)] = p.running.RunFaults(ctx, p.Faults, func(f record.Fault) {
			if f.At == 0 && !f.Over {
				p.faultsBegan = time.Now()
			}
			p.members.addFault(f)
			made <- f
		})
	})
	for _, c := range p.Faults {
		if c.At == 0 {
			<-made
		}
	}
	start := time.Now() // as in RunFaults
	for i, m := range p.Messages {
		wait.Sleep(ctx, time.Until(start.Add(m.At)))
		working.Go(func() { // the origin may be paused
			if accepted[i], errs[i] = p.publish(ctx, i); len(p.Faults) > 0 && ctx.Err() == nil {
				errs[i] = nil // the origin has crashed
			}
		})
		if p.inTurn {
			working.Wait()
			if errs[i] == nil {
				errs[i] = p.waitQuiet(ctx, i+1)
			}
			if errs[i] != nil {
				break
			}
		}
	}
	working.Wait()
	p.isUrgent = make(map[string]bool)
	for i, reply := range accepted {
		p.isUrgent[reply.ID] = p.Messages[i].IsUrgent
	}
	accepted = slices.DeleteFunc(accepted, func(reply wire.PostReply) bool { return reply.ID == "" })
	return accepted, errors.Join(errs...)
}

// dial connects to a node without using p.running, which another goroutine may be changing.
func (p *processes) dial(ctx context.Context, id int) (*client.Client, error) {
	return client.DialWithKey(ctx, p.nodes[id-1].Addr, p.key)
}

// publish gives a message to its origin.
func (p *processes) publish(ctx context.Context, index int) (wire.PostReply, error) {
	m := p.Messages[index]
	accepted, err := request(ctx, m.Origin, func(ctx context.Context) (wire.PostReply, error) {
		c, err := p.dial(ctx, m.Origin)
		if err != nil {
			return wire.PostReply{}, err
		}
		defer c.Close()
		return c.Post(ctx, wire.PostRequest{Text: cmp.Or(m.Text, "m"+strconv.Itoa(index+1)),
			Relays: max(int(m.Relays), 1), Topic: p.Topic, IsUrgent: m.IsUrgent && !p.NoPriority})
	})
	if err != nil {
		return wire.PostReply{}, fmt.Errorf("submit message %d: %w", index+1, err)
	}
	return accepted, nil
}

// aggregate waits until all nodes have the mean of their IDs, but at most for the timeout. For a median,
// which is the same number, it waits until they agree.
func (p *processes) aggregate(ctx context.Context) (real outcome, err error) {
	mean, worst := float64(len(p.clients)+1)/2, 0.0
	err = p.poll(ctx, func() (bool, error) {
		worst, real.estimates = 0, nil
		for _, c := range p.clients {
			s, err := request(ctx, c.Identity().Node, c.Status)
			if err != nil {
				return false, err
			}
			estimate := cmp.Or(s.Estimate, new(float64)) // a node without one is all wrong
			worst = max(worst, math.Abs(*estimate-mean)/mean)
			real.estimates = append(real.estimates, *estimate)
		}
		agree := p.findsMedian() && slices.Min(real.estimates) == slices.Max(real.estimates)
		return agree || worst <= cmp.Or(p.Error, meanTolerance), nil
	})
	if p.findsMedian() {
		real.setRankError()
	}
	real.Set("end_time", time.Since(time.Unix(0, p.running.Record().CreatedNS)).Seconds())
	real.Set("relative_error", worst)
	return real, err
}
