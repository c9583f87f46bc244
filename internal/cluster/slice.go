package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"maps"
	"math"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"gossip/internal/human"
	"gossip/internal/poll"
	"gossip/internal/problem"
	"gossip/internal/proc"
	"gossip/internal/secure"
)

// SliceOptions describe the slice of a host.
type SliceOptions struct {
	Network  string
	Listener *net.TCPListener // RunSlice closes it when the nodes have ended
	KeyFile  string           // absolute
	Log      *slog.Logger
}

// A slice runs some nodes of a network for commands on another machine. They end with it. It keeps a copy of
// the state in a directory of its own, where the nodes find it as they do in a local network.
type slice struct {
	dir       StateDir
	network   string
	keyFile   string
	key       *secure.Key
	log       *slog.Logger
	lock      *heldLock
	lifeline  *lifeline
	launching chan struct{} // holds a value during a launch

	mu      sync.Mutex
	state   State             // of the last launch
	nodes   map[int]NodeState // the committed processes of this host
	pending []NodeState       // those of the launch
}

// RunSlice serves those who prove the key, until ctx ends. Then it ends its nodes.
func (d StateDir) RunSlice(ctx context.Context, o SliceOptions) error {
	defer o.Listener.Close()
	key, err := ReadKey(o.KeyFile)
	if err != nil {
		return err
	}
	machine, _ := os.Hostname() // hosts may share their home directories
	d.Path = filepath.Join(d.Path, ".slices", machine+"-"+o.Listener.Addr().String())
	s := &slice{dir: d, network: o.Network, keyFile: o.KeyFile, key: key, log: o.Log,
		launching: make(chan struct{}, 1), nodes: make(map[int]NodeState)}
	if s.lock, err = d.lock(ctx, o.Network, stopLockWait); err != nil {
		return problem.Wrap(err, "use %s", d.Path).
			WithHint("if another slice uses this directory, give each slice its own --state-dir")
	}
	defer s.lock.Close()
	if s.lifeline, err = newLifeline(); err != nil {
		return err
	}
	defer s.lifeline.close()
	s.state = *s.adopt(new(State))
	if earlier, err := d.readState(o.Network); err == nil {
		s.state = *s.adopt(earlier)
	}
	s.log.Info("slice started", "network", o.Network, "addr", o.Listener.Addr(), "key_file", o.KeyFile,
		"logs", d.networkDir(o.Network))
	s.serve(ctx, o.Listener)
	n, nodes := s.current(s.state.StartID)
	err = n.state.endLocal(context.WithoutCancel(ctx), nodes, false)
	s.log.Info("slice stopped")
	return err
}

func (s *slice) serve(ctx context.Context, listener *net.TCPListener) {
	var callers sync.WaitGroup
	defer callers.Wait()
	defer context.AfterFunc(ctx, func() { _ = listener.SetDeadline(time.Now()) })()
	refusals := rate.Sometimes{First: 10, Interval: 10 * time.Second}
	for ctx.Err() == nil {
		plain, err := listener.Accept()
		if err != nil { // probably too many open files: some will be closed
			time.Sleep(poll.Interval)
			continue
		}
		callers.Go(func() {
			conn, err := s.key.Accept(ctx, plain)
			if err == nil {
				(&sliceCaller{slice: s, conn: conn}).serve(ctx)
			} else if ctx.Err() == nil && !secure.IsHangUp(err) {
				refusals.Do(func() {
					s.log.Warn("connection refused", "remote_addr", plain.RemoteAddr(), "err", err)
				})
			}
		})
	}
}

// current returns the network and the processes of this host. A caller of another start has none here.
func (s *slice) current(startID string) (_ *Network, nodes []NodeState) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if startID == s.state.StartID {
		nodes = append(slices.Collect(maps.Values(s.nodes)), s.pending...)
	}
	return &Network{dir: s.dir, state: s.state, lock: s.lock, lifeline: s.lifeline}, nodes
}

// adopt makes the state of a command that of a network on this machine. Only this slice knows its processes.
func (s *slice) adopt(next *State) *State {
	next.Network, next.Hosts, next.Job, next.KeyFile, next.key = s.network, nil, nil, s.keyFile, s.key
	next.BootID, next.Machine, next.BootNS = proc.BootID(), currentMachine(), 0
	if own, err := s.dir.readState(s.network); err == nil && own.sameBoot() && own.StartID == next.StartID {
		next.BootNS = own.BootNS
	}
	next.BootNS = max(next.BootNS, proc.BootTimeNS())
	s.mu.Lock()
	defer s.mu.Unlock()
	for i, node := range next.Nodes {
		own, isOwn := s.nodes[node.ID]
		if !isOwn { // no process has this start time, so that an old one of another host counts as ended
			own.PID, own.StartTime = node.PID, math.MaxUint64
		}
		next.Nodes[i].PID, next.Nodes[i].StartTime = own.PID, own.StartTime
	}
	return next
}

