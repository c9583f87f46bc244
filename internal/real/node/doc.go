// Package node runs one node of a real network: one process with the protocol core, the real clock, and TCP
// links to its peers.
//
//	client ──> connection ──> verbs ──┐
//	peer ────> link reader ───────────┤
//	alarm for timers ─────────────────┤
//	                                  ▼
//	                               Node.do ──> driver: core, peers, timers
//	                                              │
//	peer <──── link writer <─────────────────── outbox
//
// Each connection, link writer and dialer has its own goroutine. They share the driver, which Node.mu guards,
// and use it only inside Node.do. No goroutine waits for the network there: packets go into bounded outboxes.
// Of two peers, the one with the lower ID dials. doc/spec/wire-protocol.md describes what they send.
//
// access.go decides which callers are served, and unidentified.go limits the callers that hung up before they were
// identified. acknowledge.go decides when a client gets its reply, and durable.go writes the journal. With a
// membership, the core chooses the peers: overlay.go opens and closes their links, directory.go holds their
// addresses, and datagrams.go sends and receives UDP.
//
//	cfg := node.DefaultConfig()
//	cfg.ID, cfg.Addr, cfg.Listener, cfg.Peers, cfg.Log = 1, l.Addr().String(), l, peers, log
//	n, err := node.New(cfg)
//	err = n.Run(ctx) // until ctx ends or a client sends /STOP
package node
