package nodecmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"runtime/debug"
	"slices"
	"syscall"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/version"
	"gossip/internal/cluster/handover"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/internal/real/node"
	"gossip/internal/real/saved"
)

// gcNode is the GOGC of a node: by how many percent its heap may grow before garbage is collected. A node keeps nearly
// everything that it receives, so there is little garbage. Twice the usual growth saves a fifth of the CPU time
// under load.
const gcNode = 200

// gcLargeState replaces gcNode while the shared state takes most of the memory. Each overwritten key turns its old
// value into garbage. With gcNode, the process would then always take three times the size of its state, plus its
// buffers.
const gcLargeState = 50

func setGCPercent(hasLargeState bool) {
	if hasLargeState {
		debug.SetGCPercent(gcLargeState)
	} else {
		debug.SetGCPercent(gcNode)
	}
}

// Check completes the options from the parsed flags, and checks them. It has no effects.
func (o *Options) Check() (err error) {
	if o.notes, err = o.applySettings(); err != nil {
		return err
	}
	if info := o.Protocol.Info(); o.Value != nil && !info.Aggregates() {
		return problem.Usagef("protocol %s does not compute a mean, so --value does not apply", info.Name).
			WithHint("omit --value, or add --protocol pushsum")
	}

	if o.tls && o.keyFile == "" {
		return problem.Usagef("--tls requires --key-file")
	}
	if err := o.checkSigningFlags(); err != nil {
		return err
	}
	if o.inherit { // a spawned node inherits its listener
		return nil
	}
	return CheckListen(o.Addr)
}

// Run runs the node until ctx ends or a client says /STOP. The log and warnings go to stderr. Call Check first.
func (o *Options) Run(ctx context.Context, stderr io.Writer) error {
	o.Version = version.Number

	if err := o.readOpen(); err != nil {
		return err
	}
	keyNote, err := o.useKeyIfCallersAreUnknown()
	if err != nil {
		return err
	}
	if err := o.readKey(); err != nil {
		return err
	}
	if err := o.readSigner(); err != nil {
		return err
	}
	if err := o.readExamples(stderr); err != nil {
		return err
	}

	o.logTo(stderr)
	if os.Getenv("GOGC") == "" {
		setGCPercent(false)
		o.OnLargeState = setGCPercent
	}

	if o.inherit {
		return o.runSpawned(ctx)
	}
	return o.runByHand(ctx, stderr, keyNote)
}

// runByHand runs a node that the user has started directly. It prints the notes about the settings, and also keyNote
// if there is one.
func (o *Options) runByHand(ctx context.Context, stderr io.Writer, keyNote string) (err error) {
	for _, n := range note.Of(note.General, o.notes...) {
		fmt.Fprintln(stderr, n.Line())
	}

	if o.Listener, err = Listen(ctx, o.Addr); err != nil {
		return err
	}
	o.Addr = o.Listener.Addr().String()
	o.JoinsLate = true
	o.RestoresLists = true
	if o.Key != nil { // a node uses UDP only if it has a key to sign the datagrams
		if o.Datagrams, err = new(net.ListenConfig).ListenPacket(ctx, "udp", o.Addr); err != nil {
			return errors.Join(listenError(err, o.Addr), o.Listener.Close())
		}
	}

	n, err := node.New(o.Config)
	if err != nil {
		return errors.Join(problem.AsUsage(err), o.Listener.Close())
	}

	if keyNote != "" {
		fmt.Fprintln(stderr, note.Note{Text: keyNote}.Line())
	}
	if o.Open {
		WarnIfOpenBeyondLoopback(stderr, o.Listener.Addr().(*net.TCPAddr).IP.String())
	}
	if o.Protocol.HasMembership() && o.StartID == "" {
		warning := note.Warningf("without --run, this node can merge separate groups of nodes, with " +
			"their messages and shared state; give all nodes of a network the same --run TOKEN, and each " +
			"network its own")
		fmt.Fprintln(stderr, warning.Line())
	}

	err = n.Run(ctx)
	return explainDuplicate(err)
}

// explainDuplicate adds a hint to the error that another process has the ID of the node. Other errors stay unchanged.
func explainDuplicate(err error) error {
	if duplicate, ok := errors.AsType[*node.DuplicateError](err); ok {
		return &problem.Error{Kind: problem.Busy, Err: err,
			Hint: fmt.Sprintf("choose another --id, or stop the node at %s first", duplicate.First)}
	}
	return err
}

func (o *Options) logTo(w io.Writer) {
	o.Log = slog.New(slog.NewTextHandler(w, &slog.HandlerOptions{Level: o.logLevel}))
}

