package running

import (
	"io"
	"path/filepath"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/files/outfile"
	"gossip/internal/files/textfile"
	"gossip/internal/study/render"
)

// Save writes a file. It keeps the previous file under another name if that has other data; an image is not data. what
// names the content of the file, such as "the plot".
func (c *Command) Save(what, path string, write func(io.Writer) error) error {
	if _, err := render.FormatFromPath(path); err == nil {
		return outfile.Save(path, outfile.Backup{}, write)
	}
	return outfile.Save(path, outfile.Backup{What: what, Warn: c.WarnOnce}, write)
}

// SaveAndName is like Save, and then tells the user that the file was written.
func (c *Command) SaveAndName(what, path string, write func(io.Writer) error) error {
	if err := c.Save(what, path, write); err != nil {
		return err
	}
	c.NoteWritten(what, path)
	return nil
}

// SaveTrace is SaveAndName for a trace. It compresses the trace if path ends with .gz.
func (c *Command) SaveTrace(path string, write func(io.Writer) error) error {
	return c.SaveAndName("the trace", path, func(out io.Writer) error {
		if strings.EqualFold(filepath.Ext(path), textfile.GzipSuffix) {
			return outfile.WriteGzip(out, write)
		}
		return write(out)
	})
}

// NoteWritten names a file that the command has written beside its result.
func (c *Command) NoteWritten(what, path string) {
	if !c.Quiet {
		c.UnlessJSON().Inform("Wrote %s to %s", what, text.Printable(path))
	}
}
