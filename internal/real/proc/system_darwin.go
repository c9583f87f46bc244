package proc

import (
	"math"

	"golang.org/x/sys/unix"
)

// installedMemory returns the size of the machine's memory in bytes.
func installedMemory() int64 {
	bytes, err := unix.SysctlUint64("hw.memsize")
	if err != nil {
		return math.MaxInt64
	}
	return int64(bytes)
}

// FilesPerProcess returns how many files the kernel lets a process open, whatever its resource limits are.
func FilesPerProcess() int {
	files, err := unix.SysctlUint32("kern.maxfilesperproc")
	if err != nil {
		return math.MaxInt
	}
	return int(files)
}
