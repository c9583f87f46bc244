// Package proc identifies, signals and measures the process of one node, and reads the limits of this process.
//
// A process ID alone does not identify a process, because the system reuses IDs. A Process therefore also
// has the start time, and a signal goes only to a Handle, which Find returns if the start time matches. On
// Linux the handle is a pidfd, which can never refer to another process.
//
//	process := proc.Process{Node: 3, PID: pid, StartTime: start, Addr: "127.0.0.1:7003"}
//	if process.Inspect().Alive {
//		err = process.SignalAndWait(unix.SIGSTOP)
//	}
//
// Linux, macOS and other Unix systems each have their own source files. On Linux, the build tag "portable" selects the
// code for the other systems, so that it can be tested. The other Unix systems inspect a process by running ps. The
// portable build on Linux reads /proc instead, except in the test of the code that runs ps.
package proc
