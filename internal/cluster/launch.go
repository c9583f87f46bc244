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

// A launch is a set of node processes that are being started, on one host or several. Its steps are bind, spawn,
// commit and close. Between the commit and the close, the caller writes the record, and then ends any old processes of
// the same nodes with host.Launch.EndReplaced.
type launch struct {
	next     *record.Network     // the next record of the network; it gets the addresses and the processes
	hosts    []host.Launch       // the part of the launch on each host
	keys     []*host.SigningKeys // keys[i] has the signing keys for hosts[i]
	dir      statedir.NetworkDir
	total    int           // the number of nodes to start
	journals map[int]int64 // the sizes of the journals in bytes, by node ID
	progress host.Progress // shows the handover of a replaced process
}

// bind begins a launch of the nodes with the given IDs in the record next. It binds all their ports or none.
func (n *Network) bind(ctx context.Context, next *record.Network, ids []int) (*launch, error) {
	keys, err := n.readKeySource(next)
	if err != nil {
		return nil, err
	}

	type result struct {
		launch host.Launch
		host.Bound
		keys *host.SigningKeys
		err  error
	}
	results := parallel.Each(n.groupByHost(next, ids), func(g hostGroup) (r result) {
		r.launch, r.Bound, r.err = g.host.Bind(ctx, next, record.IDsOf(g.nodes))
		r.keys = keys.keysFor(g.nodes)
		return r
	})

	l := &launch{next: next, dir: n.dir, total: len(ids), journals: make(map[int]int64)}
	var firstErr error
	for _, r := range results {
		if r.err != nil {
			firstErr = cmp.Or(firstErr, r.err)
			continue
		}

		l.hosts = append(l.hosts, r.launch)
		l.keys = append(l.keys, r.keys)
		maps.Copy(l.journals, r.Journals)
		for id, addr := range r.Addrs {
			if at, found := next.Position(id); found {
				next.Nodes[at].Addr = addr
			}
		}
	}
	if firstErr != nil {
		return nil, l.close(firstErr)
	}
	return l, nil
}

// spawn starts the processes, waits until all are ready, and notes them in l.next. progress may be nil.
func (l *launch) spawn(ctx context.Context, o host.SpawnOptions, progress func(ready, total int)) (err error) {
	if o.Data, err = l.dir.ReadData(l.next); err != nil {
		return err
	}

	// Each node needs time to decode the training data.
	const decodingTimePerMiB = 20 * time.Millisecond
	dataMiB := len(o.Data) >> 20
	o.Timeout += time.Duration(l.total) * time.Duration(dataMiB) * decodingTimePerMiB

	var (
		mu      sync.Mutex // guards spawned and ready
		spawned []record.Node
		ready   int // the number of ready nodes on all hosts
	)
	// If one host fails, the others are canceled, because their nodes would wait in vain for links to it.
	group, spawnCtx := errgroup.WithContext(ctx)
	for i, h := range l.hosts {
		group.Go(func() error {
			counted := 0 // how many nodes of this host have been added to ready
			countReady := func(readyOnHost int) {
				mu.Lock()
				defer mu.Unlock()
				if readyOnHost > counted && progress != nil {
					ready += readyOnHost - counted
					counted = readyOnHost
					progress(ready, l.total)
				}
			}

			hostOptions := o
			hostOptions.Keys = l.keys[i]
			nodes, err := h.Spawn(spawnCtx, l.next, hostOptions, countReady)

			mu.Lock()
			defer mu.Unlock()
			spawned = append(spawned, nodes...)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}

	l.next.SetProcesses(spawned)
	errs := parallel.Each(l.hosts, func(h host.Launch) error { return h.OpenGate(ctx) })
	return cmp.Or(errs...)
}

// commit commits the launch on all hosts. It continues if ctx ends, so that the caller knows what the hosts have done.
func (l *launch) commit(ctx context.Context) error {
	ctx = context.WithoutCancel(ctx)
	errs := parallel.Each(l.hosts, func(h host.Launch) error { return h.Commit(ctx, l.next, l.progress) })
	return cmp.Or(errs...)
}

// close ends the launch. A non-nil err means that the launch has failed. close returns err, joined with any errors
// from closing.
func (l *launch) close(err error) error {
	failed := err != nil
	for _, h := range l.hosts {
		if closeErr := h.Close(failed); closeErr != nil {
			err = errors.Join(err, closeErr)
		}
	}
	return err
}

// run spawns, commits and closes a launch of nodes that start in a running network. Between the commit and the close,
// it calls join, which must save the next record.
func (l *launch) run(ctx context.Context, join func() error) error {
	err := l.spawn(ctx, host.SpawnOptions{Timeout: readyTimeout(l.total, 0) + l.readingTime()}, nil)
	if err != nil {
		return l.close(nothingChanged(ctx, err))
	}

	err = l.commit(ctx)
	if err == nil {
		err = join()
	}
	return l.close(err)
}

// readingTime returns how long the new processes may take to read their journals. It has a wide margin: for journals
// with small keys, one core needs only a fifth of that time.
func (l *launch) readingTime() time.Duration {
	var size int64
	for _, bytes := range l.journals {
		size += bytes
	}
	if l.next.NodeSettings().Signed {
		size *= 5 // reading is slower, because a node verifies the signature of each message
	}

	const timePerMiB = 400 * time.Millisecond
	return time.Duration(size>>20) * timePerMiB
}
