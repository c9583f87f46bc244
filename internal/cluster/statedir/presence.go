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

// presenceFile is a file on which every node on this machine holds a shared lock until it ends. Unlike a process ID,
// the lock can be seen from other containers, and on most network file systems from other machines.
const presenceFile = "presence"

// PresencePath returns the path of the presence file.
func (d NetworkDir) PresencePath() string {
	return filepath.Join(d.Path(), presenceFile)
}

// LockPresence opens the presence file and takes a shared lock on it. Nodes inherit the file, and with it the lock.
func (d NetworkDir) LockPresence() (*os.File, error) {
	file, err := os.OpenFile(d.PresencePath(), os.O_RDWR|os.O_CREATE, 0o600)
	if err == nil {
		err = unix.Flock(int(file.Fd()), unix.LOCK_SH)
		if err != nil {
			file.Close()
		}
	}
	return file, WrapError(err, "lock the presence file of network %q", d.Network)
}

// hasPresence reports whether a node holds a lock on the presence file. If so, an exclusive lock fails. But another
// command may be making this test too, and hold the exclusive lock for a moment. So hasPresence retries for a while.
func (d NetworkDir) hasPresence() bool {
	file, err := os.OpenFile(d.PresencePath(), os.O_RDWR, 0) // NFS needs write access for this lock
	if err != nil {
		file, err = os.Open(d.PresencePath()) // the file system may be mounted read-only
	}
	if err != nil {
		return false
	}
	defer file.Close()

	ctx, cancel := context.WithTimeout(context.Background(), 100*time.Millisecond)
	defer cancel()
	timeoutErr := wait.Until(ctx, func() bool {
		err := unix.Flock(int(file.Fd()), unix.LOCK_EX|unix.LOCK_NB)
		return !errors.Is(err, unix.EWOULDBLOCK)
	})
	return timeoutErr != nil // the file was locked all the time
}

// anyNodeAnswers reports whether a node of the recorded start replies at its address. It does not dial the nodes of a
// network with TLS, since their addresses may belong to other hosts.
func anyNodeAnswers(rec *record.Network) bool {
	if rec.KeyFile != "" {
		return false
	}

	ctx, cancel := context.WithTimeout(context.Background(), StallTimeout())
	defer cancel()
	answers := parallel.Each(rec.Nodes, func(node record.Node) bool {
		c, err := client.Dial(ctx, node.Addr)
		if err != nil {
			return false
		}
		defer c.Close()
		return c.Identity().StartID == rec.StartID
	})
	return slices.Contains(answers, true)
}
