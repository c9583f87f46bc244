// Package peercred identifies the user who holds the other end of a TCP connection on this machine. It asks the
// kernel, so clients need no secret.
//
//	err := peercred.Check(listener) // once, to learn whether the kernel can identify callers
//	conn, err := listener.Accept()
//	if peercred.Of(conn) != peercred.Owner {
//		conn.Close()
//	}
//
// Only Linux supports this, through sock_diag(7). On other systems, and under WSL 1 and gVisor, Check fails and every
// caller is a Stranger. Check also fails in a user namespace that does not map the user of this process.
//
// A caller that has closed its socket can still be identified for about 40 ms on Linux 6.17 and later, and not at all
// on older kernels. So call Of right after Accept.
package peercred
