package cli

import (
	"fmt"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/model/settings"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
	"gossip/topology"
)

// printf prints a part of the result. Write errors are found by flush.
func (s *streams) printf(format string, args ...any) { fmt.Fprintf(s.out, format, args...) }

// note prints a line to stderr: a hint, a warning or progress.
func (c *cli) note(format string, args ...any) {
	c.out.Flush() //nolint:errcheck // the last flush returns the error again
	fmt.Fprintln(c.err, c.nameNetwork(fmt.Sprintf(format, args...)))
}

// flush writes the buffered result.
func (s *streams) flush() error {
	if err := s.out.Flush(); err != nil {
		return fmt.Errorf("write the result: %w", err)
	}
	return nil
}

// printJSON prints a result as one line of JSON.
func (s *streams) printJSON(v any) error {
	line, err := text.JSONLine(v)
	if err != nil {
		return fmt.Errorf("write the result as JSON: %w", err)
	}
	_, err = s.out.Write(line)
	return err
}

// print prints a result as JSON or text. Text about a network has the colors of its drawings and the names of
// its nodes, if its state is given.
func (c *cli) print(result interface{ WriteText(text.Page) error }, of ...record.Network) error {
	if c.wantsJSON() {
		return c.printJSON(result)
	}
	return result.WriteText(c.page(of...))
}

// page returns where a result is written as text, in color if the terminal shows colors.
func (c *cli) page(of ...record.Network) text.Page {
	p := text.Page{Writer: c.out}
	if c.flags != nil {
		p.Typed = settings.TypedValues(c.flags)
	}
	for _, rec := range of {
		p.Label = rec.File.Label
	}
	if !c.noColor && c.outTerminal && c.getenv("NO_COLOR") == "" && c.getenv("TERM") != "dumb" {
		p.Painter = func(node int, label string) string { return render.ANSI(colorGroup(node, of...), label) }
	}
	return p
}

// colorGroup returns the group whose color a node has, in drawings and on the terminal.
func colorGroup(id int, of ...record.Network) int {
	group := record.NoGroup
	for _, state := range of {
		group = state.Group(id)
	}
	return render.NodeGroup(id, group)
}

// noteUnlessJSON prints a note about something that JSON results have in a field.
func (c *cli) noteUnlessJSON(format string, args ...any) {
	if !c.wantsJSON() {
		c.note(format, args...)
	}
}

// noteDead warns that dead nodes did not take part in a change.
func (c *cli) noteDead(dead []int) {
	if len(dead) > 0 {
		c.noteUnlessJSON("warning: %s dead and could not be notified of the change", text.NodesAre(dead))
	}
}

// noteSplit warns if a change has split the network. It does so with -o json, too: nobody should miss this.
func (c *cli) noteSplit(parts [][]int, split bool) {
	if !split {
		return
	}
	c.note("warning: the network is now split into %d components:", len(parts))
	for _, part := range parts {
		c.note("  %s", text.Ranges(part))
	}
}

// noteMessagesLost warns if messages or keys were lost with the process of a node.
func (c *cli) noteMessagesLost(node int, lost bool) {
	if lost {
		c.note("warning: %s%d could not hand over its messages or shared state to a peer; "+
			"anything that was stored only there is lost",
			text.NodePrefix, node)
	}
}

// noteDamage warns if something was wrong with the journal of a node.
func (c *cli) noteDamage(node int, damage string) {
	if damage != "" {
		c.note("warning: the journal of %s%d was damaged: %s; "+
			"the node fetches the missing data if a peer has it",
			text.NodePrefix, node, damage)
	}
}

// noteGraphFile says how the graph differs from the file of the topology, such as in the IDs of its nodes.
func noteGraphFile(c *cli, file topology.FileInfo) {
	if note := file.Note(); note != "" && !c.quiet {
		c.noteUnlessJSON("note: %s", note)
	}
}

// noteRandomSeed prints a seed that we chose.
func (c *cli) noteRandomSeed(seed uint64) {
	c.noteUnlessJSON("seed: %d (repeat with --seed %d)", seed, seed)
}

// progress returns a function that shows progress on a terminal, in place of what it showed before. It writes
// at most once in 100 ms, so that short work shows nothing. eraseProgress removes the text.
func (c *cli) progress() func(format string, args ...any) {
	const pause = 100 * time.Millisecond
	last := time.Now()
	return func(format string, args ...any) {
		if now := time.Now(); c.errTerminal && now.Sub(last) >= pause {
			last = now
			c.eraseProgress()
			fmt.Fprintf(c.err, format, args...)
		}
	}
}

// runProgress shows how many runs have ended, and how long the others will take.
func (c *cli) runProgress() experiment.Progress {
	show, started := c.progress(), time.Now()
	return func(done, total int, running float64) {
		words, elapsed := runsText(done, total, running), time.Since(started)
		if made := float64(done) + running; made > 0 {
			show("%s, %v left", words, time.Duration(float64(elapsed)/made*(float64(total)-made)).Round(time.Second))
		} else {
			show("%s, %v so far", words, elapsed.Round(time.Second))
		}
	}
}

func runsText(done, total int, running float64) string {
	percent := int(100 * (float64(done) + running) / float64(max(total, 1)))
	return fmt.Sprintf("%d%%, %s of %s", percent, text.Thousands(done), text.Count(total, "run"))
}

// eraseProgress clears the line of the terminal that shows progress.
func (c *cli) eraseProgress() {
	if c.errTerminal {
		fmt.Fprint(c.err, "\r\x1b[K")
	}
}

// noteNetwork says what was read for the latencies, also with JSON: it changes every result.
func (c *cli) noteNetwork(notes ...string) {
	for _, note := range notes {
		c.note("note: %s", text.Printable(note))
	}
}
