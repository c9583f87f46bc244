package cli

import (
	"fmt"
	"sync"
	"time"

	"gossip/internal/base/text"
)

// transferProgress returns the function for cluster.StateDir.Progress. Without a terminal, it adds a line every few
// seconds, because a transfer can take minutes.
func (c *cli) transferProgress() func(line string) {
	pause := 3 * time.Second
	if c.errTerminal {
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
			c.eraseProgress()
		case line == "" || c.wantsJSON() || c.quiet:
		case dueAt.IsZero():
			dueAt = time.Now().Add(pause)
		case time.Now().After(dueAt):
			dueAt = time.Now().Add(pause)
			if !c.errTerminal {
				line += "\n"
			}
			c.eraseProgress()
			fmt.Fprint(c.err, line)
		}
	}
}

// noteNotHandedOver warns that no peer has taken the data of a node. messages is their number, or 0 if it is unknown.
// journal says where the data is kept, or is empty if it is lost.
func (c *cli) noteNotHandedOver(node, messages int, journal string) {
	count := ""
	if messages > 0 {
		count = " (up to " + text.Count(messages, "message") + ")"
	}
	outcome := "is lost" + count
	if journal != "" {
		outcome = "remains" + count + " in " + text.Printable(journal)
	}

	c.note("warning: %s%d could not hand over its messages or shared state to a peer; "+
		"anything that was stored only there %s", text.NodePrefix, node, outcome)
}
