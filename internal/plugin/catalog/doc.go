// Package catalog lists the protocols and the memberships, and finds them by name.
//
// Each protocol and each membership has one row in catalog.go. The commands, their help and completion, the
// simulator, the trace reader and the web UI all take their lists from this package:
//
//	protocol, err := catalog.NewProtocolOver("hyparview", "plumtree", map[string]string{"threshold": "3"})
//	node, err := gossip.New(gossip.Config{ID: 1, Peers: contacts, Protocol: protocol, Rand: random})
//
// The tests of this package put every row through the conformance suite of package gossiptest.
package catalog
