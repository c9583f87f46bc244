package plotfile

import (
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/model/flags"
)

// DefaultName is the value of --plot when no file name follows the flag. The help shows this placeholder, and
// GraphFlag.graphFile replaces it by a file name.
const DefaultName = "<network>.svg"

// GraphFlag is the value of --plot[=FILE]. It is empty if no plot is wanted.
type GraphFlag string

func (f *GraphFlag) Set(s string) error { return flags.Text((*string)(f), "", syntax.FileNoun).Set(s) }
func (f *GraphFlag) String() string     { return string(*f) }
func (f *GraphFlag) Type() string       { return "FILE" }

// File returns the file that the flag names, or the zero File if no plot is wanted.
func (f GraphFlag) File(network string) (Graph, error) {
	switch f {
	case "":
		return Graph{}, nil
	case DefaultName:
		return newGraph(network + ".svg")
	}
	return newGraph(string(f))
}
