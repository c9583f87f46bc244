//go:build portable

package proc

import (
	"fmt"
	"os"
	"strings"
)

const startTimesAlwaysRecorded = false

// BootID returns "": this system does not tell one boot from another.
func BootID() string { return "" }

// readProcess returns the same information as askPS. But it asks the kernel, as the build for macOS does. Starting ps
// for each inspection of a node would make the tests of this build take many times as long.
func readProcess(pid int) (processInfo, error) {
	info, err := readStat(pid)
	arguments, _ := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid)) // empty if the process has just ended
	info.command = strings.ReplaceAll(string(arguments), "\x00", " ")
	info.cpuTicks = 0
	return info, err
}
