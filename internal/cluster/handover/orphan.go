package handover

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"syscall"
	"time"

	"gossip/internal/base/wait"
	"gossip/internal/cluster/statedir"
)

// stateCheckInterval is how often a node checks that its network still has a state file. Notifications of the file
// system would avoid the polling, but by default Linux allows them for only 128 processes of a user.
const stateCheckInterval = 3 * time.Second

// AwaitDeletedState returns an error as soon as the state of the network is deleted, because no command can find or
// stop the node without that state. It returns nil when ctx ends. Call it after Released has returned: by then, the
// node is in the state file.
func (in *Handover) AwaitDeletedState(ctx context.Context) error {
	// Keep the directory open, so that a rename does not look like a deletion. After a rename, commands can still reach
	// the network with --state-dir. If the directory cannot be opened, dir is nil.
	dir, err := os.OpenRoot(in.dir().Path())
	if err == nil {
		defer dir.Close()
	}

	for wait.Sleep(ctx, stateCheckInterval) {
		isDeleted := isPresenceDeleted() || (dir != nil && lacksRecord(dir))
		if !isDeleted {
			continue
		}

		// The user may have replaced the state with a copy. The node keeps running if it is recorded in that copy.
		isRecorded := in.recordedIn() != nil
		if !isRecorded {
			return fmt.Errorf("the state of its network in %s was deleted", in.dir().Path())
		}
	}
	return nil
}

// isPresenceDeleted reports whether the presence file, which this node has inherited as an open file, is unlinked.
// This detects the deletion of the state even if a new network has since been started in the same directory.
func isPresenceDeleted() bool {
	var info syscall.Stat_t
	return syscall.Fstat(presenceFD, &info) == nil && info.Nlink == 0
}

// lacksRecord reports whether a directory has neither a state file nor its backup.
func lacksRecord(dir *os.Root) bool {
	for _, name := range []string{statedir.RecordFile, statedir.BackupFile} {
		_, err := dir.Stat(name)
		isMissing := errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ESTALE) // ESTALE is from NFS
		if !isMissing {
			return false
		}
	}
	return true
}
