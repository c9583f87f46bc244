// Package peercred tells who holds the other end of a TCP connection on this machine. It asks the kernel, so
// nobody has to carry a secret.
//
//	err := peercred.Check(listener) // once: can the kernel tell?
//	conn, err := listener.Accept()
//	if peercred.Of(conn) != peercred.Owner {
//		conn.Close()
//	}
//
// Only Linux can tell, by sock_diag(7). Elsewhere, and under WSL 1 and gVisor, Check fails, and everybody is a
// Stranger. It also fails in a user namespace that does not map the user of this process.
//
// A caller that has closed its socket stays known for about 40 ms from Linux 6.17 on, and not at all on older
// kernels. So ask right after Accept.
package peercred
