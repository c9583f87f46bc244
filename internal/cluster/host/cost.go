package host

import (
	"math"
	"runtime"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/plugin/catalog"
	"gossip/internal/real/proc"
)

// The resources that a network needs, rounded up. They were measured in idle networks of 16 to 1,000 nodes, on Linux
// 6.18 with two cores and Go 1.26. The estimate only has to be good enough to refuse networks that would bring the
// machine down.
const (
	memoryPerNode = 4 << 20  // bytes of an idle node; measured: 1.7 MiB, of which 0.4 MiB is in the kernel
	memoryPerLink = 64 << 10 // bytes of both ends of a link; measured: 46 KiB, of which 12 KiB is in the kernel
	// memoryForLists is what a node needs in addition if it keeps exchanging lists of all members. The garbage from
	// these lists is collected only when it has reached 8 MiB, which takes a few minutes.
	memoryForLists = 8 << 20

	filesPerNode = 24 // the open files of a node besides its links: 11 of its own, and some for its clients
	filesAtStart = 64 // the process that starts the nodes needs one open file per node, plus this many

	// maxLinks limits the links of a network, which then take about 6 GiB. A complete graph reaches the limit at
	// 447 nodes.
	maxLinks = 100_000
)

// Cost is the size of a network of processes, from which its needs are estimated.
type Cost struct {
	Nodes     int
	Links     int
	MaxDegree int // 0 before the graph is known
	WithLists int // the number of nodes that keep exchanging lists of all members
}

// CostOf returns the cost of the given nodes. A link to a node that is not among them counts as half a link.
func CostOf(rec *record.Network, ids []int) Cost {
	c := Cost{Nodes: len(ids)}
	linkEnds := 0
	for _, id := range ids {
		degree := len(rec.Peers(id))
		c.MaxDegree = max(c.MaxDegree, degree)
		linkEnds += degree
	}
	c.Links = linkEnds / 2

	protocol, err := catalog.NewProtocolOver(rec.Membership, rec.Protocol, rec.Params)
	if err == nil && protocol.ListExchanges() > 0 {
		c.WithLists = c.Nodes
	}
	return c
}

// Memory returns the bytes that the idle network needs.
func (c Cost) Memory() int64 {
	return int64(c.Nodes)*memoryPerNode + int64(c.WithLists)*memoryForLists + int64(c.Links)*memoryPerLink
}

// CheckCapacity fails if the given nodes need more resources than this machine has.
func CheckCapacity(rec *record.Network, ids []int) error {
	if err := CostOf(rec, ids).Check(); err != nil {
		return err
	}
	protocol, err := catalog.NewProtocolOver(rec.Membership, rec.Protocol, rec.Params)
	if err != nil {
		return nil // the nodes report this error when they start
	}

	// With TLS, a packet to a member that is not a peer costs a handshake instead of a datagram. A membership with a
	// full view, such as SWIM, sends the most such packets.
	const workWithTLS, workWithTLSAndFullView = 3, 8
	load := memberLoad{period: protocol.Period(), listExchanges: protocol.ListExchanges(), workFactor: 1}
	if rec.KeyFile != "" {
		load.workFactor = workWithTLS
		if protocol.Membership().FullView {
			load.workFactor = workWithTLSAndFullView
		}
	}

	cores := min(runtime.NumCPU(), proc.CoreQuota())
	return checkCores(len(ids), load, cores)
}

// limits are the available resources. math.MaxInt64 and math.MaxInt mean no limit.
type limits struct {
	memoryBytes int64
	tasks       int // processes and threads
	files       int // open files of one process
}

// Check refuses a network that needs more than this machine or its limits allow.
func (c Cost) Check() error { return c.check(thisMachine()) }

// CheckSize refuses only a network that is too large for any machine.
func (c Cost) CheckSize() error {
	return c.check(limits{memoryBytes: math.MaxInt64, tasks: math.MaxInt, files: math.MaxInt})
}

// CheckLinks makes only those checks of Check that concern links. It is for running nodes that get new links.
func (c Cost) CheckLinks() error { return c.checkLinks(thisMachine()) }

const (
	fewerNodesHint = "use fewer nodes, or a sparser topology"
	moreTasksHint  = "start fewer nodes, or raise the limit (ulimit -u, or pids.max of the control group)"
)