func (s *slice) spawned(nodes []NodeState) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.pending = nodes
}

// A sliceCaller is one connection to a slice, on the side of the slice.
type sliceCaller struct {
	*slice
	conn   net.Conn
	launch hostLaunch // from bind to commit
}

func (c *sliceCaller) serve(ctx context.Context) {
	ctx, cancel := context.WithCancel(ctx)
	var tasks sync.WaitGroup
	defer tasks.Wait()
	defer cancel()
	defer c.closeLaunch(true)
	context.AfterFunc(ctx, func() { c.conn.Close() })
	requests := make(chan request)
	tasks.Go(func() { // it reads during a request, too, to notice that the command has ended
		defer close(requests)
		defer cancel()
		for in := json.NewDecoder(c.conn); ; {
			var q request
			if in.Decode(&q) != nil {
				return
			}
			requests <- q
		}
	})
	tasks.Go(func() {
		for tick := time.Tick(heartbeat); ctx.Err() == nil; {
			select {
			case <-tick:
				_ = c.send(reply{})
			case <-ctx.Done():
			}
		}
	})
	for q := range requests {
		r, err := c.handle(ctx, q)
		if r.Done, r.Error = true, problem.Flatten(err); err != nil {
			c.log.Warn("request failed", "verb", q.Verb, "err", err)
		}
		_ = c.send(r) // if it fails, so does the next read
	}
}

// send writes a reply at once, so that several goroutines may call it.
func (c *sliceCaller) send(r reply) error { return json.NewEncoder(c.conn).Encode(r) }

// bind begins a launch. The nodes listen on the address at which the command has reached this host.
func (c *sliceCaller) bind(ctx context.Context, q request) (bound bindReply, err error) {
	if q.State == nil || len(q.IDs) == 0 || c.launch != nil {
		return bound, errors.New(
			"invalid bind request: no nodes are given, or a launch is already in progress")
	}
	select {
	case c.launching <- struct{}{}:
	case <-time.After(lockWait):
		return bound, &problem.Error{Kind: problem.Busy, Text: "its slice is busy starting other nodes",
			Hint: "try again, and check that no slice is listed twice"}
	}
	q.State.Host, _, _ = net.SplitHostPort(c.conn.LocalAddr().String())
	if err = c.switchTo(q.State, q.IDs); err == nil {
		n, _ := c.current(q.StartID)
		c.launch, bound, err = local{}.bind(ctx, n, c.adopt(q.State), q.IDs)
	}
	if err != nil {
		<-c.launching
	}
	return bound, err
}

// switchTo prepares for the nodes of another start, unless those of the last one still run.
func (s *slice) switchTo(next *State, ids []int) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if next.StartID == s.state.StartID {
		return nil
	}
	if living := livingProcesses(slices.Collect(maps.Values(s.nodes))); len(living) > 0 {
		return &problem.Error{Kind: problem.Busy,
			Text: "its slice still runs " + human.Count(len(living), "node") + " from another " +
				"start of the network",
			Hint: "run gossip stop-network where that network was started, or stop the slice, which " +
				"also stops its nodes"}
	}
	if err := next.checkShare(ids); err != nil {
		return err
	}
	if !next.Resumed { // journals stay until a command says that nobody will resume them
		if err := s.dir.emptyDir(s.network, s.dir.journalDirs(s.network)...); err != nil {
			return err
		}
	}
	clear(s.nodes)
	s.state.StartID = next.StartID
	return nil
}

// commit records the new processes, and ends those that they replace.
func (c *sliceCaller) commit(ctx context.Context, next *State) (messagesLost bool, err error) {
	next.setProcesses(c.pending)
	err = c.dir.writeState(next)
	defer c.closeLaunch(err != nil)
	if err != nil {
		return false, err
	}
	messagesLost, err = c.launch.endReplaced(ctx)
	c.mu.Lock()
	c.state = *next
	for _, node := range c.pending {
		c.nodes[node.ID] = node
	}
	c.mu.Unlock()
	c.log.Info("nodes started", "nodes", // scripts may read the record, so it keeps its form: 1-4
		strings.ReplaceAll(human.Ranges(idsOf(c.pending)), "..", "-"))
	return messagesLost, err
}

// closeLaunch ends the launch, if there is one. If it has failed, its processes are killed.
func (c *sliceCaller) closeLaunch(failed bool) {
	if c.launch == nil {
		return
	}
	if err := c.launch.close(failed); err != nil {
		c.log.Error("nodes of a failed start are left", "err", err)
	}
	c.launch = nil
	c.spawned(nil)
	<-c.launching
}
