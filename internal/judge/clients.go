package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"gossip/internal/judge/history"
)

// clients is the state of the workload.
type clients struct {
	// all lists the main client of each node, then the prober of each node, and then the further workload clients.
	all []*client

	plan []plannedOperation
	next int // the index in plan of the next operation to begin

	isBacklogged   bool // the next operation is due, and no client was free
	hasReadFinally bool // the last round of reads has begun, so probing stops
	pulls          pullCount

	ignored    toleratedLines // messages to clients that answer no request
	incomplete toleratedLines // replies to reads that lack the result field
}

// toleratedLines counts lines that are wrong, but that Maelstrom tolerates.
type toleratedLines struct {
	count int
	first string // a description of the first such line, for a warning
}

func (o *toleratedLines) add(n *node, number int, line string) {
	o.count++
	if o.count == 1 {
		o.first = fmt.Sprintf("line %d of %s: %s", number, n.name, excerpt(line, excerptLength))
	}
}

// client makes one request at a time to one node. Latency, loss and partitions do not apply to it.
type client struct {
	name    string
	node    *node
	lastID  int          // the msg_id of the latest request
	waiting *request     // the open request; nil if there is none
	expired map[int]bool // the IDs of requests that timed out, and have had no reply since
}

// request is a message from a client that awaits its reply.
type request struct {
	id          int
	from        string // the name of the client
	call        *call
	op          *history.Operation // nil for init and topology
	isDisturbed bool               // a fault crashed or paused the node while the request was open

	// nearMiss describes a line that looks like the reply, but that the client cannot match to the request.
	// It ends the run if the request times out.
	nearMiss error
}

func (h *host) prepareClients() {
	h.clients.plan = h.cfg.plan(h.workload)

	newClient := func(n *node) *client {
		c := &client{name: clientName(len(h.clients.all)), node: n, expired: make(map[int]bool)}
		h.clients.all = append(h.clients.all, c)
		return c
	}

	for _, n := range h.nodes {
		n.client = newClient(n)
	}
	for _, n := range h.nodes {
		n.prober = newClient(n)
	}

	// The clients of the workload are assigned to the nodes in turn. A node's main client is its first worker.
	for i := range h.cfg.clients() {
		n := h.nodes[i%len(h.nodes)]
		if n.workers == nil {
			n.workers = []*client{n.client}
		} else {
			n.workers = append(n.workers, newClient(n))
		}
	}
}

func (c *client) isWaiting() bool { return c.waiting != nil }

func (c *client) isFree() bool {
	return c.waiting == nil && c.node.instance != nil && c.node.instance.isReady
}

// dispatch begins the operations that are due. If no client is free, the operations wait for one, but not beyond
// the end of the workload.
func (h *host) dispatch() {
	cs := &h.clients
	if cs.isBacklogged && h.elapsed() >= h.cfg.Duration {
		return
	}

	cs.isBacklogged = false
	for ; cs.next < len(cs.plan); cs.next++ {
		planned := cs.plan[cs.next]
		if planned.at > h.elapsed() {
			h.events.add(h.workloadAt+planned.at, h.dispatch)
			return
		}

		c := h.freeClient(planned.node)
		if c == nil {
			cs.isBacklogged = true
			return
		}

		op := h.begin(c, planned.call, planned.argument, history.Workload)
		isWatchingRead := c.node.lastRead != nil && c.node.lastRead.Outcome == history.Open // see notePull
		if planned.call == h.workload.read && !isWatchingRead {
			c.node.lastRead = op
			cs.pulls.reads++
		}
	}
}

// freeClient returns a free client of the node with the given ID, or else of the next node that has a free client.
// It returns nil if no client is free.
func (h *host) freeClient(node int) *client {
	for i := range h.nodes {
		workers := h.nodes[(node-1+i)%len(h.nodes)].workers
		if k := slices.IndexFunc(workers, (*client).isFree); k >= 0 {
			return workers[k]
		}
	}
	return nil
}

