package proc

import (
	"os"
	"strconv"
	"syscall"
)

// WithholdInheritedFiles keeps child processes from inheriting the files that this process inherited itself, except
// for the standard streams. Go opens its own files with close-on-exec, but passes inherited files on. Call this
// function before starting a child that outlives this process. Otherwise that child would keep holding the locks and
// pipes of this process's parent.
func WithholdInheritedFiles() {
	const firstAfterStreams = 3
	for _, dir := range []string{"/proc/self/fd", "/dev/fd"} {
		entries, _ := os.ReadDir(dir) // a system may have only one of the directories
		for _, entry := range entries {
			if fd, err := strconv.Atoi(entry.Name()); err == nil && fd >= firstAfterStreams {
				syscall.CloseOnExec(fd)
			}
		}
	}
}
