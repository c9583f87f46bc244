package handover

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"syscall"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/wait"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/core/wire"
	"gossip/internal/real/proc"
)

// Handover is the node's side of a launch.
type Handover struct {
	Listener net.Listener
	info     Info
	report   *os.File // the pipe to the starter; nil after the node has written its report
}

// TakeOver opens the files that the starter of this process prepared.
func TakeOver() (*Handover, error) {
	in := new(Handover)
	err := json.Unmarshal([]byte(os.Getenv(infoVariable)), &in.info)
	if err == nil {
		file := os.NewFile(listenerFD, "listener")
		defer file.Close() // the listener has a copy
		in.Listener, err = net.FileListener(file)
	}
	if err != nil {
		return nil, problem.Usagef(
			"--inherit is only for nodes launched by start-network, which passes them an open port")
	}

	in.report = os.NewFile(reportFD, "report")
	return in, nil
}

// Contacts returns the peers of the node or, with a membership, its contacts. Each entry includes the conditions that
// faults impose on the link. If the starter has passed no such list, Contacts returns commandLine.
func (in *Handover) Contacts(commandLine []wire.Peer) (contacts []wire.Peer, _ error) {
	if !in.info.HasContacts {
		return commandLine, nil
	}

	list := os.NewFile(contactsFD, "contacts")
	defer list.Close()
	if err := json.NewDecoder(list).Decode(&contacts); err != nil {
		return nil, fmt.Errorf("read the contacts: %w", err)
	}
	return contacts, nil
}

// Datagrams returns the UDP socket of a node that has a membership and no TLS.
func (in *Handover) Datagrams() (net.PacketConn, error) {
	socket := os.NewFile(datagramsFD, "datagrams")
	defer socket.Close() // the result has a copy
	return net.FilePacketConn(socket)
}

// AwaitOthers tells the starter that this process is ready, and waits until all processes are ready or the starter
// has ended. Nodes with a membership must begin together. Otherwise the first nodes would declare dead the nodes that
// are still starting.
func (in *Handover) AwaitOthers() error {
	if err := in.Ready(); err != nil {
		return err
	}
	gate := os.NewFile(gateFD, "gate")
	defer gate.Close()
	_, err := io.Copy(io.Discard, gate) // nothing is written into this pipe; the copy ends when the starter closes it
	return err
}

// Now returns the time of the network, since the Unix epoch. It is the recorded boot time plus the uptime, so it does
// not go back when the clock of the machine is set back.
func (in *Handover) Now() time.Duration { return time.Duration(in.info.BootNS) + proc.Uptime() }

// Seed returns the seed for the random choices of this process, or 0 if the network has no seed.
func (in *Handover) Seed() uint64 { return in.info.Seed }

// Log returns the log of the node.
func (in *Handover) Log() io.Writer {
	return in.dir().RotatingLog(os.Stderr, in.info.Before.ID)
}

// IsSuccessor reports whether this process replaces an earlier process of the same node. If so, the caller must call
// AwaitTurn before it runs the node.
func (in *Handover) IsSuccessor() bool { return in.info.Before.PID != 0 }

// Predecessor returns the record of the node with the process that this one replaces.
func (in *Handover) Predecessor() record.Node { return in.info.Before }

// IsFounder reports whether this process starts together with all other nodes, and has lost no journal.
func (in *Handover) IsFounder() bool { return in.info.Founder }

// HasHiddenNodes reports whether an active fault may keep some nodes out of reach when this process starts.
func (in *Handover) HasHiddenNodes() bool { return in.info.HiddenNodes }

// AwaitTurn tells the starter that this process is ready. It then waits until the old process has ended and the state
// file names this process. It returns the peers from that file, so that the node has them even if the starter dies.
func (in *Handover) AwaitTurn(ctx context.Context) ([]wire.Peer, error) {
	if err := in.Ready(); err != nil {
		return nil, err
	}

	var rec *record.Network
	err := wait.Until(ctx, func() bool {
		if statedir.ProcessOf(in.info.Before).HasEnded() {
			rec = in.recordedIn()
		}
		return rec != nil
	})
	if err != nil {
		return nil, err
	}
	return rec.PeersAfterRestart(in.info.Before.ID), nil
}

// recordedIn returns the record of the network if the record names this process as the node's process, or else nil.
func (in *Handover) recordedIn() *record.Network {
	return in.dir().RecordWith(in.info.Before.ID, os.Getpid())
}

// Ready tells the starter that the node replies and has all its links.
func (in *Handover) Ready() error { return in.writeReport(ReportReady, "") }

// Failed tells the starter why the node cannot run, and returns the reason.
func (in *Handover) Failed(reason error) error {
	line := strings.ReplaceAll(reason.Error(), "\n", " ")
	reportErr := in.writeReport(ReportFailed, line)
	return errors.Join(reason, reportErr)
}

// writeReport writes the report of this node; later calls do nothing. The line is short enough not to be interleaved
// with the reports of other nodes.
func (in *Handover) writeReport(verb, reason string) error {
	report := in.report
	if report == nil {
		return nil
	}
	in.report = nil

	if _, err := fmt.Fprintf(report, "%s %d %.300s\n", verb, in.info.Before.ID, reason); err != nil {
		return fmt.Errorf("report to start-network: %w", err)
	}
	return report.Close()
}

// Released waits until the node may outlive its starter, and then closes the node's copy of the network's lock.
// Normally the starter releases the node by writing to the lifeline. If Released fails, the node has to end.
func (in *Handover) Released() error {
	lifeline := os.NewFile(lifelineFD, "lifeline")
	defer lifeline.Close()

	if _, err := lifeline.Read(make([]byte, 1)); err != nil { // one byte: the other bytes are for other nodes
		if err := in.survive(err); err != nil {
			return err
		}
	}
	return syscall.Close(lockFD)
}

// survive handles the death of a starter that has not released this process. The process may go on only if the state
// file names it and EndWithParent is not set. In that case, survive ends the node's old process, if there is one.
// Otherwise it returns an error that wraps readErr, the error from the lifeline.
func (in *Handover) survive(readErr error) error {
	if in.recordedIn() == nil || in.info.EndWithParent {
		return fmt.Errorf("the process that started this node exited before detaching it: %w", readErr)
	}
	if !in.IsSuccessor() {
		return nil
	}

	// The old process ends by itself when its handover stalls. The limit is only for a process that hangs.
	const longestHandover = 10 * time.Minute
	old := statedir.ProcessOf(in.info.Before)
	return old.End(context.Background(), proc.EndOptions{Grace: longestHandover})
}

func (in *Handover) dir() statedir.NetworkDir {
	return statedir.NetworkDir{Root: in.info.Dir.Path, Network: in.info.Network}
}