// probe reads each node whose prober is free, and schedules the next probe.
func (h *host) probe() {
	if h.clients.hasReadFinally {
		return
	}
	for _, n := range h.nodes {
		if n.prober.isFree() && !n.isPaused() {
			h.begin(n.prober, h.workload.read, 0, history.Probe)
		}
	}
	h.events.add(h.now+h.cfg.Probe, h.probe)
}

// begin starts an operation.
func (h *host) begin(c *client, call *call, argument int, purpose history.Purpose) *history.Operation {
	h.tick()
	op := &history.Operation{
		Node:     c.node.id,
		Type:     call.name,
		Purpose:  purpose,
		BeganAt:  h.elapsed(),
		Argument: argument,
	}
	h.history.Operations = append(h.history.Operations, op)
	if call == h.workload.write && h.workload.hasValues() {
		h.history.Adds = append(h.history.Adds, op)
		if h.history.CanFollow() {
			h.submitted.Add(1)
		}
	}

	var fields []string
	if call.argument != nil {
		fields = append(fields, call.argument(&h.history, argument))
	}
	h.send(c, &request{call: call, op: op, isDisturbed: c.node.isPaused()}, fields...)
	return op
}

// send writes a request to the node of a client. The fields are the parts of its body after type and msg_id.
func (h *host) send(c *client, r *request, fields ...string) {
	c.lastID++
	r.id = c.lastID
	r.from = c.name
	c.waiting = r

	head := `{"type":"` + r.call.name + `","msg_id":` + strconv.Itoa(r.id)
	if len(fields) > 0 {
		head += ","
	}
	body := slices.Concat([]string{head}, fields, []string{"}"})

	in := c.node.instance
	write := func() { h.writeMessage(in, 0, c.name, body...) }
	if h.cfg.QueuesClients && len(c.node.arrivals) > 0 {
		next := slices.MinFunc(c.node.arrivals, func(a, b *packet) int { return cmp.Compare(a.dueAt, b.dueAt) })
		h.events.addAtArrival(next, write)
	} else {
		write()
	}

	h.expireAt(h.now+h.timeoutOf(r), c, r)
}

func (h *host) timeoutOf(r *request) time.Duration {
	if r.op == nil {
		return h.cfg.InitTimeout
	}
	return h.cfg.Timeout
}

func (h *host) expireAt(at time.Duration, c *client, r *request) {
	h.events.add(at, func() {
		if c.waiting == r {
			h.expire(c, r)
		}
	})
}

// expire handles a request whose timeout has passed.
//
// A setup request gets more time while its node is paused. It also gets more time as long as other nodes answer
// theirs, because many processes that start at once on few cores take long.
func (h *host) expire(c *client, r *request) {
	in := c.node.instance
	timeout := h.timeoutOf(r)
	isSetup := r.op == nil

	switch {
	case isSetup && c.node.isPaused():
		h.expireAt(h.now+timeout, c, r)
		return
	case isSetup && h.now < h.setup.repliedAt+timeout:
		h.expireAt(h.setup.repliedAt+timeout, c, r)
		return
	case r.nearMiss != nil:
		h.fail(r.nearMiss)
	case !r.isDisturbed && !c.node.isPaused():
		h.fail(in.explainUnfinished(timeout)) // does nothing if the error is nil
	}

	if c == c.node.client && (isSetup || !r.isDisturbed) {
		in.unanswered = r
	}
	if isSetup && h.err == nil {
		h.setup.silent = in
		h.fail(h.noSetupReplyError(in, r))
	}

	c.expired[r.id] = true
	h.complete(c, history.TimedOut, fmt.Sprintf("no reply within %v", timeout))
}

// complete ends the request of a client.
func (h *host) complete(c *client, outcome history.Outcome, failure string) {
	r := c.waiting
	c.waiting = nil

	if op := r.op; op != nil {
		op.EndedAt = h.elapsed()
		op.Outcome = outcome
		op.Failure = failure
		op.IsDisturbed = r.isDisturbed
	} else if outcome == history.OK {
		h.continueSetup(c.node.instance)
	}

	if h.clients.isBacklogged {
		h.dispatch()
	}
}
