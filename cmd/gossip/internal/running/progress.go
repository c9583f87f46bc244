package running

import (
	"fmt"
	"sync"
	"time"
)

// Progress returns a function that shows a line of progress on a terminal, replacing the previous line. The function
// writes at most once in 100 ms, so that short work shows nothing. EraseProgress removes the line.
func (c *Command) Progress() func(format string, args ...any) {
	const pause = 100 * time.Millisecond
	last := time.Now()
	return func(format string, args ...any) {
		now := time.Now()
		if c.ErrTerminal && now.Sub(last) >= pause {
			last = now
			c.EraseProgress()
			fmt.Fprintf(c.Err, format, args...)
		}
	}
}

// EraseProgress clears the line of the terminal that shows progress.
func (s *Streams) EraseProgress() {
	if s.ErrTerminal {
		fmt.Fprint(s.Err, "\r\x1b[K") // go to the start of the line, and erase to its end
	}
}

// transferProgress returns the function for cluster.StateDir.Progress. Without a terminal, it adds a line every few
// seconds, because a transfer can take minutes.
func (s *Streams) transferProgress() func(line string) {
	pause := 3 * time.Second
	if s.ErrTerminal {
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
			s.EraseProgress()
		case line == "":
		case dueAt.IsZero():
			dueAt = time.Now().Add(pause)
		case time.Now().After(dueAt):
			dueAt = time.Now().Add(pause)
			if !s.ErrTerminal {
				line += "\n"
			}
			s.EraseProgress()
			fmt.Fprint(s.Err, line)
		}
	}
}
