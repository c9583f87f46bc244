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
	window = 64 // messages of each client without a reply
	// reconnectTimeout limits the wait for a node that is suspended, or dead and not restarted yet.
	reconnectTimeout = 30 * time.Second
)

// publish publishes messages at a node until ctx ends. After the node was killed, it goes on with the new
// process.
func (s *soak) publish(ctx context.Context, node record.Node) error {
	plan := load.Plan{Messages: math.MaxInt, Size: s.size, Rate: s.rate}
	next := plan.Source(time.Now(), node.ID-1, s.nodes)
	counted := func(streaming context.Context) (message client.PublishRequest, more bool) {
		if ctx.Err() == nil {
			message, more = next(streaming)
		}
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
		var accepted []acknowledgement
		var refusal error
		stream := load.Stream{Window: window, ReplyTimeout: reconnectTimeout}
		stream.Answered = func(_ client.PublishRequest, a wire.PostReply, err error) {
			if err != nil && strings.HasSuffix(err.Error(), "is stopping") { // for restart-node
				return
			}
			_, ns, strange := gossip.ParseID(a.ID)
			if err = cmp.Or(err, strange); err != nil {
				refusal = fmt.Errorf("node %d refused a message: %w", node.ID, err)
				return
			}
			s.accepted.Add(1)
			accepted = append(accepted,
				acknowledgement{gossip.Key{Origin: gossip.NodeID(node.ID), Time: ns}, a.Holders})
		}
		broken := stream.Run(context.WithoutCancel(ctx), c, counted) // also waits for the last replies
		_ = c.Close()
		if err := cmp.Or(refusal, s.noteAccepted(accepted, broken != nil)); err != nil {
			return err
		}
	}
	return nil
}

// dial connects to a node as soon as that is possible.
func dial(ctx context.Context, addr string) (*client.Client, error) {
	ctx, cancel := context.WithTimeout(ctx, reconnectTimeout)
	defer cancel()
	for {
		c, err := client.Dial(ctx, addr)
		if err == nil || !wait.Sleep(ctx, 50*time.Millisecond) {
			return c, err
		}
	}
}

type acknowledgement struct {
	gossip.Key
	holders int
}

// noteAccepted records what a node accepted over one connection, and whether that broke.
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
		s.expected[a.Key] = !broken || a.holders > 1
	}
	return nil
}

// fault lets something random go wrong for a while, and describes it.
func (s *soak) fault(ctx context.Context) (string, error) {
	const shortest, longest = 2 * time.Second, 5 * time.Second
	kind := []string{"pause", "partition", "crash", "interrupt", "attack"}[s.random.IntN(5)]
	s.faults++
	node := 1 + s.random.IntN(s.nodes)
	if kind == "crash" || kind == "interrupt" {
		node = s.neverKilled() + 1 + s.random.IntN(s.nodes-s.neverKilled())
		s.kills++
	}
	switch kind {
	case "interrupt":
		return fmt.Sprint("interrupt restart-node ", node), s.interruptRestart(ctx, node)
	case "attack":
		return fmt.Sprint("attack ", node), s.attack(node)
	}
	length := shortest + time.Duration(s.random.Int64N(int64(longest-shortest)))
	text := fmt.Sprintf("%s %d for %v", kind, node, length.Round(100*time.Millisecond))
	f, err := fault.Parse(text, fault.Clock{})
	if err != nil {
		return "", err
	}
	line, err := s.network.Timeline(fault.Plan{f}, s.seed)
	if err != nil {
		return "", err
	}
	var cutting error
	err = s.network.RunFaults(ctx, line, func(f record.Fault) {
		if f.Kind == fault.Down && !f.Over {
			cutting = s.cutJournal(node)
		}
	})
	return text, cmp.Or(err, cutting)
}

func (s *soak) cutJournal(node int) error {
	path := s.network.JournalPath(node)
	info, err := os.Stat(path)
	if err != nil {
		return err
	}
	return os.Truncate(path, int64(s.random.Float64()*float64(info.Size())))
}

// interruptRestart kills restart-node at a random moment. The node must live afterwards.
func (s *soak) interruptRestart(ctx context.Context, node int) error {
	ctx, cancel := context.WithTimeout(ctx, time.Duration(s.random.IntN(60))*time.Millisecond)
	defer cancel()
	_ = exec.CommandContext(ctx, s.program, "restart-node", fmt.Sprint(node), "-N", "soak",
		"--state-dir", s.home.Path).Run()
	now, err := s.network.Reload()
	if err == nil && !now.Alive(node) {
		err = fmt.Errorf("node %d is dead after restart-node was killed", node)
	}
	return err
}

// attack sends a node bad lines and paths that are too long, and reads no replies.
func (s *soak) attack(node int) error {
	lines := []string{"bad line", "/MESSAGES:all",
		`/RELAY:64|["x_7", [` + strings.Repeat("1,2,", 5000) + "1]]"}
	for _, line := range slices.Repeat(lines, 20) {
		conn, err := net.Dial("tcp", s.network.Record().Nodes[node-1].Addr)
		if err != nil {
			return err
		}
		defer conn.Close()
		fmt.Fprintln(conn, line)
	}
	return nil
}

// killAllAndResume does to the network what a reboot would.
func (s *soak) killAllAndResume(ctx context.Context) error {
	nodes, err := s.network.Nodes(ctx)
	if err != nil {
		return err
	}
	for _, node := range nodes {
		if node.State != cluster.NodeRunning {
			return node.Problem
		}
		_ = syscall.Kill(node.PID, syscall.SIGKILL) // it has just replied, so it is ours
	}
	isAlive := func(node cluster.NodeInfo) bool { return s.network.Alive(node.ID) }
	for slices.ContainsFunc(nodes, isAlive) && wait.Sleep(ctx, 10*time.Millisecond) {
	}
	s.faults, s.kills = s.faults+1, s.kills+s.nodes
	resumed, _, err := s.home.Resume(ctx, cluster.ResumeOptions{
		StartOptions: cluster.StartOptions{Network: "soak", EndWithParent: true}})
	if err == nil {
		s.network = resumed
	}
	return err
}

// neverKilled is the number of nodes that are not killed before the end: the first half.
func (s *soak) neverKilled() int { return s.nodes / 2 }
