package statedir

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
)

// LogPath returns where a node writes its log.
func (d NetworkDir) LogPath(id int) string {
	return filepath.Join(d.Path(), fmt.Sprintf("node-%d.log", id))
}

const (
	// RotatedSuffix ends the name of the file with the older lines of a log.
	RotatedSuffix = ".1"
	maxLogSize    = 1 << 20
)

// RotatingLog returns a writer for the log of a node. file is the node's open log file.
func (d NetworkDir) RotatingLog(file *os.File, id int) io.Writer {
	return rotatingLog{file: file, path: d.LogPath(id)}
}

// rotatingLog is a log whose lines move to a second file when it reaches maxLogSize. It copies the lines instead of
// renaming the file, because the file is also the standard error, to which Go writes a crash report.
type rotatingLog struct {
	file *os.File // opened for appending
	path string
}

// Write implements io.Writer.
func (l rotatingLog) Write(b []byte) (int, error) {
	if info, err := l.file.Stat(); err == nil && info.Size()+int64(len(b)) > maxLogSize {
		if older, err := os.ReadFile(l.path); err == nil {
			_ = replaceFile(l.path+RotatedSuffix, older) // on a full disk, the older lines are lost
		}
		_ = l.file.Truncate(0)
	}
	return l.file.Write(b)
}
