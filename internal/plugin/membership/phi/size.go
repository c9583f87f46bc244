package phi

import "gossip/internal/core/gossip"

// The sizes in this file follow the serializers of Cassandra and chitchat, for IPv4 and an MTU of 1,500 bytes. They
// leave out compression, encryption, TCP's own acknowledgements, and all application state except the tokens.

const mtu = 1500

// cassandraSize is gossip.MembershipSetup.SystemSize for Cassandra 4.
func cassandraSize(p *gossip.Packet, _ int) int {
	const (
		envelope = 25 // the header and the frame of a message; an estimate
		names    = 59 // the names of the cluster and of the partitioner, as in the default cassandra.yaml
		count    = 4  // the length that precedes a list
		address  = 7
		digest   = address + 4 + 4         // an address, a generation and a version
		state    = address + 4 + 4 + count // like a digest, plus an empty list of application state
		token    = 4 + tokenBytes          // a length and the token
	)

	size := envelope
	switch p.Kind {
	case Syn:
		size += names + count
	case Ack: // has both a digest and states
		size += 2 * count
	case Ack2:
		size += count
	}

	if body, hasBody := p.Control.Body.(*Body); hasBody {
		size += digest*len(body.digest.ids) + state*len(body.states.ids) + token*body.countTokens()
	}

	segments := ceilDiv(size, mtu-gossip.TCPHeaders)
	return size + segments*gossip.TCPHeaders
}

func (b *Body) countTokens() (count int) {
	for _, x := range b.extras {
		if x.tokens != nil {
			count += len(*x.tokens)
		}
	}
	return count
}

// chitchatSize is gossip.MembershipSetup.SystemSize for chitchat. Chitchat carries the heartbeats in its digests, and
// sends a whole digest in both the Syn and the Ack. IP splits these datagrams into fragments.
func chitchatSize(p *gossip.Packet, nodes int) int {
	const (
		envelope = 20             // the header, including the name of the cluster; an estimate
		identity = 2 + 10 + 8 + 7 // a name of 10 bytes, the generation and the address
		digest   = identity + 3*8 // an identity, the heartbeat and two versions
		ipHeader = 20
	)

	const udpHeader = gossip.UDPHeaders - ipHeader
	size := udpHeader + envelope
	if p.Kind == Syn || p.Kind == Ack {
		size += digest * nodes
	}

	fragments := ceilDiv(size, mtu-ipHeader) // each has its own IP header
	return size + fragments*ipHeader
}

func ceilDiv(a, b int) int { return (a + b - 1) / b }
