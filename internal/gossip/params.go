package gossip

import (
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strconv"
	"strings"
	"time"
)

// ParamType is the type of a parameter's values.
type ParamType string

// The types of parameters, as they are shown.
const (
	Integer  ParamType = "integer"
	Duration ParamType = "duration" // like 50ms
	Boolean  ParamType = "boolean"
	Choice   ParamType = "choice" // one of Param.Choices
)

// Param declares one parameter of a protocol. Validation, help and completion come from it.
type Param struct {
	Name     string
	Type     ParamType
	Unit     string // what an Integer counts
	Min      int64  // inclusive; ns for a Duration
	Max      int64
	Choices  []string
	Default  string
	Optional bool // 0 is allowed even below Min, and means off
	Doc      string
	Source   string // where the default comes from
}

// Bounds says in words which values the parameter can have.
func (p Param) Bounds() string {
	off := ""
	if p.Optional {
		off = "0 or "
	}
	switch p.Type {
	case Boolean:
		return "true or false"
	case Choice:
		return strings.Join(p.Choices, ", ")
	case Duration:
		shortest, longest := time.Duration(p.Min), time.Duration(p.Max)
		return fmt.Sprintf("%s%s to %s", off, FormatDuration(shortest), FormatDuration(longest))
	}
	return fmt.Sprintf("%s%d to %d", off, p.Min, p.Max)
}

// FormatDuration writes a duration without the zero units at its end: 1m, not 1m0s.
func FormatDuration(d time.Duration) string {
	s := d.String()
	if strings.HasSuffix(s, "m0s") {
		s = strings.TrimSuffix(s, "0s")
	}
	if strings.HasSuffix(s, "h0m") {
		s = strings.TrimSuffix(s, "0m")
	}
	return s
}

// parse returns a value as a number: ns for a Duration, 0 or 1 for a Boolean, the position in Choices
// for a Choice.
func (p Param) parse(text string) (int64, bool) {
	switch p.Type {
	case Boolean:
		v, err := strconv.ParseBool(text)
		if v {
			return 1, err == nil
		}
		return 0, err == nil
	case Choice:
		i := slices.Index(p.Choices, text)
		return int64(i), i >= 0
	case Duration:
		d, err := time.ParseDuration(text)
		return int64(d), err == nil && p.inRange(int64(d))
	}
	if p.Unit == "percent" {
		text = strings.TrimSuffix(text, "%")
	}
	digits, ok := IntegerDigits(text)
	v, err := strconv.ParseInt(digits, 10, 64)
	return v, ok && err == nil && p.inRange(v)
}

// Format is the inverse of parse. It writes equal values in the same way.
func (p Param) Format(v int64) string {
	switch p.Type {
	case Boolean:
		return strconv.FormatBool(v != 0)
	case Choice:
		return p.Choices[v]
	case Duration:
		if v == 0 {
			return "0"
		}
		return FormatDuration(time.Duration(v))
	}
	return strconv.FormatInt(v, 10)
}

func (p Param) inRange(v int64) bool {
	return v >= p.Min && v <= p.Max || p.Optional && v == 0
}

// ParamError says that a protocol or a parameter does not exist, or that a value is not allowed.
type ParamError struct {
	text, hint string
}

func (e *ParamError) Error() string { return e.text }

// Hint says what would work.
func (e *ParamError) Hint() string { return e.hint }

// values are the parsed parameters of one protocol, by name.
type values map[string]int64

func (v values) duration(name string) time.Duration { return time.Duration(v[name]) }
func (v values) count(name string) int              { return int(v[name]) }
func (v values) flag(name string) bool              { return v[name] != 0 }

// parseParams reads the parameters of a protocol or a membership, which kind says, or takes their defaults.
func parseParams(kind, name string, declared []Param, given map[string]string) (values, error) {
	v := make(values, len(declared))
	for _, p := range declared {
		text, isGiven := given[p.Name]
		if !isGiven {
			text = p.Default
		}
		value, ok := p.parse(text)
		if !ok {
			return nil, &ParamError{
				text: fmt.Sprintf(
					"%s=%s: %s of %s %s must be %s", p.Name, text, p.Name, kind, name, p.Bounds()),
				hint: fmt.Sprintf("the default is %s=%s; see gossip describe-%s %s", p.Name, p.Default, kind,
					name),
			}
		}
		v[p.Name] = value
	}
	return v, nil
}

func (p *Protocol) checkNames(params map[string]string) error {
	subject := p.info.Name
	if p.HasMembership() {
		subject += " over " + p.membership.Name
	}
	var have []string
	for _, declared := range p.info.Params {
		have = append(have, declared.Name)
	}
	for _, name := range slices.Sorted(maps.Keys(params)) {
		if slices.Contains(have, name) {
			continue
		}
		hint := "its parameters are " + strings.Join(have, ", ")
		if others := protocolsWith(name); others != nil {
			hint += fmt.Sprintf("\nprotocols that have %s: %s", name, strings.Join(others, ", "))
		}
		return &ParamError{fmt.Sprintf("protocol %s has no parameter %q", subject, name), hint}
	}
	return nil
}

// protocolsWith lists the protocols that have a parameter.
func protocolsWith(param string) (names []string) {
	for _, info := range Protocols() {
		if slices.ContainsFunc(info.Params, func(p Param) bool { return p.Name == param }) {
			names = append(names, info.Name)
		}
	}
	return names
}

// IntegerDigits reads a whole number as people type it, such as 1000, 1e6 or 1.5e3. It returns the number in
// plain digits, so that strconv can check whether it fits. It returns false if the text is no whole number.
func IntegerDigits(text string) (string, bool) {
	const (
		maxLength = 40  // characters
		maxBits   = 999 // far beyond any integer, but quick to write out
	)
	if len(text) > maxLength || strings.Trim(text, "0123456789.eE+-") != "" {
		return "", false
	}
	number, ok := new(big.Rat).SetString(text)
	if !ok || !number.IsInt() || number.Num().BitLen() > maxBits {
		return "", false
	}
	return number.Num().String(), true
}
