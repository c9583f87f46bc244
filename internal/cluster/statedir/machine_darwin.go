package statedir

import "golang.org/x/sys/unix"

// isPrivateDisk reports whether a directory is on a disk of this machine. A Mac often takes its host name
// from the network that it is in, so another name alone does not mean another machine.
func isPrivateDisk(path string) bool {
	var disk unix.Statfs_t
	return unix.Statfs(path, &disk) == nil && disk.Flags&unix.MNT_LOCAL != 0
}
