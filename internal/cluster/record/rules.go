package record

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Rules say what a node gets when it is added to the network. The slices are replaced, never changed, so copies of a
// record can share them.
type Rules struct {
	Topics []string `json:"topics,omitempty"`
	Tags   []string `json:"tags,omitempty"`   // each is NAME=VALUE
	Inputs *Range   `json:"inputs,omitempty"` // the input of an aggregation is drawn from this range; nil means the ID
}

// Range is the numbers from Low to High.
type Range struct {
	Low  float64 `json:"low"`
	High float64 `json:"high"`
}

const inputFlag = "--value="

// InputArg returns the argument that starts a node with an input to its aggregation.
func InputArg(input float64) string { return fmt.Sprintf("%s%g", inputFlag, input) }

func isInputArg(arg string) bool { return strings.HasPrefix(arg, inputFlag) }

// HasInput reports whether a node starts with another input than its ID.
func (r *Network) HasInput(id int) bool { return slices.ContainsFunc(r.OwnArgs[id], isInputArg) }

// SetInput sets the input with which a node starts. It does not affect clones of the record.
func (r *Network) SetInput(id int, input float64) {
	otherArgs := slices.DeleteFunc(slices.Clone(r.OwnArgs[id]), isInputArg)
	r.OwnArgs = maps.Collect(maps.All(r.OwnArgs)) // unlike maps.Clone, never returns nil
	r.OwnArgs[id] = append(otherArgs, InputArg(input))
}
