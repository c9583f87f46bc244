package load

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"os"
	"slices"
	"sync"
	"time"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/live/observe"
	"gossip/internal/real/proc"
)

// replyTimeout is how long a node may leave published messages without any reply, before the run checks whether the
// node has stalled. A healthy node can take longer, because it replies only when a peer holds the message too.
const replyTimeout = 4 * time.Second

// A run checks the nodes, publishes messages, waits for them to spread, and counts their deliveries.
type run struct {
	network Network
	note    func(note.Note)
	plan    Plan
	nodes   []*target // the nodes that replied before the load, ascending by ID
	origins []*target // the nodes at which messages are published

	clocks       *cluster.Clocks
	messages     messageTable
	ownCPUBefore time.Duration // the CPU time that this process had used before the load
	ownCPU       time.Duration // the CPU time that this process used during the load
	usage        usage
}

// Run publishes messages in a network, and measures the network until all messages have arrived or ctx ends.
func Run(ctx context.Context, network Network, p Plan, notify func(note.Note)) (Result, error) {
	if err := network.Record().SpreadsMessages(); err != nil {
		return Result{}, err
	}

	p.isRandom = network.Record().NodeSettings().Compress
	r := &run{network: network, note: notify, plan: p, messages: messageTable{}}
	room, err := r.checkNodes(ctx)
	if err != nil {
		return Result{}, err
	}
	if r.plan, err = p.fit(network.Record().ProtocolInfo(), len(r.nodes), room); err != nil {
		return Result{}, err
	}

	if err := observe.GuardAgainstFreeze(ctx, r.measure); err != nil {
		return Result{}, err
	}
	return r.result(ctx.Err() != nil), nil
}

// checkNodes reads the state of the nodes before the load, and leaves out those that do not reply. It
// returns how many more messages each node can store, within its store limit and the memory of the machine.
func (r *run) checkNodes(ctx context.Context) (room int, err error) {
	infos, err := r.network.Nodes(ctx)
	if err != nil {
		return 0, err
	}
	if r.network.Record().NodeSettings().Retain > 0 {
		r.note(note.Newf("messages that the nodes discard during the run (--retain) count as missing"))
	}

	storeLimit := cmp.Or(r.network.Record().NodeSettings().StoreLimit, gossip.DefaultStoreLimit)
	bytesPerMessage := storedSize(r.plan.Size)
	storeCapacity := int64(math.MaxInt32) // the number of messages that still fit into the fullest store
	for _, info := range r.withoutByzantine(infos) {
		if info.State != cluster.NodeRunning {
			if info.ID == r.plan.From {
				return 0, info.Problem
			}
			r.note(note.Newf("node %d is %s and is excluded", info.ID, info.State))
			continue
		}

		n := &target{
			id:            info.ID,
			pid:           info.PID,
			trafficBefore: info.Status.Traffic,
			fetched:       info.Messages + info.Status.Forgotten,
		}
		freeBytes := max(storeLimit-info.Status.StoredBytes, 0)
		storeCapacity = min(storeCapacity, freeBytes/bytesPerMessage)
		r.nodes = append(r.nodes, n)
		if r.plan.From == 0 || r.plan.From == n.id {
			r.origins = append(r.origins, n)
		}
	}

	if len(r.origins) == 0 {
		return 0, problem.Newf(problem.TimedOut, "no node responds").WithCommand(text.ListNodes())
	}

	bytesAtAllNodes := bytesPerMessage * int64(len(r.nodes))
	memoryCapacity := proc.MemoryAvailable() / bytesAtAllNodes
	return int(min(storeCapacity, memoryCapacity)), nil
}

// storedSize estimates how many bytes a message takes at one node: a fifth more than its text, and a fixed overhead.
func storedSize(textSize int) int64 {
	const overhead = 700 // the bookkeeping, and the paths by which the message came
	return overhead + int64(textSize)*6/5
}

