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
	instance *instance // nil while the node is down
	client   *client   // for the setup and the reads of the recovery
	workers  []*client // for the workload; client is the first, unless there are none
	prober   *client

	lastRead *history.Operation // see notePull
	downBy   string             // the fault that crashed it last
	pausedBy []int              // the numbers of the faults that suspend it
	links                       // its part of the network
}

// instance is one process of a node.
type instance struct {
	*pipes
	node *node

	isInitialized bool      // it has answered init
	isReady       bool      // it has answered topology too, if the workload sends one
	isOpen        bool      // packets from nodes reach it
	isLeaving     bool      // see shutDown
	held          []*packet // they arrived while it was paused or not open

	lines      int             // how many it has written
	lastLine   string          // that was not blank
	succeeded  map[string]bool // the types of requests that it has answered
	unanswered *request        // its client's last request, if that timed out without a fault
}

func (n *node) isPaused() bool { return len(n.pausedBy) > 0 }

// clients returns all clients of a node.
func (n *node) clients() []*client {
	return append([]*client{n.client, n.prober}, n.workers[min(1, len(n.workers)):]...)
}

// setup is the state of the requests with which each process starts.
type setup struct {
	init, topology *call
	nodeIDs, graph string // fields of these requests; all nodes share their bytes

	initialized int           // nodes that have answered init before the workload
	repliedAt   time.Duration // when any node last answered one of these requests
	silent      *instance     // it ended the run by not answering one
}

func (h *host) prepareSetup() {
	var names []string
	neighbors := make(map[string][]string)
	for _, n := range h.nodes {
		names, neighbors[n.name] = append(names, n.name), []string{}
		for _, id := range h.cfg.Graph.NeighborIDs(n.id) {
			neighbors[n.name] = append(neighbors[n.name], h.cfg.Names.Name(id))
		}
	}
	nodeIDs, _ := json.Marshal(names) // texts cannot fail
	graph, _ := json.Marshal(neighbors)
	h.setup = setup{init: &call{name: "init"}, topology: &call{name: "topology"},
		nodeIDs: `"node_ids":` + string(nodeIDs), graph: `"topology":` + string(graph)}
}

func (h *host) setupStatus() string {
	i := slices.IndexFunc(h.nodes, func(n *node) bool { return n.client.waiting != nil })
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
	n.instance, in.held, n.early = in, n.early, nil
	h.tasks.Go(func() { h.readOutput(in) })
	h.tasks.Go(func() { h.writeInput(in) })
	h.tick() // starting a process takes a while
	h.send(n.client, &request{call: h.setup.init}, `"node_id":"`+n.name+`",`, h.setup.nodeIDs)
}

// continueSetup takes the next step after a node has answered init or topology. At the start of the run, no
// node gets the topology before all have answered init, as in Maelstrom.
func (h *host) continueSetup(in *instance) {
	h.setup.repliedAt = h.now
	sendTopology := func(n *node) { h.send(n.client, &request{call: h.setup.topology}, h.setup.graph) }
	switch {
	case in.isInitialized || !h.workload.sendsTopology:
		in.isReady = true
		h.open(in)
	case h.zero > 0:
		sendTopology(in.node)
	default:
		h.open(in)
		if h.setup.initialized++; h.setup.initialized == len(h.nodes) {
			for _, n := range h.nodes {
				sendTopology(n)
			}
		}
	}
	in.isInitialized = true
}

// crash ends the process of a node. What waits for it is lost.
func (h *host) crash(n *node, fault string) {
	n.instance.kill()
	h.takeDown(n, fault)
	for _, p := range h.takeUploads(n) {
		h.drop(p, fault)
	}
}

// shutDown closes the input of a node's process, and kills it after exitGrace. Until then, its messages to nodes
// and services are delivered.
func (h *host) shutDown(n *node, fault string) {
	in := n.instance
	in.isLeaving, h.leaving = true, append(h.leaving, in)
	in.process.CloseInput()
	h.events.add(h.now+exitGrace, in.kill)
	h.takeDown(n, fault)
}

// takeDown detaches a node from its process.
func (h *host) takeDown(n *node, fault string) {
	in := n.instance
	n.instance, n.downBy, n.pausedBy = nil, fault, nil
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

func (h *host) pause(n *node, number int) {
	n.pausedBy = append(n.pausedBy, number)
	n.instance.process.Pause()
	for _, c := range n.clients() {
		if c.waiting != nil {
			c.waiting.isDisturbed = true
		}
	}
}

// resume ends one pause. A crash has ended all earlier ones.
func (h *host) resume(n *node, number int) {
	i := slices.Index(n.pausedBy, number)
	if i < 0 {
		return
	}
	if n.pausedBy = slices.Delete(n.pausedBy, i, i+1); !n.isPaused() {
		n.instance.process.Resume()
		h.setup.repliedAt = h.now // a node that was paused during its setup gets the full time
		h.release(n.instance)
	}
}
