package program

import (
	"os"

	"golang.org/x/sys/unix"
)

// awaitExit waits until a child has exited, and leaves its status to be collected.
func awaitExit(pid int) {
	// A pidfd lets the runtime wait without a thread for each copy. Before Linux 5.10 only waitid does.
	if fd, err := unix.PidfdOpen(pid, unix.PIDFD_NONBLOCK); err == nil {
		file := os.NewFile(uintptr(fd), "pidfd")
		if raw, err := file.SyscallConn(); err == nil {
			_ = raw.Read(func(uintptr) bool { return hasExited(pid, unix.WNOHANG) })
		}
		_ = file.Close()
	}
	hasExited(pid, 0)
}

// hasExited waits for the exit of a child, unless the options are WNOHANG.
func hasExited(pid, options int) bool {
	for {
		var info unix.Siginfo
		err := unix.Waitid(unix.P_PID, pid, &info, unix.WEXITED|unix.WNOWAIT|options, nil)
		if err != unix.EINTR {
			return err != nil || info.Signo != 0
		}
	}
}

// unreadBytes returns the number of bytes in a pipe, or 0 if this end is closed.
func unreadBytes(pipe *os.File) int {
	var count uint32
	withDescriptor(pipe, func(fd int) { count, _ = unix.IoctlGetUint32(fd, unix.TIOCINQ) })
	return int(count)
}

// growPipe lets a pipe hold a number of bytes, if the system allows it.
func growPipe(fd, bytes int) { _, _ = unix.FcntlInt(uintptr(fd), unix.F_SETPIPE_SZ, bytes) }