// runSpawned runs a node for start-network or compare, and reports to the starter when the node is ready. The node
// ends when no command could find it: if the starter dies before it has recorded the node, or if the record is deleted.
func (o *Options) runSpawned(ctx context.Context) error {
	in, err := handover.TakeOver()
	if err != nil {
		return err
	}
	if err := o.inheritFrom(in); err != nil {
		return in.Failed(err)
	}
	// A successor, the new process of a restarted node, reports that it is ready before node.New checks the
	// configuration. So check the configuration here.
	if in.IsSuccessor() {
		if err := o.Validate(); err != nil {
			return in.Failed(err)
		}
	}

	signalCtx := ctx // ends when a signal asks the node to end
	ctx, cancel := context.WithCancelCause(signalCtx)
	defer cancel(nil)
	abandon := func(err error) { cancel(fmt.Errorf("%w: %w", node.ErrAbandoned, err)) }

	// End the node as soon as no command could find it.
	go func() {
		err := in.Released()
		if err == nil {
			err = in.AwaitDeletedState(ctx)
		}
		if err != nil {
			abandon(err)
		}
	}()

	if in.IsSuccessor() {
		if o.Peers, err = in.AwaitTurn(ctx); err != nil {
			return err
		}
		o.keepLateChanges(in.Predecessor())
	}
	o.Seed = in.Seed()
	o.NotBefore = in.Now()
	o.Founder = in.IsFounder()
	o.HiddenNodes = in.HasHiddenNodes()
	wasAdded := o.ID > o.Nodes // the ID is above the number of nodes at the start of the network
	o.JoinsLate = o.Protocol.HasMembership() && (in.IsSuccessor() || wasAdded)

	n, err := node.New(o.Config)
	if err != nil {
		return in.Failed(err)
	}
	if o.Protocol.HasMembership() {
		if err := in.AwaitOthers(); err != nil {
			return in.Failed(err)
		}
	}

	// Report to the starter when the node has its links. This does nothing if AwaitTurn or AwaitOthers has reported.
	go func() {
		if down := n.Ready(ctx); len(down) > 0 {
			return // n.Ready gives up on links only if the node is ending
		}
		if err := in.Ready(); err != nil {
			abandon(err)
		}
	}()

	err = n.Run(ctx)
	if signalCtx.Err() != nil {
		return err // a signal has ended the node
	}
	return errors.Join(context.Cause(ctx), err) // if abandon has ended the node, the cause of ctx says why
}

// keepLateChanges applies the subscriptions and the removals of peers that the previous process of a durable node has
// acknowledged after the starter had asked it.
func (o *Options) keepLateChanges(previous record.Node) {
	if o.DurableDir == "" {
		return
	}
	file, err := saved.Read(o.DurableDir, o.ID)
	if err != nil || !file.IsOf(o.StartID, previous.PID) {
		return
	}

	o.Topics = previous.TopicsAfterPending(file.Current.Topics)
	if o.Protocol.HasMembership() {
		return
	}
	o.Peers = slices.DeleteFunc(o.Peers, func(p wire.Peer) bool {
		isSaved := slices.ContainsFunc(file.Current.Peers, func(other wire.Peer) bool { return other.ID == p.ID })
		return !isSaved && !previous.Pending.HasPeer(p.ID)
	})
}

// inheritFrom takes the port, the log, the peers, the keys and the data of a spawned node from its starter. It returns
// the first error.
func (o *Options) inheritFrom(in *handover.Handover) (err error) {
	o.Listener = in.Listener
	o.logTo(in.Log())

	o.Peers, err = in.Contacts(o.Peers)
	if err == nil && o.Protocol.HasMembership() && o.TLS == nil {
		o.Datagrams, err = in.Datagrams()
	}

	signerErr := o.inheritSigner(in)
	examplesErr := o.inheritExamples(in)
	return cmp.Or(err, signerErr, examplesErr)
}

// CheckListen checks the form of the address of --listen.
func CheckListen(addr string) error {
	if _, _, err := net.SplitHostPort(addr); err != nil {
		return problem.Usagef("--listen %q is not host:port", addr).
			WithHint("use an address such as 127.0.0.1:7001")
	}
	return nil
}

// Listen opens the address of --listen. If its port is 0, the system chooses one.
func Listen(ctx context.Context, addr string) (net.Listener, error) {
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", addr)
	if err != nil {
		return nil, listenError(err, addr)
	}
	return listener, nil
}

func listenError(err error, addr string) error {
	failed := problem.Wrap(err, "listen on %s", addr)
	failed.Hint = "choose another port, or port 0 to pick a free one"
	if errors.Is(err, syscall.EADDRINUSE) {
		failed.Kind = problem.Busy
	}
	return failed
}

// WarnIfOpenBeyondLoopback warns about --open at an address that other machines can reach.
func WarnIfOpenBeyondLoopback(stderr io.Writer, host string) {
	if !node.IsLoopback(host) {
		warning := note.Warningf("anyone who can reach %s can read, change and stop the network", host)
		fmt.Fprintln(stderr, warning.Line())
	}
}
