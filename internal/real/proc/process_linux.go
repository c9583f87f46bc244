//go:build !portable

package proc

import (
	"os"
	"strings"
	"sync"
)

// startTimesAlwaysRecorded is true if every state file on this system records start times. A start time of 0 is then
// a real value, and does not mean "unknown".
const startTimesAlwaysRecorded = true

// BootID identifies this boot of the machine. After a reboot no recorded process can be alive.
func BootID() string { return readBootID() }

// readBootID reads the file only once. A later read could fail for lack of file descriptors, which would look like a
// reboot.
var readBootID = sync.OnceValue(func() string {
	id, _ := os.ReadFile("/proc/sys/kernel/random/boot_id")
	return strings.TrimSpace(string(id))
})

func readProcess(pid int) (processInfo, error) { return readStat(pid) }