// withoutByzantine leaves out the Byzantine nodes, except for the node that the plan names as the origin. If no
// node is honest, it keeps all nodes.
func (r *run) withoutByzantine(infos []cluster.NodeInfo) []cluster.NodeInfo {
	rec := r.network.Record()
	byzantine := slices.DeleteFunc(rec.Byzantine(), func(id int) bool { return id == r.plan.From })
	if len(byzantine) == 0 || len(byzantine) == len(infos) {
		return infos
	}
	r.note(note.Newf("%s Byzantine and not counted", text.NodesAre(byzantine)))
	return slices.DeleteFunc(infos, func(n cluster.NodeInfo) bool { return slices.Contains(byzantine, n.ID) })
}

// measure publishes the messages, waits for them, and counts their deliveries. If ctx ends, the messages that
// were accepted until then still count.
func (r *run) measure(ctx context.Context) error {
	timeoutStart, err := r.publishAll(ctx)
	if err != nil {
		return err
	}

	if ctx.Err() == nil {
		broken := func(n *target) error { return n.broken }
		warnByReason(r.note, "no longer being sent messages", r.origins, broken)
	}
	warnByReason(r.note, "refusing messages", r.origins, func(n *target) error { return n.refusal })

	if r.plan.Patient && r.network.Record().ProtocolInfo().Waits {
		timeoutStart = r.awaitTimers(ctx)
	}
	if err := r.collect(ctx, timeoutStart.Add(r.plan.Timeout)); err != nil {
		return err
	}

	r.warnOfFailedNodes()
	if len(r.messages) == 0 && ctx.Err() == nil {
		return r.noneAccepted()
	}
	return nil
}

// warnOfFailedNodes names the nodes that have exited or failed to reply during the load.
func (r *run) warnOfFailedNodes() {
	var exited []int
	for _, n := range r.nodes {
		switch {
		case !r.usage.live[n.id]:
			exited = append(exited, n.id)
		case n.err != nil:
			r.note(note.Warningf("%s", n.err.Error()))
		}
	}

	if len(exited) > 0 {
		r.note(note.Warningf("%s exited during the benchmark; only live nodes count", text.Nodes(exited)))
	}
}

// awaitTimers waits until no node has messages pending, and returns the time at which the wait ended.
func (r *run) awaitTimers(ctx context.Context) time.Time {
	// One moment without pending messages is not enough, because an announcement may be in flight at that moment.
	const calm = 2 * time.Second
	r.note(note.Newf("waiting for the timers of the protocol; --timeout sets a limit"))

	ctx, cancel := context.WithTimeout(ctx, observe.MaxPendingWait)
	defer cancel()
	observe.AwaitNonePending(ctx, r.network, calm)
	return time.Now()
}

// publishAll publishes the messages at their origins. It returns the time of the last reply, or the end of the
// plan's time limit if that is earlier.
func (r *run) publishAll(ctx context.Context) (end time.Time, err error) {
	clients := make([]Node, len(r.origins))
	for i, n := range r.origins {
		if clients[i], err = r.network.Dial(ctx, n.id); err != nil {
			return time.Time{}, err
		}
		defer clients[i].Close()
	}

	r.clocks = r.network.Clocks(ctx)
	used := r.network.ProcessorTimes()
	for _, n := range r.nodes {
		n.cpuBefore = used[n.id]
	}
	r.ownCPUBefore = proc.ProcessorTime(os.Getpid())

	begin := time.Now()
	if r.plan.limit > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, r.plan.limit)
		defer cancel()
	}

	var all sync.WaitGroup
	for i, n := range r.origins {
		messages := r.plan.Source(begin, i, len(r.origins))
		all.Go(func() { n.publish(ctx, r.network, clients[i], r.plan, messages, begin) })
	}
	all.Wait()

	// m.Time is on the clock of the message's origin, and is part of m.Key. Deliveries name a message by that time, so
	// add the message to the table first, and only then convert m.Time to this machine's clock.
	for _, n := range r.origins {
		for i := range n.accepted {
			m := &n.accepted[i]
			r.messages[m.Key] = m
			m.Time = r.clocks.Convert(n.id, m.Time)
		}
	}

	end = time.Now()
	limitEnd := begin.Add(r.plan.limit)
	if r.plan.limit > 0 && end.After(limitEnd) {
		end = limitEnd
	}
	return end, nil
}

