package statedir

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/base/parallel"
	"gossip/internal/base/wait"
	"gossip/internal/cluster/record"
	"gossip/internal/real/client"
)

// presenceFile has a shared lock that every node on this machine holds until it ends. Unlike a process ID,
// the lock can be seen from other containers, and on most network file systems from other machines.
const presenceFile = "presence"

// PresencePath returns the path of the presence file.
func (d NetworkDir) PresencePath() string {
	return filepath.Join(d.Path(), presenceFile)
}

// LockPresence returns the presence file with its shared lock, which nodes inherit.
func (d NetworkDir) LockPresence() (*os.File, error) {
	file, err := os.OpenFile(d.PresencePath(), os.O_RDWR|os.O_CREATE, 0o600)
	if err == nil {
		if err = unix.Flock(int(file.Fd()), unix.LOCK_SH); err != nil {
			file.Close()
		}
	}
	return file, WrapError(err, "lock the presence file of network %q", d.Network)
}

// hasPresence reports whether a node holds the presence file. The test takes the lock for a moment, so it is
// repeated: another command may be making the same test.
func (d NetworkDir) hasPresence() bool {
	file, err := os.OpenFile(d.PresencePath(), os.O_RDWR, 0) // NFS needs write access for this lock
	if err != nil {
		if file, err = os.Open(d.PresencePath()); err != nil { // it may be mounted read-only
			return false
		}
	}
	defer file.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 100*time.Millisecond)
	defer cancel()
	return wait.Until(ctx, func() bool {
		return !errors.Is(unix.Flock(int(file.Fd()), unix.LOCK_EX|unix.LOCK_NB), unix.EWOULDBLOCK)
	}) != nil
}

// anyNodeAnswers reports whether a node of this start replies at its address. It does not try TLS, since the
// addresses may then be those of other hosts.
func anyNodeAnswers(rec *record.Network) bool {
	ctx, cancel := context.WithTimeout(context.Background(), StallTimeout())
	defer cancel()
	return rec.KeyFile == "" && slices.Contains(parallel.Each(rec.Nodes, func(node record.Node) bool {
		c, err := client.Dial(ctx, node.Addr)
		if err != nil {
			return false
		}
		defer c.Close()
		return c.Identity().StartID == rec.StartID
	}), true)
}
