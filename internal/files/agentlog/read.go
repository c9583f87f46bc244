package agentlog

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

// Read reads the logs at paths. A directory stands for all files in it and below it, and "-" for stdin. Read fails if a
// path cannot be opened, if a file exceeds a limit, or if no file is a log. Other problems become notes.
func Read(ctx context.Context, paths []string, stdin io.Reader) (Logs, error) {
	// A pipe may block in open and in read, where no context can end the wait.
	return parallel.Interruptible(ctx, func() (Logs, error) {
		r := newReader()
		for _, path := range paths {
			if err := r.readArgument(ctx, path, stdin); err != nil {
				return Logs{}, err
			}
		}
		return r.finish(ctx)
	})
}

// A reader collects the streams of all files.
type reader struct {
	batch    batch
	calendar calendar
	names    *nameTable
	streams  []*stream
	notes    notes

	complaints complaintTable
	addresses  map[nameID]advertisement

	aliases     map[nameID]nameID // the name of the source or the host for each random name
	datacenters map[string]bool   // the datacenters that the logs name
	visited     map[string]bool   // the real paths of files and directories

	events, segments int // counted for their limits
}

func newReader() *reader {
	return &reader{
		names:       newNameTable(),
		complaints:  complaintTable{ids: map[Complaint]int32{}},
		addresses:   map[nameID]advertisement{},
		aliases:     map[nameID]nameID{},
		datacenters: map[string]bool{},
		visited:     map[string]bool{},
	}
}

func (r *reader) readArgument(ctx context.Context, path string, stdin io.Reader) error {
	if path == "-" {
		if !r.visit(path) {
			return nil
		}
		return r.readContent(ctx, stdinName, stdin)
	}

	info, err := os.Stat(path)
	if err == nil {
		err = r.readPath(ctx, path, info)
	}

	var pathError *fs.PathError
	if errors.As(err, &pathError) {
		return problem.Usagef("cannot read %s: %v", text.Printable(path), pathError.Err).
			WithHint("name log files or directories of them, or - for standard input")
	}
	return err
}

// readPath reads a file or a directory, unless another path has led to it already.
func (r *reader) readPath(ctx context.Context, path string, info fs.FileInfo) error {
	if !r.visit(path) {
		return nil
	}
	if info.IsDir() {
		return r.readDirectory(ctx, path)
	}

	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	return r.readContent(ctx, path, file)
}

// visit reports whether a path leads to something new.
func (r *reader) visit(path string) bool {
	if absolute, err := filepath.Abs(path); err == nil {
		path = absolute
	}
	if target, err := filepath.EvalSymlinks(path); err == nil {
		path = target
	}

	isNew := !r.visited[path]
	r.visited[path] = true
	return isNew
}

func (r *reader) readDirectory(ctx context.Context, directory string) error {
	entries, err := os.ReadDir(directory)
	if err != nil {
		return err
	}

	for _, entry := range entries {
		if strings.HasPrefix(entry.Name(), ".") {
			continue
		}

		path := filepath.Join(directory, entry.Name())
		err := r.readEntry(ctx, path)

		var pathError *fs.PathError
		if errors.As(err, &pathError) {
			r.notes.add(unreadable, path+" ("+pathError.Err.Error()+")")
		} else if err != nil {
			return err
		}
	}
	return ctx.Err()
}

func (r *reader) readEntry(ctx context.Context, path string) error {
	info, err := os.Stat(path)
	if err != nil {
		return err
	}

	if !info.IsDir() && !info.Mode().IsRegular() {
		r.notes.add(special, path)
		return nil
	}
	return r.readPath(ctx, path, info)
}

// finish turns the streams into pools.
func (r *reader) finish(ctx context.Context) (Logs, error) {
	r.survey()
	r.findWriters()
	if err := ctx.Err(); err != nil {
		return Logs{}, err
	}

	segments := r.keepLogs()
	if len(segments) == 0 {
		return Logs{}, r.noLogsError()
	}
	return Logs{Pools: r.buildPools(segments), Notes: r.notes.texts(), UnreadNotes: r.notes.unread().texts()}, nil
}

// noLogsError gives the notes as the reasons why no file is a log.
func (r *reader) noLogsError() error {
	reason := "found no files to read"
	if notes := r.notes.texts(); len(notes) > 0 {
		reason = strings.Join(notes, "\n")
	}
	return problem.Usagef("cannot diagnose: %s", reason).
		WithHint("give logs of Consul, Nomad servers, Serf, Loki or Mimir at the level INFO, " +
			"or of Alertmanager with --log.level=debug")
}
