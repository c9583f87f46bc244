package program

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// addThreadWaits adds how long each thread of a process has been runnable without a CPU, by the ID of the thread.
func addThreadWaits(waits map[string]time.Duration, pid int, withDescendants bool) {
	dir := fmt.Sprintf("/proc/%d/task/", pid)
	threads, _ := os.ReadDir(dir) // the process may have ended
	for _, thread := range threads {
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

// readFields returns the first words of a file; none if the kernel does not have it. os.ReadFile would take three
// times as many system calls.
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
