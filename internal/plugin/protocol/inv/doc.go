// Package inv relays messages as Bitcoin does: a node announces the ID of a message (inv), and sends the message
// only to the peers that request it (getdata). Transactions wait for Bitcoin Core's timers, and blocks do not.
//
// announce.go decides when a peer is told of a message. request.go decides which of the announcers is asked.
//
// The model is that of Bitcoin Core 31.0, which limits each announcement to one peer (max_ids). It lacks the token
// buckets of later versions, which limit what a node announces to all its peers together. It also lacks the request
// delays for overloaded peers and for peers that announce by txid.
package inv
