package cluster

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
)

// Timeline lists the changes that the faults of a plan make to this network. Random nodes and hubs are drawn from
// the nodes that are alive now.
func (n *Network) Timeline(plan fault.Plan, seed uint64) (fault.Timeline, error) {
	if err := n.record.CheckLies(plan); err != nil {
		return nil, err
	}
	for _, f := range plan {
		if err := n.checkTargets(f); err != nil {
			return nil, problem.Wrap(err, "fault %q", f.Typed())
		}
	}

	// Package fault assumes that the nodes 1 to lastID all run and are honest. To tell it otherwise, put faults before
	// the plan that lead to the actual state. Each such fault adds one change to the start of the timeline, and these
	// changes are cut off at the end of this function.
	lastID := n.record.Nodes[len(n.record.Nodes)-1].ID
	existing := n.existingFaults(plan, lastID)
	whole := slices.Concat(existing, plan).DrawingLive().WithDegrees(n.record.Degree)
	line, err := whole.Timeline(lastID, seed)
	if err != nil {
		return nil, err
	}

	isSlow := func(c fault.Change) bool { return c.Kind == fault.Slow }
	if slices.ContainsFunc(line, isSlow) && n.record.LongestLatency() == 0 {
		return nil, problem.Usagef("a slow fault multiplies the latency, but the links have none").
			Offer("add a latency first, for example", "fault", "--latency", "50ms")
	}
	return line[len(existing):], nil
}

// existingFaults describes the current state of the nodes as at most two faults. One crashes the nodes that are dead
// or removed. The other marks the nodes that are already Byzantine, and is included only if plan has a Byzantine fault.
func (n *Network) existingFaults(plan fault.Plan, lastID int) fault.Plan {
	crashed := fault.Change{Kind: fault.Down}
	misbehaving := fault.Change{Kind: fault.Drop}
	for id := 1; id <= lastID; id++ {
		if !n.Alive(id) {
			crashed.Nodes = append(crashed.Nodes, id)
		} else if n.record.Conduct(id) != gossip.Honest && slices.ContainsFunc(plan, fault.Fault.IsByzantine) {
			misbehaving.Nodes = append(misbehaving.Nodes, id)
		}
	}

	// A fault.Fault can be made only by parsing a text. Parse fails for a change without nodes, which is then skipped.
	var existing fault.Plan
	for _, c := range []fault.Change{crashed, misbehaving} {
		if f, err := fault.Parse(c.String(), fault.Clock{}); err == nil {
			existing = append(existing, f)
		}
	}
	return existing
}

// RunFaults makes the changes of a timeline, each at its time. After the last change, it waits for the links of
// restarted nodes. Faults without an end stay in force. If a change fails or ctx ends, RunFaults undoes the faults that
// it has begun. It calls onChange whenever a fault begins or ends.
//
// The clock starts after the changes at time 0 are made, so that a slow disk does not shorten those faults.
//
// A Network is for one goroutine at a time. While RunFaults runs, other goroutines need their own from Network.Reload.
func (n *Network) RunFaults(ctx context.Context, line fault.Timeline, onChange func(record.Fault)) error {
	return n.RunFaultsWithNotice(ctx, line, func(fault.Change) {}, onChange)
}

