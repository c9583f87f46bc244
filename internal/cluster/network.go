package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"golang.org/x/sys/unix"

	"gossip/internal/client"
	"gossip/internal/fault"
	"gossip/internal/human"
	"gossip/internal/problem"
	"gossip/internal/proc"
)

// A Network is a running network, with its state at the time when it was opened. Several processes may use
// the same network at once, but a Network is for one goroutine at a time.
type Network struct {
	dir   StateDir
	state State
	lock  *heldLock // while this process changes the network

	lifeline *lifeline // nil unless the nodes end with this process, see StartOptions
}

// State returns a copy of the recorded state.
func (n *Network) State() State { return n.state.clone() }

// LogPath returns where a node writes its log.
func (n *Network) LogPath(id int) string { return n.dir.logPath(n.state.Network, id) }

// Open finds a running network. If none of that name runs, the error is NotRunning; while it is being
// started, Busy. Open finishes what a killed command has left half done.
func (d StateDir) Open(network string) (*Network, error) {
	if err := ValidName(network); err != nil {
		return nil, err
	}
	busy := d.isBeingChanged(network)
	s, err := d.readState(network)
	if errors.Is(err, fs.ErrNotExist) {
		if busy {
			return nil, d.lockedError(network) // it is being started
		}
		return nil, cmp.Or(d.releaseEnded(network),
			notRunning(network, "no network named %q is running", network))
	}
	if _, isElsewhere := errors.AsType[*elsewhereError](err); isElsewhere && busy {
		return nil, d.lockedError(network) // it may be being resumed here
	}
	if err != nil {
		return nil, err
	}
	n := &Network{dir: d, state: *s}
	if !busy && (s.Stopping || s.Changing && s.allReachable()) && s.anyAlive() && !d.locked(network) {
		// If this fails, the next command tries again.
		err := n.update(context.Background(), func(*State) error { return nil })
		if err != nil && s.Stopping && len(s.Hosts) > 0 { // only nodes of silent hosts can be left
			return nil, err
		}
	}
	if n.state.anyAlive() {
		return n, nil
	}
	if n.state.wasStopped() {
		return nil, cmp.Or(d.releaseEnded(network), s.endedError("was stopped"))
	}
	died := s.endedError("is not running: its processes have exited, although it was not stopped")
	if len(s.Hosts) > 0 { // not recorded: a firewall can refuse connections to slices that live
		return nil, problem.WithHint(died, "gossip stop-network -N "+network+" releases its hosts\n"+
			problem.HintOf(died))
	}
	d.markDied(network)
	return nil, cmp.Or(d.releaseEnded(network), died)
}

// wasStopped tells a network without processes that was stopped from one that has died.
func (s *State) wasStopped() bool { return s.ended() && !s.Died || s.Stopping }

func (s *State) endedError(how string) error {
	err := notRunning(s.Network, "network %q %s", s.Network, how)
	if s.Durable {
		return problem.WithHint(err, resumeHint(s.Network))
	}
	return err
}

func notRunning(network, format string, args ...any) error {
	return &problem.Error{Kind: problem.NotRunning, Text: fmt.Sprintf(format, args...),
		Hint: "gossip start-network -N " + network}
}

// countAlive counts the nodes whose recorded process runs, or may run on a host that is unreachable.
func (s *State) countAlive() int {
	living, unreachable := s.countProcesses()
	return living + unreachable
}

func (s *State) countProcesses() (living, unreachable int) {
	if !s.sameBoot() {
		return 0, 0
	}
	_ = s.reachable() // so that the loop does not wait for one silent host after the other
	for _, node := range s.Nodes {
		switch p := s.inspect(node); {
		case p.unreachable != nil:
			unreachable++
		case p.Alive:
			living++
		}
	}
	return living, unreachable
}

// anyAlive reports whether countAlive is above 0. It does not wait for a silent host if another has nodes.
func (s *State) anyAlive() bool {
	if !s.sameBoot() || len(s.Hosts) == 0 {
		return s.sameBoot() && slices.ContainsFunc(s.Nodes, alive)
	}
	found := make(chan bool, len(s.Hosts))
	for _, r := range s.remotes() {
		go func() { // ends within hostTimeout
			living, err := r.processes()
			found <- len(living) > 0 || err != nil
		}()
	}
	for range s.Hosts {
		if <-found {
			return true
		}
	}
	return false
}

// sameBoot reports whether the network can still be running: it was not stopped, and the machine was not
// rebooted.
func (s *State) sameBoot() bool {
	return !s.ended() && (s.BootID == "" || s.BootID == proc.BootID())
}

