package cli

import (
	"io"
	"path/filepath"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/files/outfile"
	"gossip/internal/files/textfile"
	"gossip/internal/study/render"
)

// fileNoun describes the value of a file flag in error messages.
const fileNoun = "a file name"

// save writes a file. It keeps the previous file under another name if that has other data; an image is not data. what
// names the content of the file, such as "the plot".
func (c *cli) save(what, path string, write func(io.Writer) error) error {
	if _, err := render.FormatFromPath(path); err == nil {
		return outfile.Save(path, outfile.Backup{}, write)
	}
	return outfile.Save(path, outfile.Backup{What: what, Warn: c.warnOnce}, write)
}

// saveAndName is like save, and then tells the user that the file was written.
func (c *cli) saveAndName(what, path string, write func(io.Writer) error) error {
	if err := c.save(what, path, write); err != nil {
		return err
	}
	c.noteWritten(what, path)
	return nil
}

// saveTrace is saveAndName for a trace. It compresses the trace if path ends with .gz.
func (c *cli) saveTrace(path string, write func(io.Writer) error) error {
	return c.saveAndName("the trace", path, func(out io.Writer) error {
		if strings.EqualFold(filepath.Ext(path), textfile.GzipSuffix) {
			return outfile.WriteGzip(out, write)
		}
		return write(out)
	})
}

// noteWritten names a file that the command has written beside its result.
func (c *cli) noteWritten(what, path string) {
	if !c.quiet {
		c.informUnlessJSON("Wrote %s to %s", what, text.Printable(path))
	}
}
