package cli

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"golang.org/x/term"

	"gossip/internal/base/text"
	"gossip/internal/cluster/nodecmd"
)

// streams holds the standard streams and the environment of a command.
type streams struct {
	in          io.Reader     // may be nil if the command reads nothing
	out         *bufio.Writer // standard output, for results
	err         io.Writer     // standard error, for errors, notes and progress
	outTerminal bool          // standard output is a terminal
	errTerminal bool          // standard error is a terminal
	errWidth    int           // the columns of that terminal, or text.NoWrap

	getenv  func(string) string
	process *nodecmd.Process // nil if the streams are not those of the process
}

func processStreams(process *nodecmd.Process) streams {
	errWidth, _, err := term.GetSize(int(os.Stderr.Fd()))
	if err != nil {
		errWidth = text.NoWrap
	}

	return streams{
		in:          os.Stdin,
		out:         bufio.NewWriter(process.Stdout),
		err:         process.Stderr,
		outTerminal: term.IsTerminal(int(os.Stdout.Fd())),
		errTerminal: term.IsTerminal(int(os.Stderr.Fd())),
		errWidth:    errWidth,
		getenv:      os.Getenv,
		process:     process,
	}
}

// eraseProgress clears the line of the terminal that shows progress.
func (s *streams) eraseProgress() {
	if s.errTerminal {
		fmt.Fprint(s.err, "\r\x1b[K") // go to the start of the line, and erase to its end
	}
}

// transferProgress returns the function for cluster.StateDir.Progress. Without a terminal, it adds a line every few
// seconds, because a transfer can take minutes.
func (s *streams) transferProgress() func(line string) {
	pause := 3 * time.Second
	if s.errTerminal {
		pause = 200 * time.Millisecond
	}

	var mu sync.Mutex   // the web UI opens networks from several goroutines
	var dueAt time.Time // when the next line is shown; zero between two transfers
	return func(line string) {
		mu.Lock()
		defer mu.Unlock()

		switch {
		case line == "" && !dueAt.IsZero():
			dueAt = time.Time{}
			s.eraseProgress()
		case line == "":
		case dueAt.IsZero():
			dueAt = time.Now().Add(pause)
		case time.Now().After(dueAt):
			dueAt = time.Now().Add(pause)
			if !s.errTerminal {
				line += "\n"
			}
			s.eraseProgress()
			fmt.Fprint(s.err, line)
		}
	}
}
