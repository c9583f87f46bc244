package realrun

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"

	"gossip/internal/base/parallel"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/model/fault"
)

// archive keeps the records of the processes that faults have ended or paused. A process loses its deliveries and its
// counters when it crashes, so the run asks for them just before the fault. That delays the fault by one request for
// each message so far, and misses the last milliseconds of the process and the handover of a node that leaves.
type archive struct {
	mu       sync.Mutex
	accepted []wire.PostReply // the messages that their origins have accepted so far

	// The goroutine of the faults owns these fields until the faults are over.
	applied fault.Timeline
	latest  map[int]processRecord   // the last record of the current process of each node, by ID
	ended   map[int][]processRecord // the records of each node's earlier processes, oldest first
	err     error                   // the first failure to get a record
}

// processRecord is what one process has sent and received.
type processRecord struct {
	traffic  wire.Traffic
	messages map[string]observe.Node // the arrivals of each message, by its ID
	err      error                   // why the record is incomplete
}

// addAccepted adds a message to those for which processes are asked.
func (a *archive) addAccepted(reply wire.PostReply) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.accepted = append(a.accepted, reply)
}

func (a *archive) acceptedSoFar() []wire.PostReply {
	a.mu.Lock()
	defer a.mu.Unlock()
	return slices.Clone(a.accepted)
}

// archiveBefore saves the records of the nodes that a change is about to end or to pause.
func (p *processes) archiveBefore(ctx context.Context, c fault.Change) {
	a := &p.archive
	down, paused := outagesAfter(a.applied)
	a.applied = append(a.applied, c)
	if !c.Kind.HasEffect(fault.SilencesNodes) {
		return
	}
	if a.latest == nil {
		a.latest = make(map[int]processRecord)
		a.ended = make(map[int][]processRecord)
	}

	// A paused process cannot answer, but its record from before the pause is still complete.
	running := slices.DeleteFunc(slices.Clone(c.Nodes), func(id int) bool { return down[id] || paused[id] })
	records := parallel.Each(running, func(id int) processRecord { return p.askForRecord(ctx, id) })
	for i, id := range running {
		a.latest[id] = records[i]
		a.err = cmp.Or(a.err, records[i].err)
	}
	if !c.Kind.HasEffect(fault.StopsNodes) {
		return
	}

	for _, id := range c.Nodes {
		if last, exists := a.latest[id]; exists {
			a.ended[id] = append(a.ended[id], last)
		}
		delete(a.latest, id)
	}
}

func (p *processes) askForRecord(ctx context.Context, id int) processRecord {
	messages := make(map[string]observe.Node)
	status, err := request(ctx, id, func(ctx context.Context) (wire.Status, error) {
		c, err := p.dial(ctx, id)
		if err != nil {
			return wire.Status{}, err
		}
		defer c.Close()

		for _, accepted := range p.archive.acceptedSoFar() {
			if messages[accepted.ID], err = observe.TraceAt(ctx, c, accepted); err != nil {
				return wire.Status{}, err
			}
		}
		return c.Status(ctx)
	})

	if err != nil {
		err = fmt.Errorf("ask node %d for its deliveries before a fault: %w", id, err)
	}
	return processRecord{traffic: status.Traffic, messages: messages, err: err}
}
