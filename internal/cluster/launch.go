package cluster

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"gossip/internal/parallel"
)

// A launch is a set of node processes that are being started, on one host or several. Its steps are bind,
// spawn, commit, endReplaced and close. The caller records the state right after the commit.
type launch struct {
	next     *State // of the network; gets the addresses and the processes
	hosts    []hostLaunch
	total    int           // nodes
	journals map[int]int64 // see bindReply
}

// A hostLaunch is the part of a launch on one host. It begins with host.bind.
type hostLaunch interface {
	// spawn starts the processes, and returns when they are ready. progress gets their number, or 0.
	spawn(ctx context.Context, next *State, o spawnOptions, progress func(ready int)) ([]NodeState, error)
	// openGate lets nodes with a membership begin.
	openGate(ctx context.Context) error
	// commit comes just before next is recorded. Until then the nodes end if this process does.
	commit(ctx context.Context, next *State) error
	// endReplaced ends the processes whose places the new ones take. A slice has done so at the commit.
	endReplaced(ctx context.Context) (messagesLost bool, _ error)
	// close lets the processes run on if they are recorded; else it kills them.
	close(failed bool) error
}

// bindReply is the result of host.bind.
type bindReply struct {
	Addrs    map[int]string // by node
	Journals map[int]int64  // bytes of those that exist
}

type spawnOptions struct {
	Timeout   time.Duration
	WithPeers bool // all nodes of the network start; else the nodes are informed later
}

// bind begins a launch of some nodes of next. It binds all their ports or none.
func (n *Network) bind(ctx context.Context, next *State, ids []int) (*launch, error) {
	l := &launch{next: next, total: len(ids), journals: make(map[int]int64)}
	type result struct {
		launch hostLaunch
		bindReply
		err error
	}
	var err error
	for _, r := range parallel.Each(next.shares(ids), func(sh share) (r result) {
		r.launch, r.bindReply, r.err = sh.host.bind(ctx, n, next, idsOf(sh.nodes))
		return r
	}) {
		if err = cmp.Or(err, r.err); r.err != nil {
			continue
		}
		l.hosts = append(l.hosts, r.launch)
		maps.Copy(l.journals, r.Journals)
		for id, addr := range r.Addrs {
			if at, found := next.position(id); found {
				next.Nodes[at].Addr = addr
			}
		}
	}
	if err != nil {
		return nil, l.close(err)
	}
	return l, nil
}

// spawn starts the processes, waits until all are ready, and notes them in next. progress may be nil.
func (l *launch) spawn(ctx context.Context, o spawnOptions, progress func(ready, total int)) error {
	hosts, spawning := errgroup.WithContext(ctx) // if one fails, the others would wait for their links to it
	var mu sync.Mutex                            // guards the following
	var spawned []NodeState
	ready := 0
	for _, h := range l.hosts {
		hosts.Go(func() error {
			counted := 0
			nodes, err := h.spawn(spawning, l.next, o, func(here int) {
				mu.Lock()
				defer mu.Unlock()
				if here > counted && progress != nil {
					ready, counted = ready+here-counted, here
					progress(ready, l.total)
				}
			})
			mu.Lock()
			defer mu.Unlock()
			spawned = append(spawned, nodes...)
			return err
		})
	}
	if err := hosts.Wait(); err != nil {
		return err
	}
	l.next.setProcesses(spawned)
	return cmp.Or(parallel.Each(l.hosts, func(h hostLaunch) error { return h.openGate(ctx) })...)
}

func (s *State) setProcesses(of []NodeState) {
	for _, node := range of {
		if at, found := s.position(node.ID); found {
			s.Nodes[at].PID, s.Nodes[at].StartTime = node.PID, node.StartTime
		}
	}
}

// commit goes on if ctx ends, so that the caller knows what the hosts have done.
func (l *launch) commit(ctx context.Context) error {
	ctx = context.WithoutCancel(ctx)
	return cmp.Or(parallel.Each(l.hosts, func(h hostLaunch) error { return h.commit(ctx, l.next) })...)
}

// close ends the launch, which has failed unless err is nil. It returns err, with what else went wrong.
func (l *launch) close(err error) error {
	failed := err != nil
	for _, h := range l.hosts {
		if closing := h.close(failed); closing != nil {
			err = errors.Join(err, closing)
		}
	}
	return err
}

// run is all steps after bind, for nodes of a running network. join has to record next.
func (l *launch) run(ctx context.Context, join func() error) error {
	err := l.spawn(ctx, spawnOptions{Timeout: readyTimeout(l.total, 0) + l.readingTime()}, nil)
	if err != nil {
		return l.close(nothingChanged(ctx, err))
	}
	if err = l.commit(ctx); err == nil {
		err = join()
	}
	return l.close(err)
}
