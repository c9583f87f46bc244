package main

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"net"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"time"

	"gossip/internal/base/wait"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/live/load"
	"gossip/internal/model/fault"
	"gossip/internal/real/client"
)

const (
	// window is the number of messages that a client may have sent without a reply.
	window = 64
	// reconnectTimeout limits the wait for a node that is paused, or dead and not yet restarted.
	reconnectTimeout = 30 * time.Second
)

// publish publishes messages at a node until ctx ends. If the node is killed, publish reconnects to the node's new
// process.
func (s *soak) publish(ctx context.Context, node record.Node) error {
	// The plan is for the whole network, and each node publishes its share of the messages.
	plan := load.Plan{Messages: math.MaxInt, Size: s.size, Rate: s.rate}
	next := plan.Source(time.Now(), node.ID-1, s.nodes)

	// countingNext is like next, but counts the messages, and has no more messages once ctx has ended.
	countingNext := func(streaming context.Context) (client.PublishRequest, bool) {
		if ctx.Err() != nil {
			return client.PublishRequest{}, false
		}
		message, more := next(streaming)
		if more {
			s.submitted.Add(1)
		}
		return message, more
	}

	for ctx.Err() == nil {
		c, err := dial(ctx, node.Addr)
		if ctx.Err() != nil {
			return nil
		}
		if err != nil {
			return fmt.Errorf("a client of node %d cannot come back: %w", node.ID, err)
		}
		if err := s.publishOver(ctx, c, node.ID, countingNext); err != nil {
			return err
		}
	}
	return nil
}

// publishOver publishes messages over one connection to a node, until the source ends or the connection breaks. Then
// it closes the connection, and records which messages the node has accepted.
func (s *soak) publishOver(ctx context.Context, c *client.Client, node int, source load.Source) error {
	var accepted []acknowledgement
	var refusal error
	stream := load.Stream{Window: window, ReplyTimeout: reconnectTimeout}
	stream.Answered = func(_ client.PublishRequest, reply wire.PostReply, err error) {
		if err != nil && strings.HasSuffix(err.Error(), "is stopping") {
			return // restart-node is stopping the node, so this refusal is expected
		}
		_, acceptedAt, parseErr := gossip.ParseID(reply.ID)
		if err := cmp.Or(err, parseErr); err != nil {
			refusal = fmt.Errorf("node %d refused a message: %w", node, err)
			return
		}

		s.accepted.Add(1)
		key := gossip.Key{Origin: gossip.NodeID(node), Time: acceptedAt}
		accepted = append(accepted, acknowledgement{Key: key, holders: reply.Holders})
	}

	// The stream ignores the end of ctx, so that it waits for the last replies.
	streamErr := stream.Run(context.WithoutCancel(ctx), c, source)
	_ = c.Close()

	broken := streamErr != nil
	noteErr := s.noteAccepted(accepted, broken)
	return cmp.Or(refusal, noteErr)
}

// dial connects to a node, and retries until it succeeds or reconnectTimeout has passed.
func dial(ctx context.Context, addr string) (*client.Client, error) {
	ctx, cancel := context.WithTimeout(ctx, reconnectTimeout)
	defer cancel()
	for {
		c, err := client.Dial(ctx, addr)
		if err == nil {
			return c, nil
		}
		if !wait.Sleep(ctx, 50*time.Millisecond) {
			return c, err
		}
	}
}

// An acknowledgement is a node's reply that it has accepted a message.
type acknowledgement struct {
	gossip.Key
	holders int // the number of nodes that were known to hold the message
}

// noteAccepted records the messages that a node has accepted over one connection, and whether the connection broke.
func (s *soak) noteAccepted(accepted []acknowledgement, broken bool) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	if broken {
		s.broken++
	}
	for _, a := range accepted {
		if _, twice := s.expected[a.Key]; twice {
			return fmt.Errorf("node %d gave two messages the time %d", a.Origin, a.Time)
		}
		mayBeLost := broken && a.holders <= 1 // the only holder may have been killed
		s.expected[a.Key] = !mayBeLost
	}
	return nil
}

