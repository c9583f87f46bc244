package program

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// addThreadWaits stores in waits, by thread ID, how long each thread of a process has waited for a CPU.
func addThreadWaits(waits map[string]time.Duration, pid int, withDescendants bool) {
	dir := fmt.Sprintf("/proc/%d/task/", pid)
	threads, _ := os.ReadDir(dir) // the process may have ended
	for _, thread := range threads {
		// The second field of schedstat is the time spent in a run queue, in nanoseconds.
		if fields := readFields(dir + thread.Name() + "/schedstat"); len(fields) > 1 {
			wait, _ := strconv.ParseInt(fields[1], 10, 64)
			waits[thread.Name()] = time.Duration(wait)
		}

		if !withDescendants {
			continue
		}
		for _, field := range readFields(dir + thread.Name() + "/children") {
			child, _ := strconv.Atoi(field)
			addThreadWaits(waits, child, true)
		}
	}
}

// readFields returns the words in the first kilobyte of a file, or nil if the file cannot be opened. It avoids
// os.ReadFile, which would take three times as many system calls.
func readFields(path string) []string {
	fd, err := unix.Open(path, unix.O_RDONLY|unix.O_CLOEXEC, 0)
	if err != nil {
		return nil
	}
	defer unix.Close(fd)

	var buffer [1024]byte
	n, _ := unix.Read(fd, buffer[:])
	return strings.Fields(string(buffer[:max(n, 0)]))
}
