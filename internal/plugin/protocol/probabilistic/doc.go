// Package probabilistic is flooding that a coin and a hop limit cut short. With the parameters p and k, it is
// GOSSIP1(p, k) of Haas, Halpern and Li. With ttl, it spreads a message as Gnutella spreads a query.
//
// A node tosses one coin for all its peers, as a radio broadcast reaches all neighbors or none. The protocol is not
// Reliable, so nodes do not fetch the messages that they have missed when a link comes up.
//
// Two transfers ignore p and ttl: a durable node fetches a peer's messages when their link comes up, and a node that
// leaves hands its messages to its peers. Such messages are not forwarded.
package probabilistic
