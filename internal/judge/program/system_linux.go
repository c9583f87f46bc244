package program

import (
	"os"

	"golang.org/x/sys/unix"
)

// awaitExit waits until a child has exited, and leaves its status to be collected.
func awaitExit(pid int) {
	// With a pidfd, the Go runtime can wait for the child without blocking a thread.
	if fd, err := unix.PidfdOpen(pid, unix.PIDFD_NONBLOCK); err == nil {
		file := os.NewFile(uintptr(fd), "pidfd")
		if raw, err := file.SyscallConn(); err == nil {
			_ = raw.Read(func(uintptr) bool { return pollExit(pid, unix.WNOHANG) }) // waits until this returns true
		}
		_ = file.Close()
	}

	// If the pidfd has worked, this call returns at once. Otherwise it blocks a thread, as on Linux before 5.10.
	pollExit(pid, 0)
}

// pollExit waits until a child has exited, and returns true. With the option WNOHANG, it does not wait, and returns
// false if the child still runs. An error of waitid counts as an exit.
func pollExit(pid, options int) (hasExited bool) {
	for {
		var info unix.Siginfo
		err := unix.Waitid(unix.P_PID, pid, &info, unix.WEXITED|unix.WNOWAIT|options, nil)
		if err != unix.EINTR {
			return err != nil || info.Signo != 0 // Signo stays 0 if WNOHANG finds no exit
		}
	}
}

// unreadBytes returns the number of bytes in a pipe, or 0 if this end is closed.
func unreadBytes(pipe *os.File) int {
	var count uint32
	withDescriptor(pipe, func(fd int) { count, _ = unix.IoctlGetUint32(fd, unix.TIOCINQ) })
	return int(count)
}

// growPipe raises the capacity of a pipe to the given number of bytes, if the system allows it.
func growPipe(fd, bytes int) { _, _ = unix.FcntlInt(uintptr(fd), unix.F_SETPIPE_SZ, bytes) }
