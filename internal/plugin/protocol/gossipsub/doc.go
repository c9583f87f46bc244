// Package gossipsub is GossipSub v1.2, the publish/subscribe protocol of libp2p and Ethereum.
//
// For each topic, a node forwards messages to a few peers, its mesh, and announces them to some others. A
// heartbeat keeps the size of the mesh within bounds. Messages without a topic have a mesh too, for which every
// peer is a candidate.
//
//   - gossipsub.go publishes, receives and forwards messages.
//   - mesh.go and heartbeat.go choose the peers of a mesh.
//   - announce.go has IHAVE and IWANT, and unwanted.go has IDONTWANT.
//   - subscriptions.go tells peers the topics of the node.
//   - score.go rates peers by the messages that they deliver.
//   - params.go declares the protocol, with its name and parameters.
//
// The specification is at https://github.com/libp2p/specs/tree/master/pubsub/gossipsub. Where the specification leaves
// a choice, or where go-libp2p-pubsub differs from it, this package follows go-libp2p-pubsub.
//
// Unlike that library, which accepts 10 IHAVE packets per peer and heartbeat, a node accepts any number.
package gossipsub
