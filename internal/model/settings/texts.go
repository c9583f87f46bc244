package settings

import (
	"strconv"
	"strings"

	"gossip/internal/core/param"
	"gossip/internal/model/flags"
	"gossip/internal/model/link"
)

// This file writes settings as text and reads them again, for state files, command lines and results.

// Texts returns the node and link settings that are not neutral, by name and in the syntax of a scenario file.
func (n *Network) Texts() map[string]string { return param.ByName(n.texts()) }

func (n *Network) texts() (texts []param.Setting) {
	for _, row := range table() {
		if row.Get == nil {
			continue
		}
		if value := row.Get(n); value != "" {
			texts = append(texts, param.Setting{Name: row.Name, Value: value})
		}
	}
	return texts
}

// storedRow returns the row with the given name. It reports true if the row has a Get function, which means that state
// files store the setting.
func storedRow(name string) (*Row, bool) {
	for _, row := range table() {
		if row.Name == name {
			return row, row.Get != nil
		}
	}
	return nil, false
}

// read parses a text that Get has written, and puts the value into the network. It ignores an invalid text.
func (r *Row) read(n *Network, value string) {
	if values, err := r.Domain.Parse(value); err == nil {
		r.Set(n, values[0])
	}
}

// LinkTexts lists the settings of real links that are not neutral, except the latency table.
func LinkTexts(links link.Settings) []param.Setting { return (&Network{Links: links}).texts() }

// ParseLinks is the inverse of LinkTexts. It leaves Uploads nil, because assigning the rates to the nodes needs a seed.
func ParseLinks(texts ...param.Setting) link.Settings {
	var n Network
	for _, s := range texts {
		if row, ok := storedRow(s.Name); ok {
			row.read(&n, s.Value)
		}
	}
	return n.Links
}

// Args returns the arguments that give a node process these settings.
func (n Node) Args() (args []string) {
	for _, s := range (&Network{Node: n}).texts() {
		args = append(args, "--"+s.Name)
		row, _ := storedRow(s.Name)
		if row.Domain.kind != BoolValue {
			args = append(args, s.Value)
		}
	}
	return args
}

// ParseNode is the inverse of Args. It skips other arguments.
func ParseNode(args []string) Node {
	var n Network
	for i, arg := range args {
		name, isFlag := strings.CutPrefix(arg, "--")
		row, isStored := storedRow(name)
		if !isFlag || !isStored {
			continue
		}

		if row.Domain.kind == BoolValue {
			row.read(&n, "true")
		} else if i+1 < len(args) {
			row.read(&n, args[i+1])
		}
	}
	return n.Node
}

// unlessZero returns the text of a value, or "" for the zero value.
func unlessZero[T comparable](value T, format func(T) string) string {
	var zero T
	if value == zero {
		return ""
	}
	return format(value)
}

func switchText(isOn bool) string { return unlessZero(isOn, strconv.FormatBool) }

func percentText(fraction float64) string {
	f := flags.Fraction(fraction)
	return f.String()
}
