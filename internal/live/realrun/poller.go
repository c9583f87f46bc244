package realrun

import (
	"context"
	"maps"
	"slices"
	"time"

	"gossip/internal/base/parallel"
	"gossip/internal/model/fault"
	"gossip/internal/real/client"
)

// poller asks the nodes for their reports while faults crash, restart and pause them. It has connections of its own,
// because the workload uses those of the run at the same time.
type poller struct {
	run     *processes
	clients []*client.Client // clients[i] is connected to node i+1, or is nil
}

func newPoller(p *processes) *poller {
	return &poller{run: p, clients: make([]*client.Client, p.Graph.Len())}
}

// poll asks the running nodes concurrently. It leaves out a node that does not reply, such as one that is still
// restarting.
func (l *poller) poll(ctx context.Context, isRunning func(id int) bool) (reports []nodeReport) {
	const timeout = time.Second
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()

	ask := func(id int) *nodeReport {
		if isRunning(id) {
			if n, err := l.ask(ctx, id); err == nil {
				return &n
			}
		}
		l.disconnect(id)
		return nil
	}
	for _, n := range parallel.Each(slices.Collect(l.run.Graph.IDs()), ask) {
		if n != nil {
			reports = append(reports, *n)
		}
	}
	return reports
}

// ask requests the report of a node. It opens a connection if there is none, or if a restart has broken it.
func (l *poller) ask(ctx context.Context, id int) (nodeReport, error) {
	if c := l.clients[id-1]; c != nil {
		if n, err := l.run.ask(ctx, c); err == nil {
			return n, nil
		}
		l.disconnect(id)
	}

	c, err := l.run.dial(ctx, id)
	if err != nil {
		return nodeReport{}, err
	}
	l.clients[id-1] = c
	return l.run.ask(ctx, c)
}

func (l *poller) disconnect(id int) {
	if c := l.clients[id-1]; c != nil {
		_ = c.Close()
		l.clients[id-1] = nil
	}
}

func (l *poller) close() {
	for id := range l.run.Graph.IDs() {
		l.disconnect(id)
	}
}

// changesUntil returns the changes that faults make up to a time, including that time.
func changesUntil(line fault.Timeline, at time.Duration) fault.Timeline {
	return slices.DeleteFunc(slices.Clone(line), func(c fault.Change) bool { return c.At > at })
}

// outagesAfter returns the IDs of the nodes that are down after some changes, and of those that are paused. It follows
// the plan instead of the processes, so that no question is on its way to a node when a pause begins.
func outagesAfter(applied fault.Timeline) (down, paused map[int]bool) {
	type pause struct{ node, fault int }
	pauses := make(map[pause]bool)
	down = make(map[int]bool)

	for _, c := range applied {
		for _, id := range c.Nodes {
			switch c.Kind {
			case fault.Down:
				down[id] = true
				maps.DeleteFunc(pauses, func(each pause, _ bool) bool { return each.node == id })
			case fault.Up:
				delete(down, id)
			case fault.Pause:
				pauses[pause{id, c.Number}] = true
			case fault.Resume:
				delete(pauses, pause{id, c.Number})
			}
		}
	}

	paused = make(map[int]bool)
	for each := range pauses {
		paused[each.node] = true
	}
	return down, paused
}
