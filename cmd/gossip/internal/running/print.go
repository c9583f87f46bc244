package running

import (
	"fmt"

	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/model/settings"
	"gossip/internal/study/render"
)

// Printf prints a part of the result. A write error is reported by the next Flush.
func (s *Streams) Printf(format string, args ...any) { fmt.Fprintf(s.Out, format, args...) }

// Flush writes the buffered result.
func (s *Streams) Flush() error {
	if err := s.Out.Flush(); err != nil {
		return fmt.Errorf("write the result: %w", err)
	}
	return nil
}

// PrintJSON prints a result as one line of JSON.
func (s *Streams) PrintJSON(v any) error {
	line, err := text.JSONLine(v)
	if err != nil {
		return fmt.Errorf("write the result as JSON: %w", err)
	}
	_, err = s.Out.Write(line)
	return err
}

// A Result is what a command prints. Its fields are its JSON.
type Result interface{ WriteText(text.Page) error }

// Print prints a result as JSON or text. For a result about a network, pass the network's record as the optional
// argument; see Page.
func (c *Command) Print(r Result, optionalRecord ...record.Network) error {
	if c.WantsJSON() {
		return c.PrintJSON(r)
	}
	return r.WriteText(c.Page(optionalRecord...))
}

// Page returns the writer for a result as text. It uses colors if the terminal shows them. With the optional record of
// a network, nodes have the names from its graph file, and the same colors as in its drawings.
func (c *Command) Page(optionalRecord ...record.Network) text.Page {
	p := text.Page{Writer: c.Out}
	if c.Flags != nil {
		p.Typed = settings.TypedValues(c.Flags)
	}
	if len(optionalRecord) > 0 {
		rec := optionalRecord[0]
		p.Label = rec.File.Label
	}

	usesColor := !c.noColor && c.OutTerminal && c.Getenv("NO_COLOR") == "" && c.Getenv("TERM") != "dumb"
	if usesColor {
		p.Painter = func(node int, label string) string {
			return render.ANSI(ColorGroup(node, optionalRecord...), label)
		}
	}
	return p
}

// ColorGroup returns the group whose color a node has, in drawings and on the terminal. That is the node's partition if
// the record of its network has one, and otherwise a group that depends on the ID.
func ColorGroup(id int, optionalRecord ...record.Network) int {
	partition := record.NoGroup
	if len(optionalRecord) > 0 {
		partition = optionalRecord[0].Group(id)
	}
	return render.NodeGroup(id, partition)
}
