package textfile

import (
	"bytes"
	"io"
)

// NewReader returns the text of r as UTF-8 without a byte order mark, and with LF for each CR LF and each
// single CR. It recognizes UTF-16 and UTF-32 by a byte order mark, or by the zero bytes of the first line.
// Other bytes pass unchanged, even if they are not UTF-8.
//
// It reads nothing before the first call of Read, and does not wait for more input after a complete line, so
// r may be a terminal or a pipe.
func NewReader(r io.Reader) io.Reader { return &reader{decoded: decoder{source: r}} }

type reader struct {
	decoded decoder
	afterCR bool // the last byte was a CR, so an LF that follows belongs to it
}

func (r *reader) Read(p []byte) (int, error) {
	for {
		n, err := r.decoded.Read(p)
		kept := r.replaceCR(p[:n])
		onlyDroppedLF := n > 0 && kept == 0 // read again instead of returning no bytes
		if !onlyDroppedLF || err != nil {
			return kept, err
		}
	}
}

// replaceCR rewrites the line ends of p in place, and returns its new length.
func (r *reader) replaceCR(p []byte) int {
	if !r.afterCR && bytes.IndexByte(p, '\r') < 0 {
		return len(p)
	}

	kept := 0
	for _, c := range p {
		endsCRLF := c == '\n' && r.afterCR
		r.afterCR = c == '\r'
		if endsCRLF {
			continue
		}

		if c == '\r' {
			c = '\n'
		}
		p[kept] = c
		kept++
	}
	return kept
}
