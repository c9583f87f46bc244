package cluster

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"gossip/internal/parallel"
)

// logNames matches the logs of all nodes, the rotated ones too.
const logNames = "node-*.log*"

// fileStamp changes when its file does.
type fileStamp struct{ Size, ModifiedNS int64 }

// logCopy is a whole log. Rotation keeps it small.
type logCopy struct {
	Name       string
	ModifiedNS int64
	Content    []byte
}

// CopyLogs copies the logs that have changed on other hosts into the directory of a network. It returns an
// error for each host that does not reply.
func (d StateDir) CopyLogs(ctx context.Context, network string) []error {
	s, err := d.readState(network)
	if err != nil || s.ended() {
		return nil // they were copied at its end
	}
	errs := parallel.Each(s.remotes(), func(r *remote) error { return d.copyLogs(ctx, r) })
	return slices.DeleteFunc(errs, func(err error) bool { return err == nil })
}

func (d StateDir) copyLogs(ctx context.Context, r *remote) error {
	dir := d.networkDir(r.network)
	var saving error
	_, err := r.callIfReachable(ctx, request{Verb: verbLogs, Copied: logStamps(dir)}, func(partial reply) {
		if partial.Log != nil {
			saving = cmp.Or(saving, partial.Log.save(dir))
		}
	})
	return cmp.Or(err, stateFailed(saving, "copy the logs of host %s", r.name))
}

// save writes aside and renames, since other commands may be reading the log, or copying it too.
func (l *logCopy) save(dir string) error {
	if isLog, _ := filepath.Match(logNames, l.Name); !isLog {
		return fs.ErrInvalid
	}
	aside := filepath.Join(dir, "copy-"+strconv.Itoa(os.Getpid())+"-"+l.Name)
	defer os.Remove(aside)
	if err := os.WriteFile(aside, l.Content, 0o600); err != nil {
		return err
	}
	modified := time.Unix(0, l.ModifiedNS)
	return errors.Join(os.Chtimes(aside, modified, modified), os.Rename(aside, filepath.Join(dir, l.Name)))
}

// sendLogs sends the logs that differ from their copies.
func (n *Network) sendLogs(copied map[string]fileStamp, send func(*logCopy) error) error {
	dir := n.dir.networkDir(n.state.Network)
	for name, stamp := range logStamps(dir) {
		if stamp == copied[name] {
			continue
		}
		content, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			continue // its node has just been removed
		}
		if err := send(&logCopy{name, stamp.ModifiedNS, content}); err != nil {
			return err
		}
	}
	return nil
}

func logStamps(dir string) map[string]fileStamp {
	stamps := make(map[string]fileStamp)
	names, _ := fs.Glob(os.DirFS(dir), logNames) // the pattern is right
	for _, name := range names {
		if info, err := os.Stat(filepath.Join(dir, name)); err == nil {
			stamps[name] = fileStamp{info.Size(), info.ModTime().UnixNano()}
		}
	}
	return stamps
}
