package main

import (
	"context"
	"encoding/binary"
	"sync/atomic"
	"time"

	"github.com/libp2p/go-libp2p"
	pubsub "github.com/libp2p/go-libp2p-pubsub"
	pb "github.com/libp2p/go-libp2p-pubsub/pb"
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"
	"github.com/libp2p/go-libp2p/p2p/transport/tcp"
	"google.golang.org/protobuf/proto"
)

// queueSize is the capacity of the queue for each peer and of the subscription's queue. The library drops messages
// when a queue is full, so the queues are large enough for all messages of a measurement.
const queueSize = 1 << 18

// newHost returns a host with TCP on loopback, and without encryption, resource limits and metrics.
func newHost() (host.Host, error) {
	return libp2p.New(
		libp2p.ListenAddrStrings("/ip4/127.0.0.1/tcp/0"),
		libp2p.Transport(tcp.NewTCPTransport, tcp.DisableReuseport()),
		libp2p.NoSecurity,
		libp2p.ResourceManager(&network.NullResourceManager{}),
		libp2p.DisableRelay(),
		libp2p.DisableMetrics(),
	)
}

// newPubSub returns GossipSub for messages without signatures, authors and sequence numbers. The message ID is the key
// at the start of the data (see keySize), so that the message need not be hashed.
func newPubSub(h host.Host, sent *traffic) (*pubsub.PubSub, error) {
	return pubsub.NewGossipSub(context.Background(), h,
		pubsub.WithMessageSignaturePolicy(pubsub.StrictNoSign),
		pubsub.WithNoAuthor(),
		pubsub.WithMessageIdFn(func(m *pb.Message) string { return string(m.Data[:keySize]) }),
		pubsub.WithPeerOutboundQueueSize(queueSize),
		pubsub.WithRawTracer(sent),
	)
}

// traffic is a pubsub.RawTracer that counts what a node sends.
type traffic struct {
	relays atomic.Int64 // the number of messages in all RPCs
	bytes  atomic.Int64 // the size of all RPCs with their length prefixes, without the multiplexer's headers
}

func (t *traffic) SendRPC(rpc *pubsub.RPC, _ peer.ID) {
	var prefix [binary.MaxVarintLen64]byte
	size := proto.Size(&rpc.RPC)
	prefixSize := binary.PutUvarint(prefix[:], uint64(size))
	t.relays.Add(int64(len(rpc.Publish)))
	t.bytes.Add(int64(prefixSize + size))
}

// The remaining methods of pubsub.RawTracer do nothing.
func (*traffic) OnNewOutboundStream(peer.ID, protocol.ID)             {}
func (*traffic) OnClosedOutboundStream(peer.ID)                       {}
func (*traffic) Join(string)                                          {}
func (*traffic) Leave(string)                                         {}
func (*traffic) Graft(peer.ID, string)                                {}
func (*traffic) Prune(peer.ID, string)                                {}
func (*traffic) ValidateMessage(*pubsub.Message)                      {}
func (*traffic) DeliverMessage(*pubsub.Message)                       {}
func (*traffic) RejectMessage(*pubsub.Message, string)                {}
func (*traffic) DuplicateMessage(*pubsub.Message)                     {}
func (*traffic) ThrottlePeer(peer.ID)                                 {}
func (*traffic) RecvRPC(*pubsub.RPC)                                  {}
func (*traffic) SendRPCCompleted(*pubsub.RPC, peer.ID, time.Duration) {}
func (*traffic) DropRPC(*pubsub.RPC, peer.ID)                         {}
func (*traffic) UndeliverableMessage(*pubsub.Message)                 {}