// fault injects a random fault, waits until it is over, and returns its description.
func (s *soak) fault(ctx context.Context) (string, error) {
	kinds := []string{"pause", "partition", "crash", "interrupt", "attack"}
	kind := kinds[s.random.IntN(len(kinds))]
	s.faults++

	node := 1 + s.random.IntN(s.nodes)
	if kind == "crash" || kind == "interrupt" {
		// These faults kill the node, so draw again among the nodes that may be killed.
		killable := s.nodes - s.neverKilled()
		node = s.neverKilled() + 1 + s.random.IntN(killable)
		s.kills++
	}

	switch kind {
	case "interrupt":
		return fmt.Sprint("interrupt restart-node ", node), s.interruptRestart(ctx, node)
	case "attack":
		return fmt.Sprint("attack ", node), s.attack(node)
	}
	return s.timedFault(ctx, kind, node)
}

// timedFault pauses, partitions or crashes a node for a random time, and returns the description of the fault. While
// a crashed node is down, its journal is truncated.
func (s *soak) timedFault(ctx context.Context, kind string, node int) (string, error) {
	const shortest, longest = 2 * time.Second, 5 * time.Second
	length := shortest + time.Duration(s.random.Int64N(int64(longest-shortest)))
	text := fmt.Sprintf("%s %d for %v", kind, node, length.Round(100*time.Millisecond))
	f, err := fault.Parse(text, fault.Clock{})
	if err != nil {
		return "", err
	}
	timeline, err := s.network.Timeline(fault.Plan{f}, s.seed)
	if err != nil {
		return "", err
	}

	var truncateErr error
	err = s.network.RunFaults(ctx, timeline, func(change record.Fault) {
		hasJustCrashed := change.Kind == fault.Down && !change.Over
		if hasJustCrashed {
			truncateErr = s.truncateJournal(node)
		}
	})
	return text, cmp.Or(err, truncateErr)
}

// truncateJournal truncates the journal of a node to a random length.
func (s *soak) truncateJournal(node int) error {
	path := s.network.JournalPath(node)
	info, err := os.Stat(path)
	if err != nil {
		return err
	}
	size := int64(s.random.Float64() * float64(info.Size()))
	return os.Truncate(path, size)
}

// interruptRestart runs the command restart-node, and kills the command at a random moment. The node must be alive
// afterward.
func (s *soak) interruptRestart(ctx context.Context, node int) error {
	killAfter := time.Duration(s.random.IntN(60)) * time.Millisecond
	ctx, cancel := context.WithTimeout(ctx, killAfter)
	defer cancel()
	_ = exec.CommandContext(ctx, s.program, "restart-node", fmt.Sprint(node), "-N", "soak",
		"--state-dir", s.home.Path).Run()

	network, err := s.network.Reload()
	if err != nil {
		return err
	}
	if !network.Alive(node) {
		return fmt.Errorf("node %d is dead after restart-node was killed", node)
	}
	return nil
}

// attack sends a node malformed lines, requests for all messages, and relays whose paths are too long. It reads none of
// the replies.
func (s *soak) attack(node int) error {
	lines := []string{
		"bad line",
		"/MESSAGES:all",
		`/RELAY:64|["x_7", [` + strings.Repeat("1,2,", 5000) + "1]]",
	}
	for _, line := range slices.Repeat(lines, 20) {
		conn, err := net.Dial("tcp", s.network.Record().Nodes[node-1].Addr)
		if err != nil {
			return err
		}
		defer conn.Close() // all connections stay open until the function returns
		fmt.Fprintln(conn, line)
	}
	return nil
}

// killAllAndResume kills all nodes, as a reboot would, and then resumes the network.
func (s *soak) killAllAndResume(ctx context.Context) error {
	nodes, err := s.network.Nodes(ctx)
	if err != nil {
		return err
	}
	for _, node := range nodes {
		if node.State != cluster.NodeRunning {
			return node.Problem
		}
		_ = syscall.Kill(node.PID, syscall.SIGKILL) // the node has just replied, so the PID still belongs to it
	}

	isAlive := func(node cluster.NodeInfo) bool { return s.network.Alive(node.ID) }
	for slices.ContainsFunc(nodes, isAlive) {
		if !wait.Sleep(ctx, 10*time.Millisecond) {
			break
		}
	}
	s.faults++
	s.kills += s.nodes

	resumed, _, err := s.home.Resume(ctx, cluster.ResumeOptions{
		StartOptions: cluster.StartOptions{Network: "soak", EndWithParent: true},
	})
	if err != nil {
		return err
	}
	s.network = resumed
	return nil
}

// neverKilled returns the number of nodes that no fault kills, apart from killAllAndResume at the end. They are the
// first half of the nodes.
func (s *soak) neverKilled() int { return s.nodes / 2 }