// RunFaultsWithNotice is like RunFaults, and also calls onDue just before it makes each change.
func (n *Network) RunFaultsWithNotice(ctx context.Context, line fault.Timeline, onDue func(fault.Change),
	onChange func(record.Fault)) (err error) {
	if err := n.checkDatagramFaults(line); err != nil {
		return err
	}

	before := n.record.Clone()
	start := time.Now()
	run := start.UnixNano() // marks the faults of this call, see record.Fault.Run
	changeAndReport := func(ctx context.Context, isOver func(record.Fault) bool, begin ...record.Fault) error {
		changed, err := n.changeFaults(ctx, isOver, begin...)
		for _, f := range changed {
			onChange(f)
		}

		catchUpErr := n.catchUpAfterCuts(context.WithoutCancel(ctx), changed)
		return cmp.Or(err, catchUpErr)
	}
	defer func() {
		if err != nil {
			undoErr := changeAndReport(context.WithoutCancel(ctx), func(f record.Fault) bool { return f.Run == run })
			err = cmp.Or(undoErr, context.Cause(ctx), err)
		}
	}()

	for i, c := range line {
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(time.Until(start.Add(c.At))):
		}
		onDue(c)

		// A change ends the entry that its fault has in the record, if there is one. It may also begin a new entry.
		begin, isFirst := faultsBegunBy(line, i, run)
		isThisFault := func(f record.Fault) bool { return f.Run == run && f.Number == c.Number }
		if err := changeAndReport(ctx, isThisFault, begin...); err != nil {
			return err
		}
		oldNodesWouldIgnore := c.IsOnUDP || c.Delay > 0
		if isFirst && oldNodesWouldIgnore && n.hasOldNodes(ctx) {
			return oldNodesError(begin[0].Quoted())
		}

		if c.At == 0 {
			start = time.Now()
		}
		// A reset or a restart has no duration, so its entry ends at once.
		if c.Kind.IsInstant() {
			if _, err := n.changeFaults(ctx, isThisFault); err != nil {
				return err
			}
		}
	}
	if err := context.Cause(ctx); err != nil {
		return err
	}

	n.awaitRestarted(ctx, before)
	if line.HasEffect(fault.ReopensLinks) {
		n.AwaitMeshes(ctx)
	}
	return nil
}

// faultsBegunBy returns what the change line[i] adds to the record: one fault, or none if the change only ends a fault.
// Each occurrence of a repeating fault gets its own record. isFirst says that line[i] is the first change of its fault.
func faultsBegunBy(line fault.Timeline, i int, run int64) (begin []record.Fault, isFirst bool) {
	c := line[i]
	isOfSameFault := func(other fault.Change) bool { return other.Number == c.Number }
	isFirst = !slices.ContainsFunc(line[:i], isOfSameFault)
	beginsOccurrence := c.Kind.End() != 0 // End is Up for Down, for example, but 0 for Up
	if !isFirst && !beginsOccurrence {
		return nil, false
	}

	isTimed := slices.ContainsFunc(line[i+1:], isOfSameFault)
	return []record.Fault{{Name: c.Fault(), Text: c.String(), Change: c, Run: run, IsTimed: isTimed}}, isFirst
}