// Reload opens the network again with its current state. If it was stopped, the error is NotRunning, even
// if a new one of that name runs.
func (n *Network) Reload() (*Network, error) {
	now, err := n.dir.Open(n.state.Network)
	if err == nil && now.state.StartID != n.state.StartID {
		return nil, notRunning(n.state.Network,
			"network %q was stopped while this command was running", n.state.Network)
	}
	return now, err
}

// HasEnded reports whether a network has ended that could not be opened again because of openErr. This
// error is returned if nobody stopped the network. While a command is changing it, it counts as running:
// its last node may be restarting.
func (n *Network) HasEnded(openErr error) (ended bool, err error) {
	if n.dir.locked(n.state.Network) {
		return false, nil
	}
	s, err := n.dir.readState(n.state.Network)
	switch {
	case err != nil, s.StartID != n.state.StartID, s.Stopping, s.ended() && !s.Died:
		return true, nil
	case s.anyAlive():
		return false, nil
	}
	return true, openErr
}

// Dial connects to a node, and checks that it is the recorded one.
func (n *Network) Dial(ctx context.Context, id int) (*client.Client, error) {
	node, err := n.state.node(id)
	if err != nil {
		return nil, err
	}
	return n.state.dial(ctx, node)
}

// CheckNode returns an error if the network has no such node. Its hint lists the nodes.
func (n *Network) CheckNode(id int) error {
	_, err := n.state.node(id)
	return err
}

// Alive reports whether the recorded process of a node runs. A stalled or unreachable node is alive.
func (n *Network) Alive(id int) bool {
	node, err := n.state.node(id)
	return err == nil && n.state.inspect(node).Alive
}

// Unreachable reports whether the host of a node does not reply.
func (n *Network) Unreachable(id int) bool { return n.state.checkReachable(id) != nil }

// dial connects to a node, with the timeouts of requestContext.
func (s *State) dial(ctx context.Context, node NodeState) (*client.Client, error) {
	p := s.inspect(node)
	if p.unreachable != nil {
		return nil, unreachableError(node.ID, p.unreachable)
	}
	if !p.Alive {
		return nil, &problem.Error{Kind: problem.Failed,
			Text: fmt.Sprintf("node %d is dead: its process has exited", node.ID),
			Hint: s.deadHint(node.ID)}
	}
	if p.Suspended {
		return nil, s.stalledError(node, errors.New("its process is suspended"))
	}
	request, cancel := s.requestContext(ctx, node)
	defer cancel()
	c, err := client.DialWithKey(request, node.Addr, s.key)
	if r, isRemote := s.hostOf(node.ID).(*remote); isRemote && errors.Is(err, unix.ECONNREFUSED) {
		r.outdate() // the node has just ended
	}
	if err != nil {
		return nil, s.stalledError(node, err)
	}
	if who := c.Identity(); who.StartID != s.StartID || who.Node != node.ID {
		c.Close()
		return nil, &problem.Error{Kind: problem.Failed,
			Text: fmt.Sprintf("expected node %d at %s, but found %s of network %q",
				node.ID, node.Addr, who.Name, who.Network),
			Hint: fmt.Sprintf("gossip list-nodes -N %s", s.Network)}
	}
	return c, nil
}

// deadHint says what to do about a node whose process has exited.
func (s *State) deadHint(id int) string {
	for _, f := range s.Faults {
		if f.Kind == fault.Down && slices.Contains(f.Nodes, id) {
			return fmt.Sprintf("the fault %s stopped it; gossip heal %s restarts it", f.Quoted(), f.Name)
		}
	}
	return fmt.Sprintf("gossip restart-node %d restarts it; gossip remove-node %[1]d removes it from the network",
		id)
}

// stalledError is the error for a node whose process runs but that did not reply.
func (s *State) stalledError(node NodeState, err error) error {
	p := s.inspect(node)
	if p.unreachable != nil {
		return unreachableError(node.ID, p.unreachable)
	}
	e := problem.Wrap(err, "node %d does not answer", node.ID)
	if e.Kind == problem.TimedOut || p.Suspended {
		e.Kind = problem.TimedOut
		e.Hint = fmt.Sprintf("if a fault paused it, gossip heal resumes it; gossip restart-node %d "+
			"replaces its process", node.ID)
	}
	return e
}

// portUser describes the node that listens on an address; "" if there is none.
func portUser(ctx context.Context, addr string) string {
	ctx, cancel := context.WithTimeout(ctx, idleTimeout)
	defer cancel()
	c, err := client.Dial(ctx, addr)
	if err != nil {
		return ""
	}
	defer c.Close()
	who := c.Identity()
	return fmt.Sprintf(" by %s of network %q (process %d)",
		human.Printable(who.Name), human.Printable(who.Network), who.PID)
}
