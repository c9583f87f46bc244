package running

import (
	"bufio"
	"io"
	"os"

	"golang.org/x/term"

	"gossip/internal/base/text"
	"gossip/internal/cluster/nodecmd"
)

// Streams holds the standard streams and the environment of a command.
type Streams struct {
	In          io.Reader     // may be nil if the command reads nothing
	Out         *bufio.Writer // standard output, for results
	Err         io.Writer     // standard error, for errors, notes and progress
	OutTerminal bool          // standard output is a terminal
	ErrTerminal bool          // standard error is a terminal
	ErrWidth    int           // the columns of that terminal, or text.NoWrap

	Getenv  func(string) string
	Process *nodecmd.Process // nil if the streams are not those of the process
}

// ProcessStreams returns the streams of this process.
func ProcessStreams(process *nodecmd.Process) Streams {
	errWidth, _, err := term.GetSize(int(os.Stderr.Fd()))
	if err != nil {
		errWidth = text.NoWrap
	}

	return Streams{
		In:          os.Stdin,
		Out:         bufio.NewWriter(process.Stdout),
		Err:         process.Stderr,
		OutTerminal: term.IsTerminal(int(os.Stdout.Fd())),
		ErrTerminal: term.IsTerminal(int(os.Stderr.Fd())),
		ErrWidth:    errWidth,
		Getenv:      os.Getenv,
		Process:     process,
	}
}
