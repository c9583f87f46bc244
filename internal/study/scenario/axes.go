package scenario

import (
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/settings"
)

// Axis is a setting and its values, at least one.
type Axis struct {
	Name   string
	Values []settings.Value
}

// NewAxis reads the values of a setting.
func NewAxis(name, text string, d settings.Domain) (Axis, error) {
	values, err := d.Parse(text)
	return Axis{name, values}, err
}

// Swept reports whether the axis has several values.
func (a Axis) Swept() bool { return len(a.Values) > 1 }

func (a Axis) texts() (texts []string) {
	for _, v := range a.Values {
		texts = append(texts, v.Text)
	}
	return texts
}

// Listed lists the values. It shortens a long list in the middle.
func (a Axis) Listed() string {
	const shown = 8
	words := make([]string, len(a.Values))
	for i, v := range a.Values {
		words[i] = text.Printable(v.Shown())
	}
	if len(words) > shown {
		words = append(append(words[:shown-2:shown-2], "..."), words[len(words)-1])
	}
	return strings.Join(words, ", ")
}

// Combination is one combination of values, by the names of the axes.
type Combination map[string]settings.Value

// Combinations returns all combinations of the values of the axes. The first axis changes slowest.
func Combinations(axes []Axis) ([]Combination, error) {
	count := 1
	for _, axis := range axes {
		if count *= len(axis.Values); count > settings.MaxPoints {
			return nil, problem.Usagef("the sweep has more than %d combinations of values", settings.MaxPoints).
				WithHint("sweep over fewer values, or over fewer flags at once")
		}
	}
	points := make([]Combination, count)
	for i := range points {
		points[i] = make(Combination)
		rest := i
		for _, axis := range slices.Backward(axes) {
			points[i][axis.Name] = axis.Values[rest%len(axis.Values)]
			rest /= len(axis.Values)
		}
	}
	return points, nil
}

// axes returns all settings that are set: first those of the command line, in its order, then the defaults.
func (s *Scenario) axes() ([]Axis, error) {
	axes, err := s.topologyAxes()
	if err != nil {
		return nil, err
	}
	s.completeProtocol()
	protocols, err := s.protocolAxis()
	if err != nil {
		return nil, err
	}
	params, err := s.paramAxes()
	if err != nil {
		return nil, err
	}
	faults, err := s.readFaultAxes()
	if err != nil {
		return nil, err
	}
	add := func(f *pflag.Flag) {
		switch list, ok := f.Value.(*settings.Flag); {
		case f.Name == "protocol":
			axes = append(axes, protocols)
		case f.Name == "param":
			axes = append(axes, params...)
		case f.Name == "fault":
			axes = append(axes, faults...)
		case ok && list.IsList() && list.Values != nil &&
			!(s.IsSynchronous() && slices.Contains(list.Needs, settings.ContinuousTime)):
			axes = append(axes, axisOf(list))
		}
	}
	s.FlagSet.Visit(add) // in the order of the command line
	s.FlagSet.VisitAll(func(f *pflag.Flag) {
		if !f.Changed {
			add(f)
		}
	})
	return axes, nil
}

// IsNumeric reports whether all values are numbers.
func (a Axis) IsNumeric() bool {
	return !slices.ContainsFunc(a.Values, func(v settings.Value) bool { return !v.Numeric() })
}

// axisOf returns the values of a flag under the name that it has in results.
func axisOf(f *settings.Flag) Axis {
	if isTopologyFlag(f.Name) {
		return Axis{Name: topologyParamName(f.Key()), Values: f.Values}
	}
	return Axis{Name: f.Key(), Values: f.Values}
}
