// Package bimodal is Bimodal Multicast (Birman et al., ACM TOCS 1999), with which a CDN can purge its caches. The
// origin sends one copy of a message to each peer, and nobody forwards it. In each cycle a node sends a random peer
// a digest of its recent IDs, and that peer requests what it lacks.
//
// A node offers a message only for a window of time after its delivery. A node that still lacks the message after that
// window has missed it permanently, and a cache would have to be flushed. Message IDs contain times instead of sequence
// numbers, so they reveal no gaps. Nodes therefore tell each other how many messages of each origin have expired.
//
// bimodal.go spreads and repairs messages. ledger.go finds the missed ones, and cache.go counts the flushes.
package bimodal
