package judge

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/judge/history"
)

// node is one member of the network. It gets a new process at each restart.
type node struct {
	id       int
	name     string
	instance *instance // the current process; nil while the node is down

	client  *client   // the main client, which makes the setup requests and the reads of the recovery
	workers []*client // the clients of the workload; if there are any, the first is the main client
	prober  *client   // the client that makes the reads of Config.Probe

	watchedRead *history.Operation // the workload read that notePull watches; nil if there is none
	downBy      string             // the text of the fault that last crashed the node
	pausedBy    []int              // the numbers of the faults that currently pause the node
	stackTrace  string             // the result of firstStackTrace at the node's latest crash
	links
}

// instance is one process of a node.
type instance struct {
	*pipes
	node *node

	isInitialized bool      // the process has answered init
	isReady       bool      // the process has also answered topology, if the workload sends it
	isOpen        bool      // packets from nodes are delivered to the process
	isLeaving     bool      // shutDown has closed the input of the process
	held          []*packet // the packets that arrived while the process was paused or not open

	lines     int             // the number of lines that the process has written
	lastLine  string          // the latest line that was not blank
	last      lastLines       // the latest message of the process, and the input around it
	succeeded map[string]bool // the request types that the process has answered successfully

	// unanswered is the latest request of the node's main client that timed out. A workload request that a fault
	// disturbed does not count. The field is set back to nil when the process answers this request or a later one.
	unanswered *request
}

func (n *node) isPaused() bool { return len(n.pausedBy) > 0 }

// firstStackTrace describes the first stack trace that any process of a node has logged, or returns "".
func (n *node) firstStackTrace() string {
	if n.stackTrace != "" || n.instance == nil {
		return n.stackTrace
	}
	return n.instance.process.StackTrace()
}

// clients returns all clients of a node.
func (n *node) clients() []*client {
	all := []*client{n.client, n.prober}
	if len(n.workers) > 1 {
		all = append(all, n.workers[1:]...) // the first worker is n.client
	}
	return all
}

// setup is the state of the requests with which each process starts.
type setup struct {
	init, topology *call

	// These JSON fields are encoded once, and shared by the requests to all nodes.
	nodeIDs string // the field "node_ids" of init
	graph   string // the field "topology" of topology

	initialized int // the number of nodes that have answered init before the workload

	// repliedAt is when any node last answered init or topology, or resumed after a pause. The timeouts of all setup
	// requests restart at this time; see expire.
	repliedAt time.Duration

	silent *instance // the process that ended the run by not answering init or topology, or nil
}

func (h *host) prepareSetup() {
	var names []string
	neighbors := make(map[string][]string)
	for _, n := range h.nodes {
		names = append(names, n.name)
		neighbors[n.name] = []string{}
		for _, id := range h.cfg.Graph.NeighborIDs(n.id) {
			neighbors[n.name] = append(neighbors[n.name], h.cfg.Names.Name(id))
		}
	}

	nodeIDs, _ := json.Marshal(names) // encoding strings cannot fail
	graph, _ := json.Marshal(neighbors)
	h.setup = setup{
		init:     &call{name: "init"},
		topology: &call{name: "topology"},
		nodeIDs:  `"node_ids":` + string(nodeIDs),
		graph:    `"topology":` + string(graph),
	}
}

func (h *host) setupStatus() string {
	i := slices.IndexFunc(h.nodes, func(n *node) bool { return n.client.isWaiting() })
	if i < 0 {
		return "starting"
	}
	return fmt.Sprintf("waiting for %s_ok from %s", h.nodes[i].client.waiting.call.name, h.nodes[i].name)
}

// start starts a process for a node that is down, and sends it init.
func (h *host) start(n *node) {
	process, err := h.cfg.Start(n.name)
	if err != nil {
		h.fail(problem.Wrap(err, "start node %s", n.name))
		return
	}

	in := &instance{pipes: newPipes(process), node: n, succeeded: make(map[string]bool)}
	n.instance = in
	in.held = n.early
	n.early = nil
	h.tasks.Go(func() { h.readOutput(in) })
	h.tasks.Go(func() { h.writeInput(in) })

	h.tick() // update the clock, because starting a process takes a while
	h.send(n.client, &request{call: h.setup.init}, `"node_id":"`+n.name+`",`, h.setup.nodeIDs)
}

// continueSetup takes the next step after a node has answered init or topology. At the start of the run, no
// node gets the topology before all have answered init, as in Maelstrom.
func (h *host) continueSetup(in *instance) {
	h.setup.repliedAt = h.now
	sendTopology := func(n *node) { h.send(n.client, &request{call: h.setup.topology}, h.setup.graph) }

	answeredTopology := in.isInitialized // the first reply of a process is to init, and the second to topology
	in.isInitialized = true

	switch {
	case answeredTopology || !h.workload.sendsTopology: // this was the last setup request
		in.isReady = true
		h.open(in)
	case h.hasWorkloadBegun(): // the node has restarted, so it need not wait for the others
		sendTopology(in.node)
	default: // the node has answered init at the start of the run
		h.open(in)
		h.setup.initialized++
		if h.setup.initialized == len(h.nodes) {
			for _, n := range h.nodes {
				sendTopology(n)
			}
		}
	}
}

// crash kills the process of a node. The packets that are held for it or wait in its uplink are dropped.
func (h *host) crash(n *node, fault string) {
	n.instance.kill()
	h.takeDown(n, fault)
	for _, p := range h.takeUploads(n) {
		h.drop(p, fault)
	}
}

// shutDown closes the input of a node's process, and kills the process after exitGrace. The messages that the process
// sends to nodes and services until then are delivered.
func (h *host) shutDown(n *node, fault string) {
	in := n.instance
	in.isLeaving = true
	h.leaving = append(h.leaving, in)
	h.events.add(h.now+exitGrace, in.kill)
	h.takeDown(n, fault)
	in.process.CloseInput() // a stack trace that this causes, such as Python's EOFError, is not noted
}

// takeDown detaches a node from its process, records the crash, and ends the open requests of its clients.
func (h *host) takeDown(n *node, fault string) {
	in := n.instance
	n.stackTrace = n.firstStackTrace()
	n.instance = nil
	n.downBy = fault
	n.pausedBy = nil
	h.history.Crashes = append(h.history.Crashes, history.Crash{Node: n.id, At: h.elapsed(), Fault: fault})

	for _, p := range in.held {
		h.drop(p, fault)
	}
	in.held = nil

	for _, c := range n.clients() {
		if r := c.waiting; r != nil {
			r.isDisturbed = true
			h.complete(c, history.TimedOut, "no reply before its crash")
		}
	}
}

// pause suspends a node for the fault with the given number.
func (h *host) pause(n *node, number int) {
	n.pausedBy = append(n.pausedBy, number)
	n.instance.process.Pause()
	for _, c := range n.clients() {
		if c.waiting != nil {
			c.waiting.isDisturbed = true
		}
	}
}

// resume ends the pause of the fault with the given number. It does nothing if a crash has already ended that pause.
func (h *host) resume(n *node, number int) {
	i := slices.Index(n.pausedBy, number)
	if i < 0 {
		return
	}

	n.pausedBy = slices.Delete(n.pausedBy, i, i+1)
	if !n.isPaused() {
		n.instance.process.Resume()
		h.setup.repliedAt = h.now // restart the timeout, in case the node was paused during its setup
		h.release(n.instance)
	}
}