func (c Cost) check(m limits) error {
	if err := c.checkLinks(m); err != nil {
		return err
	}

	files := c.Nodes + filesAtStart
	tasks := c.Nodes * proc.TasksPerNode
	memory := c.Memory()
	switch {
	case files > m.files:
		return problem.Usagef("starting %s needs %s open files, but the limit per process is %s",
			text.Count(c.Nodes, "node"), text.Thousands(files), text.Thousands(m.files)).
			WithHint("start fewer nodes, or raise the limit (ulimit -n)")
	case tasks > m.tasks:
		return problem.Usagef("starting %s needs about %s processes and threads, but the limit is %s",
			text.Count(c.Nodes, "node"), text.Thousands(tasks), text.Thousands(m.tasks)).
			WithHint(moreTasksHint)
	case memory > m.memoryBytes:
		return problem.Usagef("starting %s with %s needs about %s of memory, but only %s is available",
			text.Count(c.Nodes, "node"), text.Count(c.Links, "link"),
			text.RoundSize(memory), text.RoundSize(m.memoryBytes)).
			WithHint(fewerNodesHint)
	}
	return nil
}

func (c Cost) checkLinks(m limits) error {
	files := c.MaxDegree + filesPerNode
	switch {
	case c.Links > maxLinks:
		return problem.Usagef(
			"%s nodes would need %s links of two sockets each; the limit is %s links per network",
			text.Thousands(c.Nodes), text.Thousands(c.Links), text.Thousands(maxLinks)).
			WithHint(fewerNodesHint)
	case files > m.files:
		return problem.Usagef("a node with %s needs %s open files, but the limit per process is %s",
			text.Count(c.MaxDegree, "link"), text.Thousands(files), text.Thousands(m.files)).
			WithHint(fewerNodesHint + ", or raise the limit (ulimit -n)")
	}
	return nil
}

// memberLoad says how much work a membership is for a node.
type memberLoad struct {
	period        time.Duration // the interval of the membership; 0 without a membership
	listExchanges int           // the exchanges of member lists in each period
	workFactor    int           // how many times as much work a node has as without TLS
}

// checkCores refuses nodes whose membership could keep all cores busy. Such nodes would declare each other dead,
// which causes still more work.
func checkCores(nodes int, load memberLoad, cores int) error {
	// The processor time that one node needs.
	const (
		perCycle    = time.Millisecond        // for one cycle of an idle node
		perExchange = 1200 * time.Microsecond // for one exchange of member lists
		forChurn    = 4 * time.Millisecond    // for repairs in one second, while many nodes come and go
	)
	period := load.period
	if period == 0 {
		return nil
	}

	// The processor time that one node needs in each second. With a period above a second, repairs are spread over the
	// period.
	perPeriod := perCycle + time.Duration(load.listExchanges)*perExchange
	idlePerSecond := perPeriod * time.Second / period
	churnPerSecond := forChurn * time.Second / max(period, time.Second)

	nodesPerCore := int(time.Second / (idlePerSecond + churnPerSecond))
	maxNodes := cores * nodesPerCore / load.workFactor
	if nodes <= maxNodes {
		return nil
	}

	return problem.Usagef("with a membership interval of %v, %s can run at most %s, not %s", period,
		text.Count(cores, "CPU core"), text.Count(maxNodes, "node"), text.Thousands(nodes)).
		WithHint("use fewer nodes, a longer interval (see gossip describe-membership), or gossip simulate")
}

// thisMachine returns the resources that are available here.
func thisMachine() limits {
	// For open files the hard limit counts, because a Go program raises its soft limit of open files by itself.
	_, files := resourceLimit(unix.RLIMIT_NOFILE)
	m := limits{
		memoryBytes: proc.MemoryAvailable(),
		tasks:       proc.TasksAvailable(),
		files:       min(files, proc.FilesPerProcess()),
	}

	if unix.Geteuid() != 0 { // the limit of processes does not apply to the superuser
		tasks, _ := resourceLimit(unix.RLIMIT_NPROC) // the soft limit, which Go does not raise
		m.tasks = min(m.tasks, tasks)
	}
	return m
}

// resourceLimit returns the limits of a resource; math.MaxInt where there is none.
func resourceLimit(resource int) (soft, hard int) {
	var limit unix.Rlimit
	if unix.Getrlimit(resource, &limit) != nil {
		return math.MaxInt, math.MaxInt
	}

	asInt := func(value uint64) int {
		if value >= math.MaxInt32 {
			return math.MaxInt
		}
		return int(value)
	}
	return asInt(uint64(limit.Cur)), asInt(uint64(limit.Max)) // the limits are signed on some systems
}
