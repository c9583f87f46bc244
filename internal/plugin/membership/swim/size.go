package swim

import (
	"gossip/internal/core/gossip"
	"gossip/internal/plugin/membership/view"
)

// The bytes of the messages of memberlist v0.7.0 in msgpack, with their type. We measured all sizes in this file
// with names of 8 characters, IPv4 addresses, sequence numbers of 2 bytes, no metadata and no encryption.
const (
	pingBytes, ackBytes, pingForBytes, nackBytes = 75, 20, 101, 11
	aliveBytes, accusationBytes                  = 64, 43 // an accusation is suspect, dead or left
	streamPingBytes, streamAckBytes              = 85, 38 // a stream is compressed even if that enlarges it

	compoundBytes, partBytes = 2, 2 // a datagram with several messages has a header, and the length of each
	checksumBytes            = 5    // only in gossip

	segmentBytes = 1448
	// connectionBytes is three segments to open a connection, two of them with further options, and three to
	// close it.
	connectionBytes = 6*gossip.TCPHeaders + 2*8
)

// curve is a function that is linear between some points, and beyond the last two.
type curve []struct{ x, y int }

var (
	// compressedBytes is the size of a datagram after LZW, by its size before. It varies by about 15 % with the
	// mix of messages.
	compressedBytes = curve{{0, 0}, {130, 130}, {260, 195}, {520, 300}, {1040, 450}, {1600, 585}}
	// stateBytes is the compressed size of a member list, by the number of members.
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
	return from.y + int(int64(x-from.x)*int64(to.y-from.y)/int64(to.x-from.x))
}

// memberlistSize implements gossip.MembershipSetup.SystemSize. A Digest counts as memberlist's whole push/pull,
// in which both nodes send their lists. memberlist has no packets that manage links.
func memberlistSize(packet *gossip.Packet, nodes int) int {
	switch kind, p := packet.Kind, packet.Control.Members; {
	case kind == Digest, kind == MemberList && p.Stream == gossip.NewStream:
		return connectionBytes + 2*streamSize(stateBytes.at(nodes))
	case kind == view.Ping && !p.Datagram:
		return connectionBytes + streamSize(streamPingBytes)
	case kind == view.Ack && !p.Datagram:
		return streamSize(streamAckBytes)
	case kind == view.Ping && isForOther(p.List):
		return datagramSize(pingBytes, p.List[1:])
	case kind == view.Ping:
		return datagramSize(pingBytes, p.List)
	case kind == view.Ack:
		return datagramSize(ackBytes, p.List)
	case kind == view.PingFor:
		return datagramSize(pingForBytes, p.List[min(1, len(p.List)):])
	case kind == Nack:
		return datagramSize(nackBytes, p.List)
	case kind == view.News:
		return checksumBytes + datagramSize(0, p.List)
	}
	return 0
}

// isForOther reports whether the list of a Ping begins with the entry of probeFor, followed by the sender's.
func isForOther(list []gossip.Descriptor) bool {
	return len(list) > 1 && list[0].Accuser != 0 && list[0].State == gossip.Alive && list[1].State == gossip.Alive
}

// datagramSize returns the bytes of a message with the updates in a list. The first entry of a live member is the
// sender's own, which is no update. A message of 0 bytes is none.
func datagramSize(messageBytes int, list []gossip.Descriptor) int {
	size, parts, hasSender := messageBytes, min(messageBytes, 1), false
	for _, d := range list {
		switch {
		case d.State != gossip.Alive:
			size, parts = size+accusationBytes, parts+1
		case hasSender:
			size, parts = size+aliveBytes, parts+1
		default:
			hasSender = true
		}
	}
	switch {
	case parts == 0: // gossip about the sender itself
		size = aliveBytes
	case parts > 1:
		size = compressedBytes.at(size + compoundBytes + parts*partBytes)
	}
	return gossip.UDPHeaders + size
}

// streamSize returns the bytes of a message over TCP. The receiver acknowledges every second segment.
func streamSize(messageBytes int) int {
	segments := (messageBytes + segmentBytes - 1) / segmentBytes
	return messageBytes + (segments+(segments+1)/2)*gossip.TCPHeaders
}
