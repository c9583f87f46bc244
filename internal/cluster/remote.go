package cluster

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/problem"
	"gossip/internal/proc"
	"gossip/internal/secure"
)

const (
	// hostTimeout is how long a slice may be silent. One that works on a request says so at each heartbeat.
	hostTimeout = 4 * time.Second
	heartbeat   = 500 * time.Millisecond
	// processesTTL is how long a list of processes is used again, so that a thousand nodes cost one request.
	processesTTL = 100 * time.Millisecond
)

// A remote is a host that is reached through its slice.
type remote struct {
	name, addr       string
	network, startID string
	key              *secure.Key

	mu       sync.Mutex
	latest   *processList  // the last one that is complete; nil if it is out of date
	asking   *processList  // nil unless a request is under way
	stateSum atomic.Uint32 // of the state file when it was last read
}

// processList is the living processes of a host, or why they are unknown.
type processList struct {
	done   chan struct{} // closed when the other fields are set
	byNode map[int]processState
	err    error
	at     time.Time
}

// remotes has one remote for each slice and start. So a command waits for a silent host once, however often
// it reads the state.
var remotes sync.Map

func (s *State) remote(h Host) *remote {
	id := [2]string{s.StartID, h.Addr}
	r, known := remotes.Load(id)
	if !known {
		r, _ = remotes.LoadOrStore(id,
			&remote{name: h.Name, addr: h.Addr, network: s.Network, startID: s.StartID, key: s.key})
	}
	return r.(*remote)
}

func (s *State) remotes() (all []*remote) {
	for _, h := range s.Hosts {
		all = append(all, s.remote(h))
	}
	return all
}

// processes returns the living processes by node. If the host was unreachable at the last request, it
// returns that error at once, and asks again in the background.
func (r *remote) processes() (map[int]processState, error) {
	r.mu.Lock()
	list := r.latest
	if list == nil || time.Since(list.at) > processesTTL {
		if r.asking == nil {
			r.asking = &processList{done: make(chan struct{})}
			go r.askForProcesses(r.asking)
		}
		if list == nil || list.err == nil {
			list = r.asking
		}
	}
	r.mu.Unlock()
	<-list.done
	return list.byNode, list.err
}

func (r *remote) askForProcesses(list *processList) {
	defer close(list.done)
	reply, err := r.call(context.Background(), request{Verb: verbProcesses}, nil)
	if !sliceHasEnded(err) {
		list.byNode, list.err = reply.Processes, err
	}
	list.at = time.Now()
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.asking == list {
		r.latest, r.asking = list, nil
	}
}

// sliceHasEnded reports whether the host has said that our slice does not run. Its nodes end with it.
func sliceHasEnded(err error) bool {
	return errors.Is(err, unix.ECONNREFUSED) || errors.Is(err, problem.NotRunning)
}

// outdate is called when processes may have changed. A host that is unreachable stays so.
func (r *remote) outdate() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.latest == nil || r.latest.err == nil {
		r.latest, r.asking = nil, nil
	}
}

// noteChanges makes the hosts be asked again if the state file has changed: their processes may have, too.
func (s *State) noteChanges(file []byte) {
	for _, r := range s.remotes() {
		if sum := crc32.ChecksumIEEE(file); r.stateSum.Swap(sum) != sum {
			r.outdate()
		}
	}
}

// callIfReachable does not wait again for a host that is unreachable.
func (r *remote) callIfReachable(ctx context.Context, q request, partial func(reply)) (reply, error) {
	if _, err := r.processes(); err != nil {
		return reply{}, err
	}
	return r.call(ctx, q, partial)
}

// change makes a request that ends processes or signals them. A slice that is gone has none.
func (r *remote) change(ctx context.Context, q request) (reply, error) {
	reply, err := r.callIfReachable(ctx, q, nil)
	if sliceHasEnded(err) {
		err = nil
	}
	if err == nil {
		r.outdate()
	}
	return reply, err
}

func (r *remote) call(ctx context.Context, q request, partial func(reply)) (reply, error) {
	c, err := r.dial(ctx)
	if err != nil {
		return reply{}, err
	}
	defer c.conn.Close()
	return c.call(ctx, q, partial)
}

func (r *remote) inspect(node NodeState) processState {
	all, err := r.processes()
	if err != nil {
		return processState{Status: proc.Status{Alive: true}, unreachable: err}
	}
	return all[node.ID]
}

func (r *remote) usage(nodes []NodeState, withMemory bool) map[int]usage {
	reply, _ := r.callIfReachable(context.Background(),
		request{Verb: verbUsage, IDs: idsOf(nodes), WithMemory: withMemory}, nil)
	return reply.Usage
}

func (r *remote) signal(nodes []NodeState, sig unix.Signal) error {
	_, err := r.change(context.Background(),
		request{Verb: verbSignal, IDs: idsOf(nodes), Signal: unix.SignalName(sig)})
	return err
}

func (r *remote) end(ctx context.Context, _ *State, node NodeState) (bool, error) {
	reply, err := r.change(ctx, request{Verb: verbEnd, IDs: []int{node.ID}})
	return reply.MessagesLost, err
}

