// Package real groups one real node, and what it needs from the operating system.
//
//	node       the TCP driver of the core
//	maelstrom  the driver for JSON lines on standard input and output
//	client     a client for one node
//	journal    the append-only file of a durable node
//	saved      the peers and subscriptions of a durable node
//	keytls     identifying a caller by TLS
//	peercred   identifying a caller by the kernel
//	proc       identifying and signaling a process; the limits of the machine
//	spool      large data in temporary files
package real
