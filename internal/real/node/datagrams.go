package node

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

const (
	// maxDatagram is the size of the largest datagram, in bytes. It fits into one frame of most networks.
	maxDatagram = 1400
	// MinKeySize is the minimum size of Config.Key, in bytes.
	MinKeySize = 16
)

// header returns the first line of a datagram, which holds the sender, the time and a MAC. Any user can bind the port
// of a dead node and capture the datagrams sent to it. So the MAC covers not only the sender and the body, but also
// the receiver, the start ID and the time. A captured datagram then cannot be replayed to another node or network, or
// to the same node after a restart.
func (c Config) header(from, to gossip.NodeID, at time.Duration, body []byte) []byte {
	mac := hmac.New(sha256.New, c.Key)
	fmt.Fprintf(mac, "%d %d %d %s\n%s", from, to, at, c.StartID, body)
	return fmt.Appendf(nil, "%s:%d,%d,%x\n", wire.VerbFrom, from, at, mac.Sum(nil))
}

// sendOfMembership sends a packet of the membership. On a link, the outbox may grow to twice its usual limit for this
// packet. If the packet were dropped, a slow peer could conclude that this node is dead.
func (d *driver) sendOfMembership(to gossip.NodeID, p gossip.Packet) {
	if d.hasAddedMembership {
		d.warnIfUnheardOf(to, p.Kind)
	}

	d.traffic.MemberSent++
	d.traffic.MemberBytesSent += int64(wire.Size(p))
	d.line = d.appendAddresses(d.line[:0], &p)
	d.line = wire.AppendPacket(d.line, p)
	d.encoded = gossip.Packet{} // d.line has been overwritten, so send cannot reuse the cached encoding

	if p.Datagram() {
		if isSent := d.sendDatagram(to, d.line); isSent {
			return
		}
	}
	remote := d.reach(to)
	d.carry(remote, &p, p.Priority(), 2*d.cfg.OutboxLimit)
}

// sendDatagram sends the lines in body as a datagram. It reports false if they must be sent over a link instead. A
// datagram that is lost counts as sent.
func (d *driver) sendDatagram(to gossip.NodeID, body []byte) bool {
	addrText := d.overlay.directory.addr(to)
	if addrText == "" {
		// An existing link can carry the packet without an address. Without a link, the packet is lost.
		isLost := d.peer(to) == nil
		return isLost
	}

	socket := d.cfg.Datagrams
	addr, err := netip.ParseAddrPort(addrText) // host names are not resolved, because that could block
	datagram := append(d.cfg.header(d.core.ID(), to, d.clock.now, body), body...)
	if socket == nil || err != nil || len(datagram) > maxDatagram {
		return false
	}

	remote := d.peerOrPlaceholder(to)
	copies := d.drawCopies(remote, remote.lossOfDatagrams())
	write := func() {
		for range copies {
			_, _ = socket.WriteTo(datagram, net.UDPAddrFromAddrPort(addr)) // it may get lost
		}
	}
	isLost := copies == 0
	delay := d.drawLatency(remote)

	switch {
	case remote.Separated: // nothing is sent
	case d.limitsUpload(remote):
		packet := upload{to: to, part: noPart}
		if !isLost {
			packet.write = write
		}
		d.addUpload(datagramFlows+uint64(to), remote.Upload, len(body), packet)
	case isLost: // nothing is sent
	case delay > 0:
		d.datagrams.add(to, d.clock.now, d.clock.now+delay, write)
	default:
		write()
	}
	return true
}

// delayedDatagrams lists the datagrams that wait for their latency. A datagram stays in the list after it is written;
// add removes the written datagrams whenever the slice is full. Node.mu guards the list.
type delayedDatagrams []delayedDatagram

type delayedDatagram struct {
	to    gossip.NodeID
	dueAt time.Duration
	timer *time.Timer // writes the datagram
}

// add schedules a call of write for the time dueAt.
func (list *delayedDatagrams) add(to gossip.NodeID, now, dueAt time.Duration, write func()) {
	if len(*list) == cap(*list) {
		*list = slices.DeleteFunc(*list, func(d delayedDatagram) bool { return d.dueAt <= now })
		*list = slices.Grow(*list, len(*list)) // so that the next cleanup is not needed soon
	}
	timer := time.AfterFunc(dueAt-now, write)
	*list = append(*list, delayedDatagram{to: to, dueAt: dueAt, timer: timer})
}

// readDatagrams serves the UDP socket until it is closed. A datagram without a valid MAC gets no answer, and is
// refused without taking the lock.
func (n *Node) readDatagrams() {
	buffer := make([]byte, maxDatagram)
	for {
		size, _, err := n.cfg.Datagrams.ReadFrom(buffer)
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err == nil {
			err = n.receiveDatagram(buffer[:size])
		}
		if err != nil {
			n.cfg.Log.Warn("datagram refused", "err", err)
		}
	}
}

func (n *Node) receiveDatagram(datagram []byte) error {
	end := bytes.IndexByte(datagram, '\n') + 1
	header, body := datagram[:end], datagram[end:]

	var from gossip.NodeID
	var at time.Duration
	_, err := fmt.Sscanf(string(header), wire.VerbFrom+":%d,%d,", &from, &at)
	if err != nil || !hmac.Equal(header, n.cfg.header(from, gossip.NodeID(n.cfg.ID), at, body)) {
		return errors.New("the datagram is not signed with the network's key")
	}

	n.do(func(d *driver) {
		if at < d.overlay.createdAt {
			return // the datagram was meant for an earlier process of this node
		}
		addr := senderAddr(from, body)
		if d.hasMoved(from, addr) {
			n.holdDatagram(d, from, addr, bytes.Clone(body))
		} else {
			err = d.receiveDatagramBody(from, body)
		}
	})
	return err
}

// senderAddr returns the address that the sender gives for itself, or "" if there is none. The body of a datagram
// begins with an /AT line, which lists addresses as ID=HOST:PORT, and the sender's address comes first.
func senderAddr(from gossip.NodeID, body []byte) string {
	prefix := fmt.Appendf(nil, "%s:%d=", wire.VerbAt, from)
	rest, found := bytes.CutPrefix(body, prefix)
	end := bytes.IndexAny(rest, " \n")
	if !found || end < 0 {
		return ""
	}
	return string(rest[:end])
}

// receiveDatagramBody handles the body of a datagram whose MAC has been verified: an /AT line followed by one packet.
func (d *driver) receiveDatagramBody(from gossip.NodeID, body []byte) error {
	body = bytes.TrimPrefix(body, []byte(wire.VerbAt+":"))
	addresses, line, _ := bytes.Cut(body, []byte("\n"))
	if err := d.learnAddresses(from, addresses); err != nil {
		return err
	}

	packet, err := d.parser.Line(bytes.TrimSuffix(line, []byte("\n")))
	if err != nil {
		return err
	}
	if !packet.Kind.OfMembership() {
		return fmt.Errorf("%s must be sent over a link, not in a datagram", packet.Kind.Verb)
	}
	packet.Control.Members.Datagram = true
	return d.receivePacket(from, packet)
}
