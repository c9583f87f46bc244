package scenario

import (
	"strings"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/text"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
)

// This file writes settings as the figures and tables of a paper have them.

// Label names a setting.
func (s *Scenario) Label(name string) string {
	if axis, ok := s.FaultAxisNamed(name); ok {
		return axis.words
	}
	if f := s.flagOf(name); f != nil && f.Label != "" {
		return f.Label
	}
	return text.Words(s.AsTyped(name))
}

// Heading is Label for the top of a column. A parameter keeps its case, because it can be a symbol, such as k.
func (s *Scenario) Heading(name string) string {
	if s.Params.Has(name) {
		return s.Label(name)
	}
	return text.Capitalized(s.Label(name))
}

// flagOf returns the flag of the setting with some name in results, or nil.
func (s *Scenario) flagOf(name string) *settings.Flag {
	return s.Flag(strings.ReplaceAll(name, "_", "-"))
}

// SettingText writes a value, with the name of its setting unless the value shows it.
func (s *Scenario) SettingText(name string, v settings.Value) string {
	switch value := s.ValueText(name, v); {
	case name == "num_nodes":
		return text.Count(v.Int(), "node")
	case name == "topology", name == "protocol", name == "membership", name == "size":
		return value
	case s.Params.Has(name):
		return s.Label(name) + " = " + value
	default:
		return s.Label(name) + " " + value
	}
}

var (
	quantity = lazyre.New(`\b(\d+)(ns|us|µs|ms|s|h|[kKMG]i?B|B|[kKMG]bit|[kKMG]bps)\b`)
	minutes  = lazyre.New(`\b(\d+)m\b`)
	rateUnit = lazyre.New(`(B|bit)(/s)?\b`)
)

// ValueText writes a value with a space before each unit, such as 128 KB or 50 Mbit/s.
func (s *Scenario) ValueText(name string, v settings.Value) string {
	words, f := v.Shown(), s.flagOf(name)
	switch {
	case name == "num_nodes":
		return text.Thousands(v.Int())
	case v.Kind == settings.Share && v.Typed == "": // the axes are in percent, too
		return new(flags.Fraction(v.Number)).String()
	case v.Kind == settings.Size && !strings.HasSuffix(words, "B"):
		words = text.DecimalSize(int64(v.Number))
	case v.Kind == settings.Rate, name == "upload":
		words = strings.NewReplacer("=", " at ", ",", ", ").Replace(rateUnit().ReplaceAllString(words, "$1/s"))
	case !v.Numeric() && (f == nil || f.Section != settings.LinkSection || !f.IsList()):
		return words // it may be a name or a path
	}
	words = minutes().ReplaceAllString(quantity().ReplaceAllString(words, "$1 $2"), "$1 min")
	return strings.NewReplacer("..", "–", " us", " µs").Replace(words)
}