// changeFaults ends the faults that isOver selects, and begins the given ones. It informs the nodes whose links change,
// and ends, suspends, resumes or starts processes. It returns the faults that have begun or ended.
func (n *Network) changeFaults(ctx context.Context, isOver func(record.Fault) bool, begin ...record.Fault) (
	changed []record.Fault, err error) {
	err = n.update(ctx, func() error {
		ctx := context.WithoutCancel(ctx) // an interrupt must not leave the change incomplete
		before, next := n.record.Clone(), n.record.Clone()
		endedOrBegun := next.ReplaceFaults(isOver, n.withCurrentNodes(begin), time.Now())

		crashed := onlyIn(&next, &before, fault.Down)
		paused := onlyIn(&next, &before, fault.Pause)
		resumed := onlyIn(&before, &next, fault.Pause)
		afterCrash := onlyIn(&before, &next, fault.Down) // the nodes whose crash fault ends
		onRequest := onlyIn(&next, &before, fault.Up)    // the nodes that a new fault restarts
		restarted := append(afterCrash, onRequest...)

		survives := func(id int) bool { return n.Alive(id) && !next.InFault(fault.Down, id) }
		if !slices.ContainsFunc(n.record.IDs(), survives) {
			return problem.Usagef("this would leave no node alive").
				WithHint("stop-network ends all nodes").Offer("to suspend them instead", "fault", "pause all")
		}

		signaled := slices.Concat(crashed, paused, resumed)
		affected := slices.Concat(signaled, restarted)
		err := cmp.Or(n.checkReachable(affected...), n.checkSignals(signaled))
		if err != nil {
			return nothingChanged(ctx, err)
		}

		// A crash or a pause concerns only its own nodes. Any other fault may concern a link that a client has added.
		asked := sortedSet(affected)
		if slices.ContainsFunc(endedOrBegun, record.Fault.ChangesLinks) {
			asked = n.record.IDs()
		}
		infos := n.adoptWithPeers(ctx, asked)

		if err := n.startAgain(ctx, restarted); err != nil {
			return err // the crash stays on record, so that heal can try again
		}
		next.Nodes = slices.Clone(n.record.Nodes) // with the new processes, and the adopted peers and topics
		if n.record.Format == record.TopicsFormat {
			next.Format = max(next.Format, record.TopicsFormat)
		}
		next.EndOutage(restarted...)
		markChangedConditions(&n.record, &next, infos)

		err = n.signal(resumed, unix.SIGCONT)
		if err == nil {
			err = n.saveRecord(next)
		}
		if err != nil {
			undoErr := n.reconcile(ctx) // puts the old faults in force again
			return errors.Join(nothingChanged(ctx, err), undoErr)
		}
		changed = endedOrBegun

		crashSignal := unix.SIGKILL
		if slices.ContainsFunc(begin, func(f record.Fault) bool { return f.IsOrderly }) {
			crashSignal = unix.SIGTERM
		}
		crashErr := n.signal(crashed, crashSignal)
		_, informErr := n.inform(ctx, n.notInformed()) // before the pause, because a suspended node cannot be informed
		if informErr != nil {
			informErr = problem.WithHint(informErr, "when the node answers again, any command sends it the change")
		}
		pauseErr := n.signal(paused, unix.SIGSTOP)
		return cmp.Or(crashErr, pauseErr, informErr)
	})
	return changed, err
}

// markChangedConditions makes the conditions pending at those of the given nodes that have a link whose conditions
// differ between the two records.
func markChangedConditions(before, next *record.Network, infos []NodeInfo) {
	for _, info := range infos {
		peers := slices.Concat(before.PeersToSend(info.ID), next.PeersToSend(info.ID))
		for _, reported := range info.Status.Peers {
			peers = append(peers, reported.Peer)
		}

		if !slices.Equal(before.WithConditions(info.ID, peers), next.WithConditions(info.ID, peers)) {
			next.PendingOf(info.ID).Conditions = true
		}
	}
}

// onlyIn lists the nodes that are subject to a fault of the given kind in rec, but not in other.
func onlyIn(rec, other *record.Network, kind fault.ChangeKind) []int {
	return slices.DeleteFunc(rec.NodesInFault(kind), func(id int) bool { return other.InFault(kind, id) })
}

// withCurrentNodes updates the nodes of faults that begin now. The timeline has resolved "all" and "rest" to lists of
// nodes, but more nodes may qualify by now, and these are added. A restart gains only nodes that are down. A crash, a
// pause and a reset gain only nodes that are not down.
func (n *Network) withCurrentNodes(begin []record.Fault) (current []record.Fault) {
	isDown := func(id int) bool { return n.record.InFault(fault.Down, id) || !n.Alive(id) }
	for _, f := range begin {
		ids := n.record.IDs()
		switch {
		case !f.NodesGrow:
			// f.Nodes gains nothing, so skip the filters below, which inspect every process.
		case f.Kind == fault.Up:
			ids = slices.DeleteFunc(ids, func(id int) bool { return !isDown(id) })
		case f.Kind.HasEffect(fault.SilencesNodes), f.Kind == fault.Reset:
			ids = slices.DeleteFunc(ids, isDown)
		}
		current = append(current, f.Including(ids...))
	}
	return current
}

// Kill ends the processes of nodes. Unlike a crash fault, it records nothing, and so takes effect at once.
func (n *Network) Kill(ids []int) error { return n.signal(ids, unix.SIGKILL) }
