package swim

import (
	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// The sizes of the messages of memberlist v0.7.0 in msgpack, including their type byte. We measured all sizes in this
// file with names of 8 characters, IPv4 addresses, sequence numbers of 2 bytes, no metadata and no encryption.
const (
	pingBytes       = 75
	ackBytes        = 20
	pingForBytes    = 101
	nackBytes       = 11
	aliveBytes      = 64
	accusationBytes = 43 // an update with the state suspect, dead or left

	// A message on a TCP stream is compressed even if that makes it larger.
	streamPingBytes = 85
	streamAckBytes  = 38

	compoundBytes = 2 // the header of a datagram with several messages
	partBytes     = 2 // the length field of each message in such a datagram
	checksumBytes = 5 // only gossip packets have a checksum

	segmentBytes = 1448 // the payload of a TCP segment

	// connectionBytes covers the three segments that open a connection and the three that close it. Two of the opening
	// segments have 8 extra bytes of TCP options.
	connectionBytes = 6*gossip.TCPHeaders + 2*8
)

// curve is a piecewise linear function through some points. Its last segment extends beyond the last point.
type curve []struct{ x, y int }

var (
	// compressedBytes maps the size of a datagram to its size after LZW compression. The real size varies by about
	// 15 % with the mix of messages.
	compressedBytes = curve{{0, 0}, {130, 130}, {260, 195}, {520, 300}, {1040, 450}, {1600, 585}}

	// stateBytes maps the number of members to the compressed size of a member list.
	stateBytes = curve{
		{1, 121}, {4, 229}, {8, 322}, {16, 476}, {32, 683}, {64, 972}, {128, 1455}, {256, 2309}, {512, 4063},
		{1000, 8438}, {4096, 38589}, {10000, 99893},
	}
)

func (c curve) at(x int) int {
	i := 1
	for i < len(c)-1 && c[i].x < x {
		i++
	}

	from, to := c[i-1], c[i]
	rise, run := int64(to.y-from.y), int64(to.x-from.x)
	return from.y + int(int64(x-from.x)*rise/run)
}

// memberlistSize implements gossip.MembershipSetup.SystemSize.
//
// The packet that begins a comparison of lists counts as memberlist's whole push/pull, in which both nodes send their
// lists. That packet is a Digest, or a MemberList on a new stream. The replies count as 0 bytes, and so do the packets
// that manage links, which memberlist does not have.
func memberlistSize(packet *gossip.Packet, nodes int) int {
	kind, p := packet.Kind, packet.Control.Members
	switch {
	case kind == Digest, kind == MemberList && p.Stream == gossip.NewStream:
		return connectionBytes + 2*streamSize(stateBytes.at(nodes))
	case kind == view.Ping && !p.Datagram:
		return connectionBytes + streamSize(streamPingBytes)
	case kind == view.Ack && !p.Datagram:
		return streamSize(streamAckBytes)
	case kind == view.Ping && isForOther(p.List):
		return datagramSize(pingBytes, p.List[1:]) // the first entry is not an update
	case kind == view.Ping:
		return datagramSize(pingBytes, p.List)
	case kind == view.Ack:
		return datagramSize(ackBytes, p.List)
	case kind == view.PingFor:
		withoutTarget := p.List[min(1, len(p.List)):]
		return datagramSize(pingForBytes, withoutTarget)
	case kind == Nack:
		return datagramSize(nackBytes, p.List)
	case kind == view.News:
		return checksumBytes + datagramSize(0, p.List)
	}
	return 0
}

// isForOther reports whether a Ping was sent on behalf of another node. The list of such a Ping begins with the entry
// that probeFor adds: it has the state Alive, and the asker as its Accuser. The sender's own entry follows.
func isForOther(list []gossip.Descriptor) bool {
	if len(list) < 2 {
		return false
	}
	missed, sender := list[0], list[1]
	return missed.Accuser != 0 && missed.State == gossip.Alive && sender.State == gossip.Alive
}

// datagramSize returns the size of a datagram that has a message and the updates in a list. messageBytes is 0 if the
// datagram has only updates. The first entry with the state Alive is the sender's own, which memberlist does not send.
func datagramSize(messageBytes int, list []gossip.Descriptor) int {
	size := messageBytes
	parts := 0
	if messageBytes > 0 {
		parts = 1
	}

	hasSkippedSender := false
	for _, d := range list {
		switch {
		case d.State != gossip.Alive:
			size += accusationBytes
			parts++
		case !hasSkippedSender:
			hasSkippedSender = true
		default:
			size += aliveBytes
			parts++
		}
	}

	switch {
	case parts == 0: // the datagram has only the sender's entry, so that entry counts as an update after all
		size = aliveBytes
	case parts > 1:
		size = compressedBytes.at(size + compoundBytes + parts*partBytes)
	}
	return gossip.UDPHeaders + size
}

// streamSize returns the bytes of a message over TCP. The receiver acknowledges every second segment.
func streamSize(messageBytes int) int {
	segments := (messageBytes + segmentBytes - 1) / segmentBytes
	acks := (segments + 1) / 2
	return messageBytes + (segments+acks)*gossip.TCPHeaders
}
