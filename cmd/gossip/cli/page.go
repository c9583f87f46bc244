package cli

import (
	"fmt"
	"slices"
	"time"

	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/model/settings"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
)

// printf prints a part of the result. A write error is reported by the next flush.
func (s *streams) printf(format string, args ...any) { fmt.Fprintf(s.out, format, args...) }

// inform prints progress or a status as a line on stderr. It flushes the result first, to keep the order.
func (c *cli) inform(format string, args ...any) {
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

// A result is what a command prints. Its fields are its JSON.
type result interface{ WriteText(text.Page) error }

// print prints a result as JSON or text. For a result about a network, pass the network's record as the optional
// argument; see page.
func (c *cli) print(r result, optionalRecord ...record.Network) error {
	if c.wantsJSON() {
		return c.printJSON(r)
	}
	return r.WriteText(c.page(optionalRecord...))
}

// page returns the writer for a result as text. It uses colors if the terminal shows them. With the optional record of
// a network, nodes have the names from its graph file, and the same colors as in its drawings.
func (c *cli) page(optionalRecord ...record.Network) text.Page {
	p := text.Page{Writer: c.out}
	if c.flags != nil {
		p.Typed = settings.TypedValues(c.flags)
	}
	if len(optionalRecord) > 0 {
		rec := optionalRecord[0]
		p.Label = rec.File.Label
	}

	usesColor := !c.noColor && c.outTerminal && c.getenv("NO_COLOR") == "" && c.getenv("TERM") != "dumb"
	if usesColor {
		p.Painter = func(node int, label string) string {
			return render.ANSI(colorGroup(node, optionalRecord...), label)
		}
	}
	return p
}

// colorGroup returns the group whose color a node has, in drawings and on the terminal. That is the node's partition if
// the record of its network has one, and otherwise a group that depends on the ID.
func colorGroup(id int, optionalRecord ...record.Network) int {
	partition := record.NoGroup
	if len(optionalRecord) > 0 {
		partition = optionalRecord[0].Group(id)
	}
	return render.NodeGroup(id, partition)
}

// informUnlessJSON calls inform, except with -o json. Use it for facts that the JSON result has in a field.
func (c *cli) informUnlessJSON(format string, args ...any) {
	if !c.wantsJSON() {
		c.inform(format, args...)
	}
}

// printNote prints a note or a warning on stderr. --quiet omits the notes that only describe the network. It keeps
// those that say that the user's settings or data were not taken as they were given.
func (c *cli) printNote(n note.Note) {
	describing := []note.Kind{note.General, note.Model, note.Graph, note.Latency, note.Default}
	isOptional := slices.Contains(describing, n.Kind) && !n.IsWarning()
	if c.quiet && isOptional {
		return
	}
	c.inform("%s", text.WrapMessage(c.nameNetwork(n.Line()), c.errWidth))
}

// printNotes prints each note of a list.
func (c *cli) printNotes(notes note.List) {
	for _, n := range notes {
		c.printNote(n)
	}
}

// warn prints a warning.
func (c *cli) warn(format string, args ...any) { c.printNote(note.Warningf(format, args...)) }

// note prints a general note.
func (c *cli) note(format string, args ...any) { c.printNote(note.Newf(format, args...)) }

// noteUnused prints a note that something that the user has asked for has no effect.
func (c *cli) noteUnused(format string, args ...any) {
	c.printNote(note.Note{Text: fmt.Sprintf(format, args...), Kind: note.Unused})
}

// noteEach prints each text as a general note.
func (c *cli) noteEach(texts ...string) { c.printNotes(note.Of(note.General, texts...)) }

// noteUnlessJSON prints a note, except with -o json. Use it for facts that the JSON result has in a field.
func (c *cli) noteUnlessJSON(format string, args ...any) {
	if !c.wantsJSON() {
		c.note(format, args...)
	}
}

// noteDead says that dead nodes get a change later.
func (c *cli) noteDead(dead []int) {
	if len(dead) > 0 && !c.wantsJSON() {
		c.noteUnused("%s dead; the change applies after a restart", text.NodesAre(dead))
	}
}

// noteSplit warns if the network is split. It does so with -o json, too: nobody should miss this.
func (c *cli) noteSplit(parts [][]int, split bool) {
	if !split {
		return
	}
	c.warn("the network is now split into %d components:", len(parts))
	for _, part := range parts {
		c.inform("  %s", text.Ranges(part))
	}
}

// noteDamage warns that the journal of a node was damaged, unless the description of the damage is empty.
func (c *cli) noteDamage(node int, damage string) {
	if damage != "" {
		c.warn("the journal of %s%d was damaged: %s; "+
			"the node fetches the missing data if a peer has it",
			text.NodePrefix, node, damage)
	}
}

// noteRandomSeed prints a seed that was chosen at random, so that the user can repeat the command.
func (c *cli) noteRandomSeed(seed uint64) {
	c.informUnlessJSON("seed: %d (repeat with --seed %d)", seed, seed)
}

// progress returns a function that shows a line of progress on a terminal, replacing the previous line. The function
// writes at most once in 100 ms, so that short work shows nothing. eraseProgress removes the line.
func (c *cli) progress() func(format string, args ...any) {
	const pause = 100 * time.Millisecond
	last := time.Now()
	return func(format string, args ...any) {
		now := time.Now()
		if c.errTerminal && now.Sub(last) >= pause {
			last = now
			c.eraseProgress()
			fmt.Fprintf(c.err, format, args...)
		}
	}
}

// runProgress returns a function that shows how many runs have ended, and estimates the time for the remaining runs.
func (c *cli) runProgress() experiment.Progress {
	show := c.progress()
	started := time.Now()
	return func(done, total int, running float64) {
		status := runsText(done, total, running)
		elapsed := time.Since(started)

		completed := float64(done) + running // in runs, including the fractions of unfinished runs
		if completed > 0 {
			timePerRun := float64(elapsed) / completed
			left := time.Duration(timePerRun * (float64(total) - completed))
			show("%s, %v left", status, left.Round(time.Second))
		} else {
			show("%s, %v so far", status, elapsed.Round(time.Second))
		}
	}
}

// runsText formats the arguments of an experiment.Progress, as in "45%, 4 of 10 runs". running is the sum of the
// completed fractions of the unfinished runs.
func runsText(done, total int, running float64) string {
	completed := float64(done) + running
	percent := int(100 * completed / float64(max(total, 1)))
	return fmt.Sprintf("%d%%, %s of %s", percent, text.Thousands(done), text.Count(total, "run"))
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

	c.warn("%s%d could not hand over its messages or shared state to a peer; "+
		"anything that was stored only there %s", text.NodePrefix, node, outcome)
}
