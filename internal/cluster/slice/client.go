package slice

import (
	"cmp"
	"context"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/real/proc"
)

// processesTTL is how long a list of processes is reused, so that inspecting a thousand nodes costs one request.
const processesTTL = 100 * time.Millisecond

// A Client is the host.Host for a machine that is reached through its slice. It belongs to a Pool. Several
// goroutines may use it at once.
type Client struct {
	endpoint
	pool *Pool

	mu     sync.Mutex   // guards latest and asking
	latest *processList // the last complete list; nil if it was discarded
	asking *processList // the list that a request is fetching; nil if no request is under way

	recordSum atomic.Uint32 // the checksum of the state file when it was last read
}

// processList has the live processes of a host, or the reason why they are unknown.
type processList struct {
	done   chan struct{} // closed when the other fields are set
	byNode map[int]proc.Status
	err    error
	at     time.Time // when the request ended
}

// processes returns the live processes by node ID. It reuses the latest list for processesTTL. After that it waits for
// a new list, for which all callers share one request. There is one exception: if the last request has found the host
// unreachable, processes returns that error again at once, and the new request runs in the background.
func (c *Client) processes() (map[int]proc.Status, error) {
	c.mu.Lock()
	list := c.latest
	if list == nil || time.Since(list.at) > processesTTL {
		if c.asking == nil {
			asking := &processList{done: make(chan struct{})}
			c.asking = asking
			c.pool.inBackground(func(ctx context.Context) { c.askForProcesses(ctx, asking) })
		}
		wasUnreachable := list != nil && list.err != nil
		if !wasUnreachable {
			list = c.asking
		}
	}
	c.mu.Unlock()

	<-list.done
	return list.byNode, list.err
}

// askForProcesses fills in list, and makes it the latest one.
func (c *Client) askForProcesses(ctx context.Context, list *processList) {
	defer close(list.done)
	reply, err := c.query(ctx, request{Verb: verbProcesses}, nil)
	if !HasEnded(err) { // a slice that has ended has no processes, which is not an error
		list.byNode, list.err = reply.Processes, err
	}
	list.at = time.Now()

	c.mu.Lock()
	defer c.mu.Unlock()
	if c.asking == list { // otherwise DiscardStatus was called meanwhile, and the list may be out of date
		c.latest, c.asking = list, nil
	}
}

// DiscardStatus implements host.Host. It does not discard the finding that the host is unreachable.
func (c *Client) DiscardStatus() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.latest == nil || c.latest.err == nil {
		c.latest, c.asking = nil, nil
	}
}

// NoteRecord discards the status if the checksum of the state file has changed, because the processes may then have
// changed, too.
func (c *Client) NoteRecord(checksum uint32) {
	previous := c.recordSum.Swap(checksum)
	if previous != checksum {
		c.DiscardStatus()
	}
}

// IsReachable reports whether the host replies. A host that refuses the connection, because its slice has ended, is
// reachable.
func (c *Client) IsReachable() bool {
	_, err := c.processes()
	return err == nil
}

// MayHaveNodes reports whether the host has live nodes, or is unreachable.
func (c *Client) MayHaveNodes() bool {
	live, err := c.processes()
	return len(live) > 0 || err != nil
}

// CountNodes asks the slice for the number of its live nodes. It fails if the slice has ended.
func (c *Client) CountNodes(ctx context.Context) (int, error) {
	reply, err := c.queryIfReachable(ctx, request{Verb: verbProcesses}, nil)
	return len(reply.Processes), err
}

// IsListening reports whether the slice may be running. It is false only if the host says that the slice does not run.
func (c *Client) IsListening(ctx context.Context) bool {
	_, err := c.call(ctx, request{Verb: verbClock}, nil)
	return !HasEnded(err)
}

// query makes a request that changes nothing. It first tries the idle connection, if there is one. If the slice has
// closed that connection, query repeats the request on a new connection. A request that changes something must not be
// repeated, so use call for such a request.
func (c *Client) query(ctx context.Context, q request, partial func(reply)) (reply, error) {
	if conn := c.pool.takeIdle(c); conn != nil {
		r, err := c.queryOn(ctx, conn, q, partial)
		hasReply := err == nil || r.Error != nil
		shouldRepeat := !hasReply && ctx.Err() == nil && problem.KindOf(err) != problem.TimedOut
		if !shouldRepeat {
			return r, err
		}
	}

	conn, err := c.dial(ctx)
	if err != nil {
		return reply{}, err
	}
	return c.queryOn(ctx, conn, q, partial)
}

// queryOn makes a request, and then gives the connection to the pool, or closes it after an error.
func (c *Client) queryOn(ctx context.Context, conn *clientConn, q request, partial func(reply)) (reply, error) {
	r, err := conn.call(ctx, q, partial)
	if err != nil {
		conn.close()
		return r, err
	}
	c.pool.putIdle(c, conn)
	return r, nil
}

