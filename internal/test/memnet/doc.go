// Package memnet is an in-memory replacement for TCP on the loopback interface. A goroutine that waits for a real
// socket keeps the clock of testing/synctest from advancing, but one that waits for this network does not.
//
//	var network memnet.Network
//	listener, err := network.Listen("127.0.0.1:0")
//	conn, err := network.Dial(ctx, listener.Addr().String())
//
// Unlike net.Pipe, a connection has a bounded buffer in each direction, and can be half-closed. Transfers take no time.
//
// The package does not model resets. When one end closes, the other end can still read everything that was sent, and
// its very next write fails. Tests that depend on these details need real sockets.
package memnet
