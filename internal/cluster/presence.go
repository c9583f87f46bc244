package cluster

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/client"
	"gossip/internal/parallel"
	"gossip/internal/poll"
)

// presenceFile has a shared lock that every node on this machine holds until it ends. Unlike a process id,
// the lock can be seen from other containers, and on most network file systems from other machines.
const presenceFile = "presence"

func (d StateDir) presencePath(network string) string {
	return filepath.Join(d.networkDir(network), presenceFile)
}

// lockPresence returns the presence file with its shared lock, which nodes inherit.
func (d StateDir) lockPresence(network string) (*os.File, error) {
	file, err := os.OpenFile(d.presencePath(network), os.O_RDWR|os.O_CREATE, 0o600)
	if err == nil {
		if err = unix.Flock(int(file.Fd()), unix.LOCK_SH); err != nil {
			file.Close()
		}
	}
	return file, stateFailed(err, "lock the presence file of network %q", network)
}

// hasPresence reports whether a node holds the presence file. The test takes the lock for a moment, so it is
// repeated: another command may be making the same test.
func (d StateDir) hasPresence(network string) bool {
	file, err := os.OpenFile(d.presencePath(network), os.O_RDWR, 0) // NFS needs write access for this lock
	if err != nil {
		if file, err = os.Open(d.presencePath(network)); err != nil { // it may be mounted read-only
			return false
		}
	}
	defer file.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 100*time.Millisecond)
	defer cancel()
	return poll.Until(ctx, func() bool {
		return !errors.Is(unix.Flock(int(file.Fd()), unix.LOCK_EX|unix.LOCK_NB), unix.EWOULDBLOCK)
	}) != nil
}

// anyNodeAnswers reports whether a node of this start replies at its address. It does not try TLS, since the
// addresses may then be those of other hosts.
func (s *State) anyNodeAnswers() bool {
	ctx, cancel := context.WithTimeout(context.Background(), idleTimeout)
	defer cancel()
	return s.KeyFile == "" && slices.Contains(parallel.Each(s.Nodes, func(node NodeState) bool {
		c, err := client.Dial(ctx, node.Addr)
		if err != nil {
			return false
		}
		defer c.Close()
		return c.Identity().StartID == s.StartID
	}), true)
}
