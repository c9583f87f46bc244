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

// A FileStamp changes when its file does. Commands send it to slices as JSON.
type FileStamp struct{ Size, ModifiedNS int64 }

// A LogCopy is a whole log, which a slice sends as JSON. Rotation keeps it small.
type LogCopy struct {
	Name       string
	ModifiedNS int64
	Content    []byte
}

// Save stores the copy in the directory of a network. It writes aside and renames, since other commands may be
// reading the log, or copying it too.
func (l *LogCopy) Save(d statedir.NetworkDir) error {
	if isLog, _ := filepath.Match(logNames, l.Name); !isLog {
		return fs.ErrInvalid
	}
	aside := filepath.Join(d.Path(), "copy-"+strconv.Itoa(os.Getpid())+"-"+l.Name)
	defer os.Remove(aside)
	if err := os.WriteFile(aside, l.Content, 0o600); err != nil {
		return err
	}
	modified := time.Unix(0, l.ModifiedNS)
	return errors.Join(os.Chtimes(aside, modified, modified), os.Rename(aside, filepath.Join(d.Path(), l.Name)))
}

// SendLogs sends the logs that differ from their copies.
func SendLogs(d statedir.NetworkDir, copied map[string]FileStamp, send func(*LogCopy) error) error {
	for name, stamp := range LogStamps(d) {
		if stamp == copied[name] {
			continue
		}
		content, err := os.ReadFile(filepath.Join(d.Path(), name))
		if err != nil {
			continue // its node has just been removed
		}
		if err := send(&LogCopy{name, stamp.ModifiedNS, content}); err != nil {
			return err
		}
	}
	return nil
}

// LogStamps returns the stamps of the logs in the directory of a network, by file name.
func LogStamps(d statedir.NetworkDir) map[string]FileStamp {
	stamps := make(map[string]FileStamp)
	names, _ := fs.Glob(os.DirFS(d.Path()), logNames) // the pattern is right
	for _, name := range names {
		if info, err := os.Stat(filepath.Join(d.Path(), name)); err == nil {
			stamps[name] = FileStamp{info.Size(), info.ModTime().UnixNano()}
		}
	}
	return stamps
}

// ProtocolPanic returns an error if a node runs a user's protocol, and its log ends with a panic.
func ProtocolPanic(d statedir.NetworkDir, network *record.Network, id int) error {
	if !network.ProtocolInfo().IsAdded {
		return nil
	}
	log, _ := os.ReadFile(d.LogPath(id))                                   // it may be on another host
	log = log[max(bytes.LastIndex(log, []byte(`msg="node started"`)), 0):] // an earlier process may have panicked
	if err := blame.PanicInLog(log); err != nil {
		return problem.Wrap(err, "node %d has ended", id)
	}
	return nil
}
