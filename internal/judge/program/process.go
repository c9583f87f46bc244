package program

import "io"

// A Starter starts one copy of a program as the node with a name, such as n0. A node that restarts is started
// again with the same name.
type Starter func(name string) (Process, error)

// Process is a running copy of a program. Any goroutine may call its methods. Only Read, Write and Wait block.
type Process interface {
	// Read reads its standard output. It fails with io.EOF when the program has closed it or has exited, even
	// if a child keeps the pipe open, but first returns all that the program wrote.
	io.Reader
	// Write writes to its standard input. It blocks while the program does not read, and fails after
	// CloseInput or Kill, or when the program has closed its input.
	io.Writer

	// CloseInput ends its standard input.
	CloseInput()
	// UnreadInput returns how many of the written bytes the program has not read, or 0 if that is not known.
	UnreadInput() int

	// Pause suspends the program and its children, and Resume lets them continue.
	Pause()
	Resume()

	// Kill ends the program and its children. Calls of Read and Write that are blocked return. It may be
	// called again, and after the program has exited.
	Kill()
	// Wait waits until the program has exited and its log is complete, and says how it ended, as in "exited
	// with code 1" or "was killed by SIGSEGV". It may be called several times.
	Wait() string
	// LogTail returns the last lines of its standard error so far, as they were written.
	LogTail() []string
}
