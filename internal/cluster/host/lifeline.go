package host

import (
	"os"

	"gossip/internal/problem"
)

// A Lifeline is a pipe from which each new node reads one byte. The nodes notice if their starter dies,
// because only it holds the other end.
type Lifeline struct{ read, write *os.File }

// NewLifeline returns an open Lifeline.
func NewLifeline() (*Lifeline, error) {
	read, write, err := os.Pipe()
	if err != nil {
		return nil, problem.Wrap(err, "prepare to spawn nodes")
	}
	return &Lifeline{read, write}, nil
}

// Close ends the nodes that still wait for their byte. It does nothing if l is nil.
func (l *Lifeline) Close() {
	if l != nil {
		l.read.Close()
		l.write.Close()
	}
}
