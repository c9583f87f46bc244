package host

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"gossip/internal/base/blame"
	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
)

// logNames matches the logs of all nodes, the rotated ones too.
const logNames = "node-*.log*"

// A FileStamp identifies a version of a file. Commands send it to slices as JSON.
type FileStamp struct{ Size, ModifiedNS int64 }

// A LogCopy is a whole log, which a slice sends as JSON. Log rotation keeps it small.
type LogCopy struct {
	Name       string
	ModifiedNS int64
	Content    []byte
}

// Save stores the copy in the directory of a network. It writes a temporary file and renames it, since other commands
// may be reading the log, or copying it too.
func (l *LogCopy) Save(d statedir.NetworkDir) error {
	if isLog, _ := filepath.Match(logNames, l.Name); !isLog { // another host has sent the name, so check it
		return fs.ErrInvalid
	}

	temporary := filepath.Join(d.Path(), "copy-"+strconv.Itoa(os.Getpid())+"-"+l.Name)
	defer os.Remove(temporary)
	file, err := statedir.CreateForOwner(temporary)
	if err != nil {
		return err
	}
	_, err = file.Write(l.Content)
	if err := errors.Join(err, file.Close()); err != nil {
		return err
	}

	modified := time.Unix(0, l.ModifiedNS)
	timesErr := os.Chtimes(temporary, modified, modified)
	renameErr := os.Rename(temporary, filepath.Join(d.Path(), l.Name))
	return errors.Join(timesErr, renameErr)
}

// SendLogs calls send for each log that differs from its copy. copied has the stamps of the copies, by file name.
func SendLogs(d statedir.NetworkDir, copied map[string]FileStamp, send func(*LogCopy) error) error {
	for name, stamp := range LogStamps(d) {
		if stamp == copied[name] {
			continue
		}
		content, err := os.ReadFile(filepath.Join(d.Path(), name))
		if err != nil {
			continue // the node of this log has just been removed
		}
		if err := send(&LogCopy{Name: name, ModifiedNS: stamp.ModifiedNS, Content: content}); err != nil {
			return err
		}
	}
	return nil
}

// LogStamps returns the stamps of the logs in the directory of a network, by file name.
func LogStamps(d statedir.NetworkDir) map[string]FileStamp {
	stamps := make(map[string]FileStamp)
	names, _ := fs.Glob(os.DirFS(d.Path()), logNames) // only a malformed pattern is an error
	for _, name := range names {
		if info, err := os.Stat(filepath.Join(d.Path(), name)); err == nil {
			stamps[name] = FileStamp{Size: info.Size(), ModifiedNS: info.ModTime().UnixNano()}
		}
	}
	return stamps
}

// ProtocolPanic returns an error if a node runs a user's protocol or membership, and its log ends with a panic.
func ProtocolPanic(d statedir.NetworkDir, network *record.Network, id int) error {
	if !network.HasUsersCode() {
		return nil
	}

	log, _ := os.ReadFile(d.LogPath(id)) // the log is missing if it is on another host

	// Skip the lines of earlier processes of the node, which may have panicked, too.
	if lastStart := bytes.LastIndex(log, []byte(`msg="node started"`)); lastStart >= 0 {
		log = log[lastStart:]
	}
	if err := blame.PanicInLog(log); err != nil {
		return problem.Wrap(err, "node %d has ended", id)
	}
	return nil
}
