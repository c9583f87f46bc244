package program

import "io"

// A Starter starts one copy of a program for the node with the given name, such as n0. It is called again with the
// same name when a node restarts.
type Starter func(name string) (Process, error)

// Process is a running copy of a program. Any goroutine may call its methods. Only Read, Write and Wait block.
type Process interface {
	// Read reads the program's standard output. After it has returned all output, it fails with io.EOF if the
	// program has closed its output or has exited, even if a child keeps the pipe open.
	io.Reader
	// Write writes to the program's standard input. It blocks while the program does not read, and fails after
	// CloseInput or Kill, or when the program has closed its input.
	io.Writer

	// CloseInput closes the program's standard input.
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
	// LogTail returns the last lines that the program has written to standard error so far, without escaping them.
	LogTail() []string
	// StackTrace describes the first stack trace that the program has written to standard error so far, as
	// DescribeStackTrace does.
	StackTrace() string
}
