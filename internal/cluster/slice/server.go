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

// DefaultPort is the port of a slice if its address names none.
const DefaultPort = "7400"

// Options describe the slice of a host.
type Options struct {
	// Dir has the state directory of this machine and the name of the network. The slice keeps its files in a
	// directory of its own below Dir.Root/.slices.
	Dir      statedir.NetworkDir
	Listener *net.TCPListener // Run closes it when the nodes have ended
	KeyFile  string           // an absolute path
	Log      *slog.Logger
}

// A server runs some nodes of a network for commands on another machine. The nodes end with the server. The server
// keeps a copy of the record in dir, where the nodes find the record just as in a local network.
type server struct {
	dir       statedir.NetworkDir
	keyFile   string
	key       *keytls.Key
	log       *slog.Logger
	lock      *statedir.Lock
	lifeline  *host.Lifeline
	launching chan struct{} // a semaphore that allows one launch at a time

	mu      sync.Mutex
	record  record.Network      // the record of the last launch
	nodes   map[int]record.Node // the committed processes of this host, by node ID
	pending []record.Node       // the processes of the launch that is under way
}

// Run serves the callers that have the key, until ctx ends. Then it ends its nodes.
func Run(ctx context.Context, o Options) error {
	defer o.Listener.Close()
	key, err := statedir.ReadKey(o.KeyFile)
	if err != nil {
		return err
	}

	dir := o.Dir
	machine, _ := os.Hostname() // part of the path, because hosts may share their home directories
	dir.Root = filepath.Join(dir.Root, ".slices", machine+"-"+o.Listener.Addr().String())
	s := &server{
		dir:       dir,
		keyFile:   o.KeyFile,
		key:       key,
		log:       o.Log,
		launching: make(chan struct{}, 1),
		nodes:     make(map[int]record.Node),
	}

	if s.lock, err = dir.Lock(ctx, statedir.StopLockWait); err != nil {
		return problem.Wrap(err, "use %s", dir.Root).
			WithHint("if another slice uses this directory, give each slice its own --state-dir")
	}
	defer s.lock.Close()
	if s.lifeline, err = host.NewLifeline(); err != nil {
		return err
	}
	defer s.lifeline.Close()

	// Continue with the record of an earlier run of this slice, if there is one.
	s.record = *s.localize(new(record.Network))
	if earlier, err := dir.Read(); err == nil {
		s.record = *s.localize(&earlier.Record)
	}

	s.log.Info("slice started", "network", dir.Network, "addr", o.Listener.Addr(), "key_file", o.KeyFile,
		"logs", dir.Path())
	s.serve(ctx, o.Listener)

	local, nodes := s.current(s.record.StartID)
	const isWholeNetwork = false // the nodes of other hosts go on, and take over the messages
	err = local.EndAll(context.WithoutCancel(ctx), nodes, isWholeNetwork)
	s.log.Info("slice stopped")
	return err
}

func (s *server) serve(ctx context.Context, listener *net.TCPListener) {
	var callers sync.WaitGroup
	defer callers.Wait()
	stopWatching := context.AfterFunc(ctx, func() { _ = listener.SetDeadline(time.Now()) }) // interrupts Accept
	defer stopWatching()

	refusals := rate.Sometimes{First: 10, Interval: 10 * time.Second} // limits the warnings in the log
	for ctx.Err() == nil {
		plain, err := listener.Accept()
		if err != nil { // probably too many open files: some will be closed
			time.Sleep(wait.Interval)
			continue
		}

		callers.Go(func() {
			conn, err := s.key.Accept(ctx, plain)
			if err == nil {
				caller := &serverConn{server: s, conn: conn}
				caller.serve(ctx)
			} else if ctx.Err() == nil && !keytls.IsHangUp(err) {
				refusals.Do(func() {
					s.log.Warn("connection refused", "remote_addr", plain.RemoteAddr(), "err", err)
				})
			}
		})
	}
}

// current returns this machine as a host, with a copy of the record. If startID identifies the start that this slice
// serves, it also returns the nodes that have processes here. For any other start, it returns no nodes.
func (s *server) current(startID string) (_ host.Local, nodes []record.Node) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if startID == s.record.StartID {
		committed := slices.Collect(maps.Values(s.nodes))
		nodes = append(committed, s.pending...)
	}
	return host.Local{Dir: s.dir, Record: new(s.record), Key: s.key, Lock: s.lock, Lifeline: s.lifeline}, nodes
}

// localize rewrites the record that a command has sent, so that it describes a network on this machine, and returns it.
// The processes of this host come from s.nodes, because only this slice knows them.
func (s *server) localize(next *record.Network) *record.Network {
	next.Network = s.dir.Network
	next.Hosts = nil
	next.Job = nil
	next.KeyFile = s.keyFile
	next.BootID = proc.BootID()
	next.Machine = statedir.CurrentMachine()

	// Each host has its own boot time. Within one start of the network, BootNS never falls, even if the clock was set
	// back.
	next.BootNS = 0
	stored, err := s.dir.Read()
	if err == nil && statedir.CanBeRunning(&stored.Record) && stored.Record.StartID == next.StartID {
		next.BootNS = stored.Record.BootNS
	}
	next.BootNS = max(next.BootNS, proc.BootTimeNS())

	s.mu.Lock()
	defer s.mu.Unlock()
	for i, node := range next.Nodes {
		if own, isOwn := s.nodes[node.ID]; isOwn {
			next.Nodes[i].PID = own.PID
			next.Nodes[i].StartTime = own.StartTime
		} else {
			// The node runs on another host, and an unrelated process on this host may have the same PID. An impossible
			// start time keeps that process from being taken for the node.
			next.Nodes[i].StartTime = math.MaxUint64
		}
	}
	return next
}

// A serverConn is one connection to a slice, on the side of the slice.
type serverConn struct {
	*server
	conn   net.Conn
	launch host.Launch // the launch that is under way, from its bind to its commit; otherwise nil
}

// serve handles the requests of one connection, one after the other, and sends heartbeats all the while.
func (c *serverConn) serve(ctx context.Context) {
	ctx, cancel := context.WithCancel(ctx)
	var tasks sync.WaitGroup
	defer tasks.Wait()
	defer cancel()
	defer c.closeLaunch(true) // a launch that is still open when the connection ends has failed
	context.AfterFunc(ctx, func() { c.conn.Close() })

	requests := make(chan request)
	tasks.Go(func() { // keeps reading while a request is handled, to notice that the command has ended
		defer close(requests)
		defer cancel()
		in := json.NewDecoder(c.conn)
		for {
			var q request
			if in.Decode(&q) != nil {
				return
			}
			requests <- q
		}
	})

	tasks.Go(func() {
		tick := time.Tick(heartbeat)
		for ctx.Err() == nil {
			select {
			case <-tick:
				_ = c.send(reply{}) // an empty reply is a heartbeat
			case <-ctx.Done():
			}
		}
	})

	for q := range requests {
		r, err := c.handle(ctx, q)
		r.Done = true
		r.Error = problem.Flatten(err)
		if err != nil {
			c.log.Warn("request failed", "verb", q.Verb, "err", err)
		}
		_ = c.send(r) // if it fails, so does the next read
	}
}

// send sends a reply in a single write, so several goroutines may call it.
func (c *serverConn) send(r reply) error { return json.NewEncoder(c.conn).Encode(r) }
