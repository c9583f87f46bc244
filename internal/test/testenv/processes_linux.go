package testenv

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// IsRunning reports whether a process is running. A zombie, which has ended but whose exit status has not been
// collected yet, does not count as running.
func IsRunning(pid int) bool {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	isZombie := bytes.Contains(status, []byte("\nState:\tZ"))
	return err == nil && !isZombie
}

// CommandLines returns the command lines of all processes, with spaces between the arguments.
func CommandLines() (lines []string, _ error) {
	paths, err := filepath.Glob("/proc/[0-9]*/cmdline")
	for _, path := range paths {
		line, _ := os.ReadFile(path) // fails if the process has just ended
		lines = append(lines, strings.ReplaceAll(string(line), "\x00", " "))
	}
	return lines, err
}
