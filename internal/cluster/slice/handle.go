package slice

import (
	"context"
	"os"
	"slices"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/real/proc"
)

// handle carries out one request.
func (c *serverConn) handle(ctx context.Context, q request) (r reply, err error) {
	// q.Protocol is the sender's result of q.version(). If this slice gets another result, the two releases differ.
	if q.Protocol != q.version() {
		return r, &problem.Error{Text: "its slice runs a different version of gossip",
			Hint: "install the same version on all hosts"}
	}

	local, nodes := c.current(q.StartID)
	if err := c.checkServes(q, local.Record.StartID); err != nil {
		return r, err
	}

	// Some verbs apply only to the nodes that the request names.
	isNamed := func(node record.Node) bool { return slices.Contains(q.IDs, node.ID) }
	named := slices.DeleteFunc(slices.Clone(nodes), func(node record.Node) bool { return !isNamed(node) })

	switch q.Verb {
	case verbProcesses:
		r.Processes = liveProcesses(nodes)
	case verbUsage:
		r.Usage = local.Usage(named, q.WithMemory)
	case verbSignal:
		err = local.Signal(named, unix.SignalNum(q.Signal))
	case verbEnd:
		if len(named) > 0 {
			// The handover goes on if the command is killed.
			r.Loss, err = local.End(context.WithoutCancel(ctx), named[0], c.sendProgress)
		}
	case verbKeepOnly:
		unwanted := slices.DeleteFunc(nodes, isNamed)
		isWholeNetwork := len(q.IDs) == 0
		err = local.EndAll(ctx, unwanted, isWholeNetwork)
	case verbSyncJournals:
		for _, node := range named {
			local.SyncJournal(node.ID)
		}
	case verbRemove:
		const isWholeNetwork = false
		err = local.EndAll(ctx, named, isWholeNetwork)
		for _, node := range named {
			local.RemoveFiles(node.ID)
		}
	case verbLogs:
		if local.Record.StartID == q.StartID {
			err = host.SendLogs(c.dir, q.Copied, func(log *host.LogCopy) error {
				return c.send(reply{Log: log})
			})
		}
	case verbRemoveJournals:
		err = os.RemoveAll(c.dir.JournalDir(&record.Network{CreatedNS: q.CreatedNS}))
	case verbDataStatus:
		r.Data = c.dir.DataStatus(&record.Network{CreatedNS: q.CreatedNS})
	case verbSaved:
		r.Saved = c.dir.ReadSaved(&record.Network{CreatedNS: q.CreatedNS}, q.IDs)
	case verbClock:
		r.NowNS = nowNS(local.Record)
	case verbOffsets:
		now := func() int64 { return nowNS(local.Record) }
		r.Offsets = MeasureOffsets(ctx, local.Record, c.key, q.Addrs, now)
	case verbBind:
		r.Bound, err = c.bind(ctx, q)
	case verbAbort:
		c.closeLaunch(true)
	default:
		return c.handleLaunch(ctx, q)
	}
	return r, err
}

// sendProgress is the host.Progress of a request.
func (c *serverConn) sendProgress(sent int) { _ = c.send(reply{HandedOver: sent}) }

// checkServes fails with NotRunning if the caller expects a different slice at this address. startID identifies the
// start of the network that this slice serves.
func (s *server) checkServes(q request, startID string) error {
	if q.Network != s.dir.Network {
		return problem.Newf(problem.NotRunning, "its slice serves network %q", s.dir.Network).
			WithAdvice(startAdvice("to start one for this network, run on that host", q.Network))
	}

	// The caller asks for the processes of a start that this slice does not serve. Usually the answer is that there are
	// none. But if this slice has live nodes, another start is using it, so it cannot be the caller's slice.
	if q.Verb == verbProcesses && q.StartID != startID {
		_, ownNodes := s.current(startID)
		if len(liveProcesses(ownNodes)) > 0 {
			return &problem.Error{Kind: problem.NotRunning, Text: "its slice runs nodes from another " +
				"start of the network"}
		}
	}
	return nil
}

func liveProcesses(nodes []record.Node) map[int]proc.Status {
	live := make(map[int]proc.Status)
	for _, node := range nodes {
		if p := statedir.ProcessOf(node).Inspect(); p.Alive {
			live[node.ID] = p
		}
	}
	return live
}
