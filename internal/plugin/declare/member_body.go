package declare

import (
	"fmt"

	"gossip/internal/base/blame"
	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
)

// maxMemberBody is the size of the largest body of a membership's packet, in bytes. Every real node reads a line of
// that size, whatever its limit on texts is.
const maxMemberBody = 1 << 20

// memberParser wraps the parser of a body, so that the protocol is not blamed for the body's methods.
func memberParser(name string, parse func([]byte) (any, error)) func([]byte) (any, error) {
	return func(text []byte) (body any, err error) {
		blame.CallMembership(name, func() { body, err = parse(text) })
		return body, err
	}
}

// memberEncoder returns gossip.PacketKind.Encode for a kind of the named membership. That function panics with a
// blame.Mistake if a real node could not send the body.
func memberEncoder(name string, kind *gossip.PacketKind) func([]byte, any) []byte {
	return func(b []byte, body any) []byte {
		start := len(b)
		var err error
		blame.CallMembership(name, func() { b, err = gossip.EncodeBody(b, body) })
		if size := len(b) - start; err == nil && size > maxMemberBody {
			err = fmt.Errorf("its body has %d bytes, and the limit is 1 MiB", size)
		}
		if err == nil {
			return b
		}

		const format = "membership %s sends a packet of kind %s that does not survive the wire: %v"
		text := fmt.Sprintf(format, name, kind, err)
		panic(blame.Mistake{Err: &problem.Error{Text: text, Hint: "see go doc gossip/protocol Kind"}})
	}
}
