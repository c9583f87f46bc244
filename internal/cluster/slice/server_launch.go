package slice

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
)

// bind begins a launch. The nodes listen on the address at which the command has reached this host.
func (c *serverConn) bind(ctx context.Context, q request) (bound host.Bound, err error) {
	if q.Record == nil || len(q.IDs) == 0 || c.launch != nil {
		return bound, errors.New(
			"invalid bind request: no nodes are given, or a launch is already in progress")
	}

	select {
	case c.launching <- struct{}{}: // closeLaunch releases the semaphore
	case <-time.After(statedir.LockWait):
		return bound, &problem.Error{Kind: problem.Busy, Text: "its slice is busy starting other nodes",
			Hint: "try again, and check that no slice is listed twice"}
	}

	q.Record.Host, _, _ = net.SplitHostPort(c.conn.LocalAddr().String())
	err = c.switchTo(q.Record, q.IDs)
	if err == nil {
		local, _ := c.current(q.StartID)
		next := c.localize(q.Record)
		c.launch, bound, err = local.Bind(ctx, next, q.IDs)
	}
	if err != nil {
		<-c.launching
	}
	return bound, err
}

// switchTo prepares the slice for the start of the network that next describes. It does nothing if the slice already
// serves that start. It fails if nodes of the previous start still run.
func (s *server) switchTo(next *record.Network, ids []int) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if next.StartID == s.record.StartID {
		return nil
	}

	nodes := slices.Collect(maps.Values(s.nodes))
	if live := liveProcesses(nodes); len(live) > 0 {
		return &problem.Error{Kind: problem.Busy,
			Text: "its slice still runs " + text.Count(len(live), "node") + " from another " +
				"start of the network",
			Hint: "stop that network where it was started, or stop the slice, which " +
				"also stops its nodes"}
	}
	if err := host.CheckCapacity(next, ids); err != nil {
		return err
	}

	// Remove the files of the previous start, except the journals. The journals stay until a command says that nobody
	// will resume the network from them.
	if !next.Resumed {
		if err := s.dir.Empty(s.dir.JournalDirs()...); err != nil {
			return err
		}
	}
	clear(s.nodes)
	s.record.StartID = next.StartID
	return nil
}

// handleLaunch carries out the steps of a launch that follow the bind.
func (c *serverConn) handleLaunch(ctx context.Context, q request) (r reply, err error) {
	switch {
	case c.launch == nil:
		return r, fmt.Errorf("request %q is unknown or out of order", q.Verb)
	case q.Verb == verbOpenGate:
		return r, c.launch.OpenGate(ctx)
	case q.Verb == verbSpawn && q.Record != nil:
		next := c.localize(q.Record)
		r.Nodes, err = c.launch.Spawn(ctx, next, q.Spawn, func(ready int) { _ = c.send(reply{Ready: ready}) })
		c.setPending(r.Nodes)
		return r, err
	case q.Verb == verbCommit && q.Record != nil:
		next := c.localize(q.Record)
		r.Loss, err = c.commit(context.WithoutCancel(ctx), next)
		return r, err
	}
	return r, errors.New("the request is not a valid step of a launch")
}

func (s *server) setPending(nodes []record.Node) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.pending = nodes
}

// commit records the new processes, and ends those that they replace.
func (c *serverConn) commit(ctx context.Context, next *record.Network) (loss host.Loss, err error) {
	next.SetProcesses(c.pending)
	err = c.launch.Commit(ctx, next, c.sendProgress)
	if err == nil {
		err = c.dir.Write(next)
	}
	if err != nil {
		c.closeLaunch(true)
		return loss, err
	}
	defer c.closeLaunch(false)

	loss, err = c.launch.EndReplaced(ctx)

	c.mu.Lock()
	c.record = *next
	for _, node := range c.pending {
		c.nodes[node.ID] = node
	}
	c.mu.Unlock()

	// Scripts may read this line, so its ranges keep the form 1-4.
	ranges := text.Ranges(record.IDsOf(c.pending))
	c.log.Info("nodes started", "nodes", strings.ReplaceAll(ranges, "..", "-"))
	return loss, err
}

// closeLaunch ends the launch, if there is one. If it has failed, its processes are killed.
func (c *serverConn) closeLaunch(failed bool) {
	if c.launch == nil {
		return
	}
	if err := c.launch.Close(failed); err != nil {
		c.log.Error("nodes of a failed start are left", "err", err)
	}

	c.launch = nil
	c.setPending(nil)
	<-c.launching
}
