package wire

import (
	"fmt"

	"gossip/internal/core/gossip"
)

// appendBody appends the text of a body, whose format is defined by the kind of its packet.
func appendBody(b []byte, p gossip.Packet) []byte { return p.Control.Body.Append(b) }

func bodySize(p gossip.Packet) int {
	if body, isSized := p.Control.Body.(gossip.SizedBody); isSized {
		return body.Size()
	}
	return len(appendBody(make([]byte, 0, 64), p))
}

func parseBody(_ *Parser, kind *gossip.PacketKind, payload []byte) (gossip.Packet, error) {
	body, err := kind.Parse(payload)
	if err != nil {
		return gossip.Packet{}, fmt.Errorf("invalid payload %s of %s: %w", excerpt(payload), kind.Verb, err)
	}
	return gossip.Packet{Control: &gossip.Control{Body: body}}, nil
}
