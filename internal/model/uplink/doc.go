// Package uplink decides when packets leave a node whose upload rate is limited, and which packets take a
// processing delay. The simulator and real nodes both use it. It reads no clock.
//
//	var q uplink.Queue[Packet]
//	q.SetRates(now, 1_000_000, 0)
//	q.Add(now, link, size, packet)
//	at, waits := q.Next()           // set a timer
//	packet, leftAt, ok := q.Pop(at) // when it fires
//
// It is separate from package netmodel so that a node needs no graphs, files or flags.
package uplink
