package statedir

import "golang.org/x/sys/unix"

// isPrivateDisk reports whether a directory is on a local disk of this machine. A record on such a disk can count as
// this machine's even if it has another host name, because a Mac often takes its host name from its current network.
func isPrivateDisk(path string) bool {
	var disk unix.Statfs_t
	return unix.Statfs(path, &disk) == nil && disk.Flags&unix.MNT_LOCAL != 0
}