// keepOnly ends the processes of all other nodes.
func (r *remote) keepOnly(ctx context.Context, ids []int) error {
	_, err := r.change(ctx, request{Verb: verbKeepOnly, IDs: ids})
	return err
}

func (r *remote) syncJournal(_ *Network, id int) {
	_, _ = r.callIfReachable(context.Background(), request{Verb: verbSyncJournals, IDs: []int{id}}, nil)
}

func (r *remote) removeFiles(n *Network, id int) {
	_, _ = r.change(context.Background(), request{Verb: verbRemove, IDs: []int{id}})
	local{}.removeFiles(n, id) // the copies of its logs
}

func (r *remote) bind(ctx context.Context, _ *Network, next *State, ids []int) (
	hostLaunch, bindReply, error) {
	c, err := r.dial(ctx)
	if err != nil {
		return nil, bindReply{}, err
	}
	reply, err := c.call(ctx, request{Verb: verbBind, State: next, IDs: ids}, nil)
	if err != nil {
		c.conn.Close()
	}
	return &remoteLaunch{sliceConn: c}, reply.Bound, err
}

// A remoteLaunch lasts as long as its connection. If that ends before the commit, the slice kills the nodes.
type remoteLaunch struct {
	*sliceConn
	messagesLost bool
}

func (l *remoteLaunch) spawn(ctx context.Context, next *State, o spawnOptions, progress func(int)) (
	[]NodeState, error) {
	done, err := l.call(ctx, request{Verb: verbSpawn, State: next, Spawn: o},
		func(partial reply) { progress(partial.Ready) })
	return done.Nodes, err
}

func (l *remoteLaunch) openGate(ctx context.Context) error {
	_, err := l.call(ctx, request{Verb: verbOpenGate}, nil)
	l.outdate()
	return err
}

// commit lets the slice do the rest of the launch, since it cannot read the state file to find out later.
func (l *remoteLaunch) commit(ctx context.Context, next *State) error {
	reply, err := l.call(ctx, request{Verb: verbCommit, State: next}, nil)
	l.messagesLost = reply.MessagesLost
	l.outdate()
	return err
}

func (l *remoteLaunch) endReplaced(context.Context) (bool, error) { return l.messagesLost, nil }

func (l *remoteLaunch) close(failed bool) error {
	if failed { // wait until nothing is left, unless the connection is broken
		_, _ = l.call(context.Background(), request{Verb: verbAbort}, nil)
	}
	l.conn.Close()
	return nil
}

// sliceConn is a connection to a slice, on the side of a command.
type sliceConn struct {
	*remote
	conn net.Conn
	in   *json.Decoder
}

func (r *remote) dial(ctx context.Context) (*sliceConn, error) {
	ctx, cancel := context.WithTimeout(ctx, hostTimeout)
	defer cancel()
	conn, err := r.key.Dial(ctx, r.addr)
	if secure.IsHangUp(err) { // the slice may just be ending: then the host refuses the next try
		conn, err = r.key.Dial(ctx, r.addr)
	}
	if err != nil {
		return nil, r.explain(err)
	}
	return &sliceConn{r, conn, json.NewDecoder(conn)}, nil
}

// call makes a request. It passes the replies before the last one to partial, unless that is nil.
func (c *sliceConn) call(ctx context.Context, q request, partial func(reply)) (reply, error) {
	defer context.AfterFunc(ctx, func() { c.conn.Close() })()
	q.Protocol, q.Network, q.StartID = sliceProtocol, c.network, c.startID
	_ = c.conn.SetDeadline(time.Now().Add(hostTimeout))
	err := json.NewEncoder(c.conn).Encode(q)
	for err == nil {
		var r reply
		_ = c.conn.SetDeadline(time.Now().Add(hostTimeout))
		switch err = c.in.Decode(&r); {
		case err != nil:
		case r.Error != nil:
			return r, problem.Wrap(r.Error, "host %s", c.name)
		case r.Done:
			return r, nil
		case partial != nil:
			partial(r)
		}
	}
	c.conn.Close()
	return reply{}, c.explain(cmp.Or(context.Cause(ctx), err))
}

// explain says what it means that a connection to the slice has failed.
func (r *remote) explain(err error) error {
	e := problem.Wrap(err, "connect to the slice of host %s at %s", r.name, r.addr)
	switch {
	case sliceHasEnded(err):
		e.Hint = fmt.Sprintf(
			"the slice is not running; start it on that host with gossip slice -N %s", r.network)
	case errors.Is(err, secure.ErrOtherKey):
		e.Hint = "copy the same key file to all hosts; see gossip slice --help for its location"
	case secure.IsHangUp(err):
		e.Hint = "the slice may have been killed, so check its log; on Nomad, --host-memory " +
			"gives it more memory"
	case e.Kind == problem.TimedOut:
		e.Text, e.Err = fmt.Sprintf("host %s does not answer at %s", r.name, r.addr), nil
		e.Hint = "check the host and its slice; firewalls must allow this port and the ports of the nodes"
	}
	return e
}
