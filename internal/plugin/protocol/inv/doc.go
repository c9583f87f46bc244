// Package inv relays messages as Bitcoin does: a node announces the ID of a message (inv), and sends the message
// only to the peers that request it (getdata). Transactions wait for Bitcoin Core's timers, and blocks do not.
//
// announce.go decides when a peer is told of a message. request.go decides which of the announcers is asked.
package inv
