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

// RotatingLog returns a writer for the log of a node, which the node has open as file.
func (d NetworkDir) RotatingLog(file *os.File, id int) io.Writer {
	return rotatingLog{file, d.LogPath(id)}
}

// rotatingLog is a log whose lines move to a second file at maxLogSize. It copies them and does not rename
// the file, because that is also the standard error, to which Go writes a crash.
type rotatingLog struct {
	file *os.File // open to append
	path string
}

// Write implements io.Writer.
func (l rotatingLog) Write(b []byte) (int, error) {
	if info, err := l.file.Stat(); err == nil && info.Size()+int64(len(b)) > maxLogSize {
		if older, err := os.ReadFile(l.path); err == nil {
			_ = replaceFile(l.path+RotatedSuffix, older) // on a full disk they are lost
		}
		_ = l.file.Truncate(0)
	}
	return l.file.Write(b)
}