// warnByReason writes one warning for each group of nodes for which errorOf returns the same error. what says what
// the nodes are doing, such as "refusing messages".
func warnByReason(notify func(note.Note), what string, all []*target, errorOf func(*target) error) {
	const maxReasons = 10   // in a large network, each node may have its own reason
	const otherReasons = "" // stands for all reasons beyond the first maxReasons

	var reasons []string // in the order of first appearance
	nodesByReason := make(map[string][]int)
	for _, n := range all {
		err := errorOf(n)
		if err == nil {
			continue
		}

		reason := err.Error()
		if nodesByReason[reason] == nil { // the reason is not listed yet
			if len(reasons) < maxReasons {
				reasons = append(reasons, reason)
			} else {
				reason = otherReasons
			}
		}
		nodesByReason[reason] = append(nodesByReason[reason], n.id)
	}

	for _, reason := range reasons {
		notify(note.Warningf("%s %s: %s", text.NodesAre(nodesByReason[reason]), what, reason))
	}
	if others := nodesByReason[otherReasons]; others != nil {
		notify(note.Warningf("%s %s, for other reasons", text.NodesAre(others), what))
	}
}

// noneAccepted is the error when no node is known to have accepted a message.
func (r *run) noneAccepted() error {
	refused, unanswered := 0, 0
	for _, n := range r.origins {
		refused += n.refused
		unanswered += n.unanswered
	}

	err := problem.Newf(problem.Failed, "no node accepted a message").WithCommand(text.ListNodes())
	switch {
	case unanswered > 0:
		err.Kind = problem.TimedOut
		err.Text = fmt.Sprintf("no node acknowledged a message: up to %s may have been accepted",
			text.Count(unanswered, "message"))
	case refused > 0:
		err.Text = fmt.Sprintf("no node accepted a message: %s refused", text.CountWere(refused, "message"))
	}
	return err
}

// collect waits for the messages, measures the usage, and fetches the deliveries. A node can only wait for a
// number of messages, so other clients' messages can end its wait too early. In that case collect waits again.
func (r *run) collect(ctx context.Context, deadline time.Time) error {
	fetching := context.WithoutCancel(ctx) // an interrupted run still counts the deliveries
	for _, n := range r.nodes {
		n.missing = len(r.messages)
	}

	for {
		var all sync.WaitGroup
		for _, n := range r.nodes {
			if n.err == nil {
				all.Go(func() { n.await(ctx, r.network, deadline) })
			}
		}
		all.Wait()

		r.ownCPU = proc.ProcessorTime(os.Getpid()) - r.ownCPUBefore
		if err := r.waitForRelays(ctx); err != nil {
			return err
		}
		r.countDeliveries(fetching)

		lacksMessages := func(n *target) bool { return n.missing != 0 && n.err == nil }
		mustWait := slices.ContainsFunc(r.nodes, lacksMessages)
		timedOut := !time.Now().Before(deadline)
		if !mustWait || ctx.Err() != nil || timedOut {
			return nil
		}
	}
}

// countDeliveries fetches and counts the new deliveries of all nodes that reply. Only live nodes count. So if
// a node has crashed or restarted since its deliveries were counted, the count starts over.
func (r *run) countDeliveries(ctx context.Context) {
	r.fetchDeliveries(ctx)

	countedProcessEnded := func(n *target) bool {
		return n.countedPID != 0 && (!r.usage.live[n.id] || n.pid != n.countedPID)
	}
	if !slices.ContainsFunc(r.nodes, countedProcessEnded) {
		return
	}

	r.messages.forgetDeliveries()
	for _, n := range r.nodes {
		n.countedPID = 0
		n.fetched = 0
		n.lastFetchedNS = 0
		n.missing = len(r.messages)
	}
	r.fetchDeliveries(ctx)
}

func (r *run) fetchDeliveries(ctx context.Context) {
	for _, n := range r.nodes {
		if n.err == nil && r.usage.live[n.id] {
			deliveries := n.fetch(ctx, r.network, r.clocks)
			n.missing -= r.messages.add(n.id, deliveries)
			n.countedPID = cmp.Or(n.countedPID, n.pid)
		}
	}
}