// queryIfReachable is like query, but fails at once if the host is known to be unreachable.
func (c *Client) queryIfReachable(ctx context.Context, q request, partial func(reply)) (reply, error) {
	if _, err := c.processes(); err != nil {
		return reply{}, err
	}
	return c.query(ctx, q, partial)
}

// callIfReachable is like call, but fails at once if the host is known to be unreachable.
func (c *Client) callIfReachable(ctx context.Context, q request, partial func(reply)) (reply, error) {
	if _, err := c.processes(); err != nil {
		return reply{}, err
	}
	return c.call(ctx, q, partial)
}

// change makes a request that ends or signals processes. It succeeds if the slice has ended, because its processes
// have ended with it.
func (c *Client) change(ctx context.Context, q request, partial func(reply)) (reply, error) {
	reply, err := c.callIfReachable(ctx, q, partial)
	if HasEnded(err) {
		err = nil
	}
	if err == nil {
		c.DiscardStatus()
	}
	return reply, err
}

// Inspect implements host.Host.
func (c *Client) Inspect(node record.Node) host.Status {
	all, err := c.processes()
	if err != nil {
		return host.Status{Status: proc.Status{Alive: true}, Unreachable: err}
	}
	return host.Status{Status: all[node.ID]}
}

// Usage implements host.Host.
func (c *Client) Usage(nodes []record.Node, withMemory bool) map[int]host.Usage {
	q := request{Verb: verbUsage, IDs: record.IDsOf(nodes), WithMemory: withMemory}
	reply, _ := c.queryIfReachable(context.Background(), q, nil)
	return reply.Usage
}

// Signal implements host.Host.
func (c *Client) Signal(nodes []record.Node, sig unix.Signal) error {
	q := request{Verb: verbSignal, IDs: record.IDsOf(nodes), Signal: unix.SignalName(sig)}
	_, err := c.change(context.Background(), q, nil)
	return err
}

// End implements host.Host.
func (c *Client) End(ctx context.Context, node record.Node, progress host.Progress) (host.Loss, error) {
	reply, err := c.change(ctx, request{Verb: verbEnd, IDs: []int{node.ID}}, handoverReplies(progress))
	return reply.Loss, err
}

// KeepOnly ends the processes of all nodes of the host that are not in ids.
func (c *Client) KeepOnly(ctx context.Context, ids []int) error {
	_, err := c.change(ctx, request{Verb: verbKeepOnly, IDs: ids}, nil)
	return err
}

// ReadSaved implements host.Host. The result is empty if the slice does not answer, or is of a release without this
// request, whose nodes save nothing.
func (c *Client) ReadSaved(rec *record.Network, ids []int) statedir.Saved {
	q := request{Verb: verbSaved, IDs: ids, CreatedNS: rec.CreatedNS}
	reply, _ := c.queryIfReachable(context.Background(), q, nil)
	return reply.Saved
}

// SyncJournal implements host.Host.
func (c *Client) SyncJournal(id int) {
	_, _ = c.callIfReachable(context.Background(), request{Verb: verbSyncJournals, IDs: []int{id}}, nil)
}

// RemoveFiles implements host.Host.
func (c *Client) RemoveFiles(id int) {
	_, _ = c.change(context.Background(), request{Verb: verbRemove, IDs: []int{id}}, nil)
}

// RemoveJournals deletes the journals of the network whose record.Network.CreatedNS is createdNS.
func (c *Client) RemoveJournals(createdNS int64) error {
	_, err := c.change(context.Background(), request{Verb: verbRemoveJournals, CreatedNS: createdNS}, nil)
	return err
}

// DataStatus reports whether the host's journals hold data, for the network whose record.Network.CreatedNS is
// createdNS. The status is unknown if the slice does not answer, or is of a release without this request.
func (c *Client) DataStatus(ctx context.Context, createdNS int64) record.DataStatus {
	reply, err := c.queryIfReachable(ctx, request{Verb: verbDataStatus, CreatedNS: createdNS}, nil)
	if err != nil {
		return record.DataUnknown
	}
	return reply.Data
}

// CopyLogs copies the logs that have changed on the host into the directory of the network on this machine.
func (c *Client) CopyLogs(ctx context.Context, dir statedir.NetworkDir) error {
	var saveErr error // the first failure to save a log
	q := request{Verb: verbLogs, Copied: host.LogStamps(dir)}
	_, err := c.queryIfReachable(ctx, q, func(partial reply) {
		if partial.Log != nil {
			err := partial.Log.Save(dir)
			saveErr = cmp.Or(saveErr, err)
		}
	})
	return cmp.Or(err, statedir.WrapError(saveErr, "copy the logs of host %s", c.name))
}
