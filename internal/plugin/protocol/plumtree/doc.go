// Package plumtree is the protocol Plumtree: nodes push messages along a spanning tree that repairs itself, and
// announce them on the other links.
//
// plumtree.go builds the tree. root.go chooses the origin whose messages change the tree. graft.go requests the
// messages that were announced but have not arrived.
package plumtree
