package proc

import (
	"fmt"

	"golang.org/x/sys/unix"
)

const startTimesAlwaysRecorded = false

// BootID identifies this boot of the machine. After a reboot no recorded process can be alive.
func BootID() string {
	id, _ := unix.Sysctl("kern.bootsessionuuid")
	return id
}

// readProcess reports the start time in microseconds. The kernel stores that time at the fork, so setting the clock
// does not change it.
func readProcess(pid int) (processInfo, error) {
	const stopped, zombie = 4, 5 // SSTOP and SZOMB of <sys/proc.h>
	// Use the variant that returns a slice, because SysctlKinfoProc returns EIO for a process that does not exist.
	found, err := unix.SysctlKinfoProcSlice("kern.proc.pid", pid)
	if err != nil {
		return processInfo{}, fmt.Errorf("read the status of process %d: %w", pid, err)
	}
	if len(found) == 0 {
		return processInfo{}, ErrEnded
	}

	p := &found[0].Proc
	return processInfo{
		start:     uint64(p.P_starttime.Nano() / 1000),
		suspended: p.P_stat == stopped,
		zombie:    p.P_stat == zombie,
	}, nil
}
