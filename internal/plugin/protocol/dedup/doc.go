// Package dedup relays a message only when it first arrives, which is the usual form of flooding. A message crosses
// each link at most once in each direction. The total number of relays is (sum of degrees) - (nodes - 1): each
// node relays to all its peers, except that each node but the origin skips the sender.
package dedup
