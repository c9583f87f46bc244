//go:build !linux

package testenv

import (
	"os/exec"
	"strconv"
	"strings"
)

// IsRunning reports whether a process is running. A zombie, which has ended but whose exit status has not been
// collected yet, does not count as running.
func IsRunning(pid int) bool {
	state, err := exec.Command("ps", "-o", "stat=", "-p", strconv.Itoa(pid)).Output()
	isZombie := strings.HasPrefix(strings.TrimSpace(string(state)), "Z")
	return err == nil && !isZombie
}

// CommandLines returns the command lines of all processes, with spaces between the arguments.
func CommandLines() ([]string, error) {
	all, err := exec.Command("ps", "-A", "-ww", "-o", "args=").Output()
	return strings.Split(string(all), "\n"), err
}
