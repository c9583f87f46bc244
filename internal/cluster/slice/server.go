package slice

import (
	"context"
	"encoding/json"
	"log/slog"
	"maps"
	"math"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"gossip/internal/base/problem"
	"gossip/internal/base/wait"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/real/keytls"
	"gossip/internal/real/proc"
)

// Options describe the slice of a host.
type Options struct {
	// Dir has the state directory of this machine and the name of the network. The slice keeps its files in a
	// directory of its own below .slices.
	Dir      statedir.NetworkDir
	Listener *net.TCPListener // Run closes it when the nodes have ended
	KeyFile  string           // absolute
	Log      *slog.Logger
}

// A server runs some nodes of a network for commands on another machine. They end with it. It keeps a copy of
// the record in a directory of its own, where the nodes find it as they do in a local network.
type server struct {
	dir       statedir.NetworkDir
	keyFile   string
	key       *keytls.Key
	log       *slog.Logger
	lock      *statedir.Lock
	lifeline  *host.Lifeline
	launching chan struct{} // holds a value during a launch

	mu      sync.Mutex
	record  record.Network      // of the last launch
	nodes   map[int]record.Node // the committed processes of this host
	pending []record.Node       // those of the launch
}

// Run serves the callers that prove the key, until ctx ends. Then it ends its nodes.
func Run(ctx context.Context, o Options) error {
	defer o.Listener.Close()
	key, err := statedir.ReadKey(o.KeyFile)
	if err != nil {
		return err
	}
	dir := o.Dir
	machine, _ := os.Hostname() // hosts may share their home directories
	dir.Root = filepath.Join(dir.Root, ".slices", machine+"-"+o.Listener.Addr().String())
	s := &server{dir: dir, keyFile: o.KeyFile, key: key, log: o.Log,
		launching: make(chan struct{}, 1), nodes: make(map[int]record.Node)}
	if s.lock, err = dir.Lock(ctx, statedir.StopLockWait); err != nil {
		return problem.Wrap(err, "use %s", dir.Root).
			WithHint("if another slice uses this directory, give each slice its own --state-dir")
	}
	defer s.lock.Close()
	if s.lifeline, err = host.NewLifeline(); err != nil {
		return err
	}
	defer s.lifeline.Close()
	s.record = *s.adopt(new(record.Network))
	if earlier, err := dir.Read(); err == nil {
		s.record = *s.adopt(&earlier.Record)
	}
	s.log.Info("slice started", "network", dir.Network, "addr", o.Listener.Addr(), "key_file", o.KeyFile,
		"logs", dir.Path())
	s.serve(ctx, o.Listener)
	local, nodes := s.current(s.record.StartID)
	err = local.EndAll(context.WithoutCancel(ctx), nodes, false)
	s.log.Info("slice stopped")
	return err
}

func (s *server) serve(ctx context.Context, listener *net.TCPListener) {
	var callers sync.WaitGroup
	defer callers.Wait()
	defer context.AfterFunc(ctx, func() { _ = listener.SetDeadline(time.Now()) })()
	refusals := rate.Sometimes{First: 10, Interval: 10 * time.Second}
	for ctx.Err() == nil {
		plain, err := listener.Accept()
		if err != nil { // probably too many open files: some will be closed
			time.Sleep(wait.Interval)
			continue
		}
		callers.Go(func() {
			conn, err := s.key.Accept(ctx, plain)
			if err == nil {
				(&serverConn{server: s, conn: conn}).serve(ctx)
			} else if ctx.Err() == nil && !keytls.IsHangUp(err) {
				refusals.Do(func() {
					s.log.Warn("connection refused", "remote_addr", plain.RemoteAddr(), "err", err)
				})
			}
		})
	}
}

// current returns this host with a copy of the record, and its processes. A caller of another start has no
// processes here.
func (s *server) current(startID string) (_ host.Local, nodes []record.Node) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if startID == s.record.StartID {
		nodes = append(slices.Collect(maps.Values(s.nodes)), s.pending...)
	}
	return host.Local{Dir: s.dir, Record: new(s.record), Key: s.key, Lock: s.lock, Lifeline: s.lifeline}, nodes
}

// adopt makes the record of a command that of a network on this machine. Only this slice knows its processes.
func (s *server) adopt(next *record.Network) *record.Network {
	next.Network, next.Hosts, next.Job, next.KeyFile = s.dir.Network, nil, nil, s.keyFile
	next.BootID, next.Machine, next.BootNS = proc.BootID(), statedir.CurrentMachine(), 0
	stored, err := s.dir.Read()
	if err == nil && statedir.CanBeRunning(&stored.Record) && stored.Record.StartID == next.StartID {
		next.BootNS = stored.Record.BootNS
	}
	next.BootNS = max(next.BootNS, proc.BootTimeNS())
	s.mu.Lock()
	defer s.mu.Unlock()
	for i, node := range next.Nodes {
		own, isOwn := s.nodes[node.ID]
		if !isOwn { // no process has this start time, so that an old one of another host counts as ended
			own.PID, own.StartTime = node.PID, math.MaxUint64
		}
		next.Nodes[i].PID, next.Nodes[i].StartTime = own.PID, own.StartTime
	}
	return next
}

// A serverConn is one connection to a slice, on the side of the slice.
type serverConn struct {
	*server
	conn   net.Conn
	launch host.Launch // from bind to commit
}

func (c *serverConn) serve(ctx context.Context) {
	ctx, cancel := context.WithCancel(ctx)
	var tasks sync.WaitGroup
	defer tasks.Wait()
	defer cancel()
	defer c.closeLaunch(true)
	context.AfterFunc(ctx, func() { c.conn.Close() })
	requests := make(chan request)
	tasks.Go(func() { // it reads during a request, too, to notice that the command has ended
		defer close(requests)
		defer cancel()
		for in := json.NewDecoder(c.conn); ; {
			var q request
			if in.Decode(&q) != nil {
				return
			}
			requests <- q
		}
	})
	tasks.Go(func() {
		for tick := time.Tick(heartbeat); ctx.Err() == nil; {
			select {
			case <-tick:
				_ = c.send(reply{})
			case <-ctx.Done():
			}
		}
	})
	for q := range requests {
		r, err := c.handle(ctx, q)
		if r.Done, r.Error = true, problem.Flatten(err); err != nil {
			c.log.Warn("request failed", "verb", q.Verb, "err", err)
		}
		_ = c.send(r) // if it fails, so does the next read
	}
}

// send writes a reply at once, so that several goroutines may call it.
func (c *serverConn) send(r reply) error { return json.NewEncoder(c.conn).Encode(r) }
