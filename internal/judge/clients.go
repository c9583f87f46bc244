package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"gossip/internal/judge/history"
)

// clients holds the clients of a run, and how far they have got with the planned operations.
type clients struct {
	// all lists the main client of each node, then the prober of each node, and then the remaining clients of the
	// workload. The fields of type node describe these roles.
	all []*client

	plan []plannedOperation
	next int // the index in plan of the next operation to begin

	isBacklogged      bool      // the next operation is due, and no client was free
	hasBegunLastRound bool      // the last round of reads has begun, so probing stops
	pulls             pullCount // detects a program that pulls values from its peers when it is read

	ignored    toleratedLines // messages that a client has received, but that are no reply to its request
	incomplete toleratedLines // replies to reads that lack the result field
}

// toleratedLines counts lines that are wrong, but that Maelstrom tolerates.
type toleratedLines struct {
	count int
	first string // a description of the first such line, for a warning
}

func (t *toleratedLines) add(n *node, lineNumber int, line string) {
	t.count++
	if t.count == 1 {
		t.first = fmt.Sprintf("line %d of %s: %s", lineNumber, n.name, excerpt(line, excerptLength))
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
	// If the request times out, the run ends with this error.
	nearMiss error
}

// isSetup reports whether the request is init or topology.
func (r *request) isSetup() bool { return r.op == nil }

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

	// Assign the workers, which are the clients of the workload, to the nodes in turn. The main client of a node
	// serves as its first worker.
	for i := range h.cfg.clientCount() {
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

		// Watch one read per node at a time, to see whether the node pulls values during it; see notePull.
		watched := c.node.watchedRead
		isWatching := watched != nil && watched.Outcome == history.Open
		if planned.call == h.workload.read && !isWatching {
			c.node.watchedRead = op
			cs.pulls.reads++
		}
	}
}

// freeClient returns a free client of the node with the given ID, or else of the next node that has a free client.
// It returns nil if no client is free.
func (h *host) freeClient(nodeID int) *client {
	first := nodeID - 1
	for i := range h.nodes {
		workers := h.nodes[(first+i)%len(h.nodes)].workers
		if k := slices.IndexFunc(workers, (*client).isFree); k >= 0 {
			return workers[k]
		}
	}
	return nil
}

// probe reads each node whose prober is free, and schedules the next probe.
func (h *host) probe() {
	if h.clients.hasBegunLastRound {
		return
	}
	for _, n := range h.nodes {
		if n.prober.isFree() && !n.isPaused() {
			h.begin(n.prober, h.workload.read, 0, history.Probe)
		}
	}
	h.events.add(h.now+h.cfg.Probe, h.probe)
}

// begin adds an operation to the history, and sends its request.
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
	const cost = 0 // a request does not count toward the network's backlog, see writeMessage
	write := func() { h.writeMessage(in, cost, c.name, body...) }
	if h.cfg.QueuesClients && len(c.node.inFlight) > 0 {
		// As in Maelstrom, the request waits for the next packet to arrive at its node.
		next := slices.MinFunc(c.node.inFlight, func(a, b *packet) int { return cmp.Compare(a.dueAt, b.dueAt) })
		h.events.addAtArrival(next, write)
	} else {
		write()
	}

	h.expireAt(h.now+h.timeoutOf(r), c, r)
}

func (h *host) timeoutOf(r *request) time.Duration {
	if r.isSetup() {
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
// their setup requests, because starting is slow when many processes share few cores.
func (h *host) expire(c *client, r *request) {
	in := c.node.instance
	timeout := h.timeoutOf(r)
	if r.isSetup() {
		if c.node.isPaused() {
			h.expireAt(h.now+timeout, c, r)
			return
		}
		if extended := h.setup.repliedAt + timeout; h.now < extended {
			h.expireAt(extended, c, r)
			return
		}
	}

	// End the run if a mistake in the output of the process explains the missing reply.
	if r.nearMiss != nil {
		h.fail(r.nearMiss)
	}

	// Keep the request, so that examine can look for the cause of the silence after the run.
	isMainClient := c == c.node.client
	if isMainClient && (r.isSetup() || !r.isDisturbed) {
		in.unanswered = r
	}

	// An unanswered setup request always ends the run.
	if r.isSetup() && h.err == nil {
		h.setup.silent = in
		h.fail(h.noSetupReplyError(in, r))
	}

	c.expired[r.id] = true
	if !r.isSetup() {
		r.op.IsUnanswered = true
	}
	h.complete(c, history.TimedOut, fmt.Sprintf("no reply within %v", timeout))
}

// complete ends the request of a client.
func (h *host) complete(c *client, outcome history.Outcome, failure string) {
	r := c.waiting
	c.waiting = nil

	if r.isSetup() {
		if outcome == history.OK {
			h.continueSetup(c.node.instance)
		}
	} else {
		r.op.EndedAt = h.elapsed()
		r.op.Outcome = outcome
		r.op.Failure = failure
		r.op.IsDisturbed = r.isDisturbed
	}

	if h.clients.isBacklogged {
		h.dispatch()
	}
}
