// Package dedup relays a message only when it first arrives: the usual form of flooding. A message crosses each link at
// most once in each direction, and (sum of degrees) - (nodes - 1) times in all.
package dedup
