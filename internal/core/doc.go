// Package core groups the protocol core and its data types. These packages do no I/O and read no clock.
//
//	gossip      events, the message store, reconciliation, limits, and the interfaces for plug-ins
//	param       the declared parameters of plug-ins
//	crdt        merging the shared state
//	tag         the tags of nodes: syntax, filters, expiry, and their registers in the shared state
//	ring        consistent hashing: tokens, preference lists, and the shares of nodes
//	sample      sampling the members of a view by their age
//	bloom       Bloom filters with a planned false-positive rate
//	dataset     training and test rows, and their shares
//	wire        the codec of the line protocol
//	erasure     the Reed-Solomon code of the parts of messages
//	signing     the Ed25519 keys and signatures of messages
//	shortflate  DEFLATE for short data
//	slab        block allocation
//	decimal     fast decimal encoding of the times in packets
package core
