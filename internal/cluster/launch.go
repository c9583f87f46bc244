package cluster

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"gossip/internal/base/parallel"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
)

// A launch is a set of node processes that are being started, on one host or several. Its steps are bind,
// spawn, commit, host.Launch.EndReplaced and close. The caller writes the record right after the commit.
type launch struct {
	next     *record.Network // the next record of the network; it gets the addresses and the processes
	hosts    []host.Launch
	keys     []*host.SigningKeys // for each of the hosts
	dir      statedir.NetworkDir
	total    int           // nodes
	journals map[int]int64 // the sizes of the journals in bytes, by node
}

// bind begins a launch of some nodes of next. It binds all their ports or none.
func (n *Network) bind(ctx context.Context, next *record.Network, ids []int) (*launch, error) {
	l := &launch{next: next, dir: n.dir, total: len(ids), journals: make(map[int]int64)}
	type result struct {
		launch host.Launch
		host.Bound
		keys *host.SigningKeys
		err  error
	}
	keys, err := n.readKeySource(next)
	if err != nil {
		return nil, err
	}
	for _, r := range parallel.Each(n.shares(next, ids), func(sh share) (r result) {
		r.launch, r.Bound, r.err = sh.host.Bind(ctx, next, record.IDsOf(sh.nodes))
		r.keys = keys.keysFor(sh.nodes)
		return r
	}) {
		if err = cmp.Or(err, r.err); r.err != nil {
			continue
		}
		l.hosts, l.keys = append(l.hosts, r.launch), append(l.keys, r.keys)
		maps.Copy(l.journals, r.Journals)
		for id, addr := range r.Addrs {
			if at, found := next.Position(id); found {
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
func (l *launch) spawn(ctx context.Context, o host.SpawnOptions, progress func(ready, total int)) (err error) {
	if o.Data, err = l.dir.ReadData(l.next); err != nil {
		return err
	}
	// Each node decodes the data.
	o.Timeout += time.Duration(l.total) * time.Duration(len(o.Data)>>20) * 20 * time.Millisecond
	hosts, spawning := errgroup.WithContext(ctx) // if one fails, the others would wait for their links to it
	var mu sync.Mutex                            // guards the following
	var spawned []record.Node
	ready := 0
	for i, h := range l.hosts {
		hosts.Go(func() error {
			o, counted := o, 0
			o.Keys = l.keys[i]
			nodes, err := h.Spawn(spawning, l.next, o, func(here int) {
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
	l.next.SetProcesses(spawned)
	return cmp.Or(parallel.Each(l.hosts, func(h host.Launch) error { return h.OpenGate(ctx) })...)
}

// commit goes on if ctx ends, so that the caller knows what the hosts have done.
func (l *launch) commit(ctx context.Context) error {
	ctx = context.WithoutCancel(ctx)
	return cmp.Or(parallel.Each(l.hosts, func(h host.Launch) error { return h.Commit(ctx, l.next) })...)
}

// close ends the launch, which has failed unless err is nil. It returns err, with what else went wrong.
func (l *launch) close(err error) error {
	failed := err != nil
	for _, h := range l.hosts {
		if closing := h.Close(failed); closing != nil {
			err = errors.Join(err, closing)
		}
	}
	return err
}

// run is all steps after bind, for nodes of a running network. join has to record next.
func (l *launch) run(ctx context.Context, join func() error) error {
	err := l.spawn(ctx, host.SpawnOptions{Timeout: readyTimeout(l.total, 0) + l.readingTime()}, nil)
	if err != nil {
		return l.close(nothingChanged(ctx, err))
	}
	if err = l.commit(ctx); err == nil {
		err = join()
	}
	return l.close(err)
}

// readingTime is how long the new processes may take to read their journals. With small keys, one core needs a
// fifth of it.
func (l *launch) readingTime() time.Duration {
	var size int64
	for _, bytes := range l.journals {
		size += bytes
	}
	if l.next.NodeSettings().Signed {
		size *= 5 // a node verifies each message that it reads
	}
	return time.Duration(size>>20) * 400 * time.Millisecond
}
