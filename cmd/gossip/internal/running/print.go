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

// Print prints a result as JSON or text. If the text names the nodes of a network, use PrintFor.
func (c *Command) Print(r Result) error { return c.PrintFor(record.Network{}, r) }

// PrintFor prints a result about a network, as JSON or text; see PageFor.
func (c *Command) PrintFor(rec record.Network, r Result) error {
	if c.WantsJSON() {
		return c.PrintJSON(r)
	}
	return r.WriteText(c.PageFor(rec))
}

// Page returns the writer for a result as text. If the text names the nodes of a network, use PageFor.
func (c *Command) Page() text.Page { return c.PageFor(record.Network{}) }

// PageFor returns the writer for a text about a network. Nodes have the names from its graph file. If the terminal
// shows colors, they also have the same colors as in its drawings.
func (c *Command) PageFor(rec record.Network) text.Page {
	p := text.Page{Writer: c.Out, Label: rec.File.Label}
	if c.Flags != nil {
		p.Typed = settings.TypedValues(c.Flags)
	}

	usesColor := !c.noColor && c.OutTerminal && c.Getenv("NO_COLOR") == "" && c.Getenv("TERM") != "dumb"
	if usesColor {
		p.Painter = func(node int, label string) string {
			return render.ANSI(ColorGroup(rec, node), label)
		}
	}
	return p
}

// ColorGroup returns the group whose color a node has, in drawings and on the terminal. That is the node's partition if
// the record of its network has one, and otherwise a group that depends on the ID.
func ColorGroup(rec record.Network, id int) int { return render.NodeGroup(id, rec.Group(id)) }
