package cluster

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"go.uber.org/goleak"

	"gossip/internal/cluster/handover"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
	"gossip/internal/real/keytls"
	"gossip/internal/real/node"
	"gossip/internal/test/testenv"
)

// TestMain makes the test binary serve as the gossip program, too. The networks of the tests consist of
// its processes, and some tests need a starter that can be killed.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 {
		switch os.Args[1] {
		case "node":
			exit(runTestNode(os.Args[2:]))
		case "starter":
			exit(runTestStarter(os.Args[2:]))
		}
	}
	// Under the race detector a process sleeps for a second before it exits, unless told otherwise.
	_ = os.Setenv("GORACE", "atexit_sleep_ms=0")
	testenv.RaiseParallelism()
	goleak.VerifyTestMain(m, goleak.Cleanup(func(code int) {
		// Only now: while tests run in parallel, each has children that have just ended.
		if left := zombies(); len(left) > 0 {
			fmt.Fprintln(os.Stderr, "ended children that nobody has collected:", left)
			code = 1
		}
		os.Exit(code)
	}))
}

func exit(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(7)
	}
	os.Exit(0)
}

// testNode is the command line of a node.
type testNode struct {
	cfg   node.Config
	fault string // what goes wrong: die, fail, suspend, mute or deaf
	who   int    // the node that it happens to; 0 means all
}

func parseTestNode(args []string) (testNode, error) {
	n := testNode{cfg: node.DefaultConfig()}
	for i := 0; i < len(args); i++ {
		if args[i] == "--inherit" || args[i] == "--tls" {
			continue
		}
		name, value := args[i], args[i+1]
		i++
		switch name {
		case "--id":
			n.cfg.ID, _ = strconv.Atoi(value)
		case "--listen":
			n.cfg.Addr = value
		case "--network":
			n.cfg.Network = value
		case "--run":
			n.cfg.StartID = value
		case "--max-nodes":
			n.cfg.MaxNodes, _ = strconv.Atoi(value)
		case "--peer":
			id, addr, _ := strings.Cut(value, "=")
			addr, weight, _ := strings.Cut(addr, "@")
			peer := wire.Peer{Addr: addr}
			peer.ID, _ = strconv.Atoi(id)
			peer.Weight, _ = strconv.ParseFloat(weight, 64)
			n.cfg.Peers = append(n.cfg.Peers, peer)
		case "--key-file": // where the kernel cannot identify callers
			var err error
			if n.cfg.TLS, err = keytls.ReadKey(value); err != nil {
				return n, err
			}
		case "--protocol", "--param", "--num-nodes": // all run the default
		case "--fault":
			fault, who, _ := strings.Cut(value, "@")
			n.fault = fault
			n.who, _ = strconv.Atoi(who)
		default:
			return n, fmt.Errorf("unknown flag %s", name)
		}
	}
	if n.who != 0 && n.who != n.cfg.ID {
		n.fault = ""
	}
	return n, nil
}

// runTestNode is a node like `gossip node --inherit`, except for its faults.
func runTestNode(args []string) error {
	n, err := parseTestNode(args)
	if err != nil {
		return err
	}
	n.cfg.Log = slog.New(slog.NewTextHandler(os.Stderr, nil))
	in, err := handover.TakeOver()
	if err != nil {
		return err
	}
	n.cfg.Listener = in.Listener
	if n.cfg.Peers, err = in.Contacts(n.cfg.Peers); err != nil {
		return err
	}
	ctx, cancel := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer cancel()
	recorded := make(chan bool, 1)
	go func() {
		err := in.Released()
		recorded <- err == nil
		if err != nil {
			cancel() // the starter has died
		}
	}()
	switch n.fault {
	case "die":
		return errors.New("this node dies on purpose")
	case "fail":
		return in.Failed(errors.New("on purpose"))
	case "suspend":
		_ = syscall.Kill(os.Getpid(), syscall.SIGSTOP)
		<-ctx.Done() // the signal may take effect only after the call has returned
	case "babble":
		const reportFD = 4 // see handover.Files
		_, _ = syscall.Write(reportFD, []byte("hello world\n"))
	case "obstinate":
		told := make(chan os.Signal, 1)
		signal.Notify(told, syscall.SIGTERM)
		go func() {
			<-told
			fmt.Fprintln(os.Stderr, "this node was sent SIGTERM")
		}()
	}
	if in.IsSuccessor() {
		if n.cfg.Peers, err = in.AwaitTurn(ctx); err != nil {
			return err
		}
	}
	return n.serve(ctx, in, recorded)
}

func (n testNode) serve(ctx context.Context, in *handover.Handover, recorded <-chan bool) error {
	member, err := node.New(n.cfg)
	if err != nil {
		return err
	}
	ended := make(chan error, 1)
	go func() { ended <- member.Run(ctx) }()
	if err := hasLinks(ctx, n.cfg.Addr, n.cfg.TLS); err == nil && n.fault != "mute" {
		if err := in.Ready(); err != nil {
			return err
		}
	}
	if !<-recorded {
		return errors.New("not recorded")
	}
	if n.fault == "obstinate" {
		<-make(chan int) // neither /STOP nor SIGTERM ends this one
	}
	return <-ended
}

// hasLinks asks a node, as a client, to reply when all its links are up.
func hasLinks(ctx context.Context, addr string, key *keytls.Key) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	c, err := client.DialWithKey(ctx, addr, key)
	if err != nil {
		return err
	}
	defer c.Close()
	down, err := c.Ready(ctx)
	if len(down) > 0 {
		err = fmt.Errorf("no link to %v", down)
	}
	return err
}

// runTestStarter starts a network and waits until it is killed.
func runTestStarter(args []string) error {
	home := StateDir{Path: args[0]}
	n, err := strconv.Atoi(args[2])
	if err != nil {
		return err
	}
	g, err := ring(n)
	if err != nil {
		return err
	}
	_, err = home.Start(context.Background(), StartOptions{
		Network: args[1], Graph: g, NodeArgs: args[3:], ReadyTimeout: patience,
		Progress: func(ready, total int) { fmt.Printf("%d of %d\n", ready, total) },
	})
	return err
}
