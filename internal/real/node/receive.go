package node

import (
	"bytes"
	"io"
	"unicode/utf8"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// receive handles a line from a link. It answers an invalid line with an error. An error line from the peer is logged,
// and gets no answer.
func (d *driver) receive(l *link, line []byte) {
	if l.isForgotten {
		return // the link was replaced or its peer removed; a new link recovers the lost packets
	}
	l.heardAt = d.clock.now
	if err := d.handleLine(l, line); err != nil {
		d.refuseLine(l, err)
	}
}

func (d *driver) refuseLine(l *link, err error) {
	d.cfg.Log.Warn("bad line from a peer", "peer", l.peer, "err", err)
	d.write(l, wire.AppendJSON(nil, wire.ErrorReply{Error: err.Error()}))
}

func (d *driver) handleLine(l *link, line []byte) error {
	payload, isKeep := bytes.CutPrefix(line, []byte(wire.VerbKeep+":"))
	switch {
	case isKeep && utf8.Valid(payload):
		return d.keep(l, payload)
	case d.overlay != nil && bytes.HasPrefix(line, []byte(wire.VerbAt+":")):
		return d.learnAddresses(l.peer, line[len(wire.VerbAt+":"):])
	case string(line) == keptRequest, string(line) == urgentKeptRequest:
		d.replyKept(l, string(line) == urgentKeptRequest)
	case string(line) == keptAll, string(line) == keptNotAll:
		d.receiveKept(l, false, string(line) == keptAll)
	case string(line) == urgentKeptAll, string(line) == urgentKeptNotAll:
		d.receiveKept(l, true, string(line) == urgentKeptAll)
	case string(line) == leaving:
		d.processRestOf(l)
		l.ended = io.EOF
	case string(line) == backlogLine:
		d.noteBacklog(l)
	case string(line) == uploadingLine: // its only purpose is to update heardAt
	case len(line) > 0 && line[0] == '{': // any other JSON object is an error reply
		excerpt := line[:min(len(line), 200)]
		d.cfg.Log.Warn("a peer complains", "peer", l.peer, "line", string(excerpt))
		d.noteOldPeer(l, line)
	default:
		return d.handlePacketLine(l, line)
	}
	return nil
}

// handlePacketLine handles a line that has a packet for the core.
func (d *driver) handlePacketLine(l *link, line []byte) error {
	err := d.parser.Read(line, &d.packet)
	if err == nil {
		isHeld := false
		if d.delaysProcessing(l) {
			isHeld = d.startProcessing(l, line, d.packet)
		}
		if !isHeld {
			err = d.handlePacket(l.peer)
		}
	}
	d.packet.Control = nil // frees the control data, which can be large
	return err
}

// receivePacket checks a packet and passes it to the core.
func (d *driver) receivePacket(from gossip.NodeID, packet gossip.Packet) error {
	d.packet = packet
	err := d.handlePacket(from)
	d.packet = gossip.Packet{}
	return err
}

// handlePacket checks d.packet and passes it to the core. Keeping the packet in the driver saves an allocation.
func (d *driver) handlePacket(from gossip.NodeID) error {
	packet := &d.packet
	if err := d.core.CheckAt(from, packet); err != nil {
		return err
	}

	d.countReceived(packet)
	ev := gossip.Event{Kind: gossip.Receive, Peer: from, Packet: packet}
	if packet.Kind == gossip.Offer || packet.Kind == gossip.Delta {
		d.receiveState(ev)
		d.noteStatePacket(from, packet.Control.State)
	} else {
		d.step(ev)
	}
	return nil
}
