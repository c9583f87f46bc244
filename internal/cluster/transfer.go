package cluster

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/base/wait"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/model/link"
)

// showProgress passes a line to StateDir.Progress.
func (n *Network) showProgress(line string) {
	if n.stateDir.Progress != nil {
		n.stateDir.Progress(line)
	}
}

// handoverProgress returns a function that shows the progress of a node's handover.
func (n *Network) handoverProgress(id int) host.Progress {
	return func(sent int) {
		if sent == 0 {
			n.showProgress(fmt.Sprintf("node %d is waiting for its peers to take its data", id))
		} else {
			n.showProgress(fmt.Sprintf("node %d has handed over %s", id, text.Count(sent, "message")))
		}
	}
}

// awaitCatchUp waits until new processes have fetched the messages and the shared state of their peers, for as long as
// they make progress, and warns of a node that has not fetched everything. The caller need not hold the lock. The nodes
// go on fetching if the wait ends early.
func (n *Network) awaitCatchUp(ctx context.Context, ids ...int) {
	defer n.showProgress("")
	for _, id := range ids { // the nodes work in parallel, so this takes about as long as the slowest one
		node, _ := n.record.Node(id)
		if isComplete := n.followCatchUp(ctx, node); !isComplete {
			return
		}
		n.warnIfIncomplete(ctx, node)
	}
}

// followCatchUp implements awaitCatchUp for one node. It warns and reports false if it gives up.
func (n *Network) followCatchUp(ctx context.Context, node record.Node) (isComplete bool) {
	const pollInterval = 20 * time.Millisecond
	status := n.snapshot(ctx, node).Status
	if !status.CatchingUp {
		return true
	}
	goal, patience := n.catchUpGoal(ctx, status)

	var most holdings
	progressAt := time.Now()
	for status.CatchingUp {
		messages := messagesFor(status.Topics, status)
		if messages >= goal.messages && status.StateBytes >= goal.stateBytes {
			break
		}

		// Growth beyond the goal comes from new writes, which may never end.
		held := holdings{
			messages:   min(messages, goal.messages),
			stateBytes: min(status.StateBytes, goal.stateBytes) + status.FetchedBytes,
		}
		if grown := most.atLeast(held); grown != most {
			most = grown
			progressAt = time.Now()
		}
		n.showProgress(fmt.Sprintf("node %d has fetched %s", node.ID, held.outOf(goal)))

		hasStalled := time.Since(progressAt) > patience
		if hasStalled || !wait.Sleep(ctx, pollInterval) {
			n.showProgress("")
			n.stateDir.warnf("node %d has fetched only %s so far, and keeps trying", node.ID, held.outOf(goal))
			return false
		}
		status = n.snapshot(ctx, node).Status
	}
	return true
}

// catchUpGoal returns the most that a reachable peer of a node holds, and how long the node may go without progress.
func (n *Network) catchUpGoal(ctx context.Context, status wire.Status) (goal holdings, patience time.Duration) {
	var peers []int
	var pause time.Duration
	for _, p := range status.Peers {
		if p.Link == wire.LinkUp && p.Loss < 1 && n.CheckNode(p.ID) == nil {
			peers = append(peers, p.ID)
			pause = max(pause, link.ReconciliationPause(p.Conditions))
		}
	}

	return n.mostHeldBy(ctx, peers, status.Topics), statedir.StallTimeout() + pause
}

// mostHeldBy returns the most that one of the given nodes holds for a subscriber of some topics. A node that
// does not reply holds nothing.
func (n *Network) mostHeldBy(ctx context.Context, ids []int, topics []string) (most holdings) {
	infos, _ := n.snapshots(ctx, ids)
	for _, info := range infos {
		most = most.atLeast(holdings{messagesFor(topics, info.Status), info.Status.StateBytes})
	}
	return most
}

// messagesFor counts the messages of a node that a subscriber of some topics would store.
func messagesFor(topics []string, holder wire.Status) int {
	count := holder.Messages
	for topic, messages := range holder.TopicMessages {
		if !slices.Contains(topics, topic) {
			count -= messages
		}
	}
	return count
}

// fetchesMessages reports whether a node asks a peer for the messages that it lacks when their link comes up.
func (n *Network) fetchesMessages() bool { return n.record.Durable || n.record.ProtocolInfo().Reliable }

// warnIfIncomplete warns if something has kept a node from fetching all messages of its peers. A catch-up ends
// without noticing that. A lower count alone proves nothing, because messages may be in flight or about to expire.
func (n *Network) warnIfIncomplete(ctx context.Context, node record.Node) {
	if !n.fetchesMessages() {
		return
	}

	info := n.snapshot(ctx, node)
	peers := slices.DeleteFunc(info.Peers, func(id int) bool { return n.CheckNode(id) != nil })
	isSeparated := func(peer int) bool { return n.record.Conditions(node.ID, peer).Separated }
	dropsPackets := func(peer int) bool {
		to, from := n.record.Conditions(node.ID, peer), n.record.Conditions(peer, node.ID)
		return to.Loss > 0 || from.Loss > 0 || n.record.Conduct(peer).Forwarding() != gossip.Honest
	}

	var obstacle string
	switch {
	case info.Full:
		obstacle = "its store is full"
	case slices.ContainsFunc(peers, isSeparated):
		obstacle = "a partition separates it from a peer until it is healed"
	case slices.ContainsFunc(peers, dropsPackets):
		obstacle = "its links lose packets"
	default:
		return
	}

	held := holdings{messages: messagesFor(info.Topics, info.Status)}
	if most := n.mostHeldBy(ctx, peers, info.Topics); held.messages < most.messages {
		n.showProgress("")
		n.stateDir.warnf("node %d has fetched only %s; %s", node.ID, held.outOf(most), obstacle)
	}
}

// IsBehind reports whether a node with the given status has fewer messages than a peer from which it has yet to fetch
// them. That is any reachable peer during a catch-up, and a peer whose link has yet to come up.
func (n *Network) IsBehind(ctx context.Context, status wire.Status) bool {
	var peers []int
	for _, p := range status.Peers {
		awaitsLink := p.Link != wire.LinkUp && n.fetchesMessages()
		isReachable := !p.Separated && p.Loss < 1 && n.CheckNode(p.ID) == nil
		if isReachable && (status.CatchingUp || awaitsLink) {
			peers = append(peers, p.ID)
		}
	}
	return messagesFor(status.Topics, status) < n.mostHeldBy(ctx, peers, status.Topics).messages
}

// holdings is an amount of data at a node.
type holdings struct {
	messages   int
	stateBytes int64
}

func (h holdings) atLeast(other holdings) holdings {
	return holdings{max(h.messages, other.messages), max(h.stateBytes, other.stateBytes)}
}

// outOf describes the part of the goal that is not reached yet, such as "512 of 2,000 messages".
func (h holdings) outOf(goal holdings) string {
	if h.messages < goal.messages {
		return text.Thousands(h.messages) + " of " + text.Count(goal.messages, "message")
	}
	return text.RoundSize(h.stateBytes) + " of shared state"
}
