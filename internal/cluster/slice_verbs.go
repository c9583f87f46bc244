package cluster

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"golang.org/x/sys/unix"

	"gossip/internal/problem"
)

// sliceProtocol is raised when requests or replies change.
const sliceProtocol = 1

// A request is what a command asks of a slice, as JSON. The slice replies until one reply is Done.
type request struct {
	Protocol         int
	Verb             string
	Network, StartID string

	IDs        []int                `json:",omitempty"` // of nodes
	State      *State               `json:",omitempty"`
	Spawn      spawnOptions         `json:",omitzero"`
	Signal     string               `json:",omitempty"` // its name: the numbers differ between systems
	WithMemory bool                 `json:",omitempty"`
	CreatedNS  int64                `json:",omitempty"` // names the journals of a network
	Copied     map[string]fileStamp `json:",omitempty"` // logs, by name
	Addrs      []string             `json:",omitempty"` // of other slices
}

type reply struct {
	Done  bool           `json:",omitempty"`
	Error *problem.Error `json:",omitempty"`

	Processes    map[int]processState   `json:",omitempty"`
	Usage        map[int]usage          `json:",omitempty"`
	Bound        bindReply              `json:",omitzero"`
	Ready        int                    `json:",omitempty"`
	Nodes        []NodeState            `json:",omitempty"`
	MessagesLost bool                   `json:",omitempty"`
	Log          *logCopy               `json:",omitempty"`
	NowNS        int64                  `json:",omitempty"`
	Offsets      map[string]clockOffset `json:",omitempty"` // by address
}

// The verbs of requests. Most are methods of host and hostLaunch.
const (
	verbProcesses      = "processes"
	verbUsage          = "usage"
	verbSignal         = "signal"
	verbEnd            = "end"
	verbKeepOnly       = "keep-only"
	verbSyncJournals   = "sync-journals"
	verbRemove         = "remove"
	verbRemoveJournals = "remove-journals"
	verbLogs           = "logs"
	verbClock          = "clock"
	verbOffsets        = "offsets"

	// The steps of a launch, on one connection.
	verbBind     = "bind"
	verbSpawn    = "spawn"
	verbOpenGate = "open-gate"
	verbCommit   = "commit"
	verbAbort    = "abort"
)

// handle carries out one request.
func (c *sliceCaller) handle(ctx context.Context, q request) (r reply, err error) {
	if q.Protocol != sliceProtocol {
		return r, &problem.Error{Text: "its slice runs a different version of gossip",
			Hint: "install the same version on all hosts"}
	}
	n, nodes := c.current(q.StartID)
	if err := c.checkServes(q, n.state.StartID); err != nil {
		return r, err
	}
	isNamed := func(node NodeState) bool { return slices.Contains(q.IDs, node.ID) }
	named := slices.DeleteFunc(slices.Clone(nodes), func(node NodeState) bool { return !isNamed(node) })
	switch q.Verb {
	case verbProcesses:
		r.Processes = livingProcesses(nodes)
	case verbUsage:
		r.Usage = local{}.usage(named, q.WithMemory)
	case verbSignal:
		err = local{}.signal(named, unix.SignalNum(q.Signal))
	case verbEnd:
		if len(named) > 0 {
			r.MessagesLost, err = local{}.end(ctx, &n.state, named[0])
		}
	case verbKeepOnly:
		err = n.state.endLocal(ctx, slices.DeleteFunc(nodes, isNamed), len(q.IDs) == 0)
	case verbSyncJournals:
		for _, node := range named {
			local{}.syncJournal(n, node.ID)
		}
	case verbRemove:
		err = n.state.endLocal(ctx, named, false)
		for _, node := range named {
			local{}.removeFiles(n, node.ID)
		}
	case verbLogs:
		if n.state.StartID == q.StartID {
			err = n.sendLogs(q.Copied, func(log *logCopy) error { return c.send(reply{Log: log}) })
		}
	case verbRemoveJournals:
		err = os.RemoveAll(c.dir.journalDir(&State{Network: c.network, CreatedNS: q.CreatedNS}))
	case verbClock:
		r.NowNS = n.state.nowNS()
	case verbOffsets:
		r.Offsets = n.state.measureOffsets(ctx, q.Addrs, n.state.nowNS)
	case verbBind:
		r.Bound, err = c.bind(ctx, q)
	case verbAbort:
		c.closeLaunch(true)
	default:
		return c.handleLaunch(ctx, q)
	}
	return r, err
}

// checkServes fails with NotRunning if this slice has taken the place of the caller's.
func (s *slice) checkServes(q request, startID string) error {
	if q.Network != s.network {
		return &problem.Error{Kind: problem.NotRunning,
			Text: fmt.Sprintf("its slice serves network %q", s.network),
			Hint: "start it with gossip slice -N " + q.Network}
	}
	if q.Verb == verbProcesses && q.StartID != startID {
		if _, others := s.current(startID); len(livingProcesses(others)) > 0 {
			return &problem.Error{Kind: problem.NotRunning, Text: "its slice runs nodes from another " +
				"start of the network"}
		}
	}
	return nil
}

// handleLaunch carries out the steps between bind and close.
func (c *sliceCaller) handleLaunch(ctx context.Context, q request) (r reply, err error) {
	switch {
	case c.launch == nil:
		return r, fmt.Errorf("request %q is unknown or out of order", q.Verb)
	case q.Verb == verbOpenGate:
		return r, c.launch.openGate(ctx)
	case q.Verb == verbSpawn && q.State != nil:
		r.Nodes, err = c.launch.spawn(ctx, c.adopt(q.State), q.Spawn,
			func(ready int) { _ = c.send(reply{Ready: ready}) })
		c.spawned(r.Nodes)
		return r, err
	case q.Verb == verbCommit && q.State != nil:
		r.MessagesLost, err = c.commit(context.WithoutCancel(ctx), c.adopt(q.State))
		return r, err
	}
	return r, errors.New("the request is not a valid step of a launch")
}

func livingProcesses(nodes []NodeState) map[int]processState {
	living := make(map[int]processState)
	for _, node := range nodes {
		if p := (local{}).inspect(node); p.Alive {
			living[node.ID] = p
		}
	}
	return living
}
