package wire

import (
	"fmt"

	"gossip/internal/core/gossip"
)

// AppendBody appends the body of a packet. It panics if the protocol has sent a body that cannot be encoded.
func AppendBody(b []byte, p gossip.Packet) []byte {
	b, err := p.Kind.AppendBody(b, p.Control.Body)
	if err != nil {
		panic(fmt.Sprintf("the body of a packet of kind %s cannot be encoded: %v", p.Kind, err))
	}
	return b
}

func bodySize(p gossip.Packet) int {
	if body, isSized := p.Control.Body.(gossip.SizedBody); isSized {
		return body.WireSize()
	}
	return len(AppendBody(make([]byte, 0, 64), p))
}

func parseBody(_ *Parser, kind *gossip.PacketKind, payload []byte) (gossip.Packet, error) {
	body, err := kind.Parse(payload)
	if err != nil {
		return gossip.Packet{}, fmt.Errorf("invalid payload %s of %s: %w", excerpt(payload), kind.Verb, err)
	}
	return gossip.Packet{Control: &gossip.Control{Body: body}}, nil
}
