package observe

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/statedir"
)

// Logs reads the logs of all nodes of a network, or of one node. The network need not be running.
type Logs struct {
	dir   string           // the directory of the network, with the files node-<id>.log
	node  int              // the ID of the only node to read; 0 for all nodes
	files map[int]*logFile // the logs found so far, by node ID
}

// LogLine is one line of a log.
type LogLine struct {
	Node  int
	Text  string
	stamp string // the time at which the line was written, in a form that sorts
}

// logField finds each name=value of a line, as package slog writes them.
var logField = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`(\S+?)=("(?:\\.|[^"\\])*"|\S*)`)
})

// MarshalJSON turns each name=value pair into a field. A line without a time, as in a stack trace, becomes the
// single field "text".
func (l LogLine) MarshalJSON() ([]byte, error) {
	fields := map[string]any{"node": l.Node}
	l.addDeprecatedFields(fields)
	if !strings.HasPrefix(l.Text, "time=") { // slog begins each of its lines with the time
		fields["text"] = l.Text
		return json.Marshal(fields)
	}

	for _, field := range logField().FindAllStringSubmatch(l.Text, -1) {
		name, value := field[1], field[2]
		if text, err := strconv.Unquote(value); err == nil && value[0] == '"' { // Unquote also accepts ' and `
			fields[name] = text
		} else if json.Valid([]byte(value)) { // such as a number or a boolean
			fields[name] = json.RawMessage(value)
		} else {
			fields[name] = value
		}
	}
	return json.Marshal(fields)
}

// OpenLogs finds the logs of one node of a network, or of all its nodes if node is 0.
func OpenLogs(home cluster.StateDir, network string, node int) (*Logs, error) {
	l := &Logs{dir: filepath.Join(home.Path, network), node: node, files: make(map[int]*logFile)}
	if hasLogs := l.find(); !hasLogs {
		return nil, problem.Newf(problem.NotRunning, "there are no logs for a network named %q", network).
			Offer("to start it", "start-network")
	}
	if len(l.files) == 0 { // only other nodes have logs
		return nil, problem.Newf(problem.NoSuchNode, "network %q has no log for node %d", network, node).
			WithCommand(text.ListNodes())
	}
	return l, nil
}

// find adds new log files to l.files, and reports whether the network has any log, even of another node.
func (l *Logs) find() bool {
	names, _ := fs.Glob(os.DirFS(l.dir), "node-*.log") // Glob only fails for a malformed pattern
	for _, name := range names {
		var id int
		if _, err := fmt.Sscanf(name, "node-%d.log", &id); err != nil {
			continue
		}
		isWanted := l.node == 0 || l.node == id
		if isWanted && l.files[id] == nil {
			l.files[id] = &logFile{node: id, path: filepath.Join(l.dir, name)}
		}
	}
	return len(names) > 0
}

// Read returns the lines that were logged since the last call, ordered by time. It includes the logs of new nodes.
func (l *Logs) Read() ([]LogLine, error) {
	l.find()
	var lines []LogLine
	for _, id := range slices.Sorted(maps.Keys(l.files)) {
		more, err := l.files[id].read()
		if err != nil {
			return nil, fmt.Errorf("read the log of node %d: %w", id, err)
		}
		lines = append(lines, more...)
	}

	slices.SortStableFunc(lines, func(a, b LogLine) int { return cmp.Compare(a.stamp, b.stamp) })
	return lines, nil
}

// logFile is the log of one node.
type logFile struct {
	node      int
	path      string
	offset    int64     // the number of bytes read so far
	stamp     string    // the time of the last line read
	rotatedAt time.Time // the modification time of the rotated file when it was last read
}

// read returns the complete lines that were written since the last call. A rotation moves the lines of the log to the
// rotated file. If that has happened since the last call, read finishes the rotated file from f.offset on, and then
// reads the log from its beginning.
func (f *logFile) read() ([]LogLine, error) {
	var older []LogLine
	rotated := f.path + statedir.RotatedSuffix
	if info, err := os.Stat(rotated); err == nil && !info.ModTime().Equal(f.rotatedAt) {
		if older, err = f.readFile(rotated); err != nil {
			return nil, err
		}
		f.offset = 0
		f.rotatedAt = info.ModTime()
	}

	newer, err := f.readFile(f.path)
	return append(older, newer...), err
}

// readFile returns the complete lines from f.offset on. If the file is shorter than f.offset, it is read from its
// beginning.
func (f *logFile) readFile(path string) ([]LogLine, error) {
	file, err := os.Open(path)
	if os.IsNotExist(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer file.Close()

	if info, err := file.Stat(); err == nil && info.Size() < f.offset {
		f.offset = 0
	}
	data, err := io.ReadAll(io.NewSectionReader(file, f.offset, math.MaxInt64-f.offset))
	if err != nil {
		return nil, err
	}

	complete := data[:bytes.LastIndexByte(data, '\n')+1] // without a last line that is still being written
	f.offset += int64(len(complete))
	var lines []LogLine
	for text := range strings.Lines(string(complete)) {
		text = strings.TrimSuffix(text, "\n")
		// A line without a time, as in a stack trace, gets the time of the preceding line.
		if stamp, ok := strings.CutPrefix(text, "time="); ok {
			f.stamp, _, _ = strings.Cut(stamp, " ")
		}
		lines = append(lines, LogLine{Node: f.node, Text: text, stamp: f.stamp})
	}
	return lines, nil
}
