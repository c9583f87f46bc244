package scenario

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/fault"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// faultAxis is a number in a fault that is given as a list or a range.
type faultAxis struct {
	Axis
	fault    int // its index in Scenario.FaultTexts
	quantity fault.Quantity
	words    string // for figures
}

// readFaultAxes finds the lists and ranges in the faults, and returns their axes in the order of the text.
func (s *Scenario) readFaultAxes() (axes []Axis, err error) {
	s.FaultAxes = nil
	seen := make(map[string]int) // faults by kind
	for i, arg := range s.FaultTexts() {
		template := fault.NewTemplate(arg)
		seen[template.Kind]++
		for _, sweep := range template.Sweeps {
			if _, err := fault.LookupKind(template.Kind); err != nil {
				_, err = fault.Parse(arg, fault.Clock{}) // its error has the better hint
				return nil, problem.AsUsage(err)
			}
			axis := faultAxis{fault: i, quantity: sweep.Quantity}
			axis.Name, axis.words = s.nameSweep(template.Kind, seen[template.Kind], sweep)
			if slices.ContainsFunc(axes, func(a Axis) bool { return a.Name == axis.Name }) {
				return nil, problem.Usagef("fault %q: the %s is given twice", arg, axis.words).
					WithHint("write its values as one list, like 1s,2s or 10%,20%")
			}
			if axis.Values, err = s.parseSweep(sweep); err != nil {
				return nil, problem.Usagef("fault %q: %v", arg, err).
					WithHint("write a list like 10%,20% or a range with a step like 1s..5s:1s; " +
						"see gossip help faults")
			}
			s.FaultAxes, axes = append(s.FaultAxes, axis), append(axes, axis.Axis)
		}
	}
	return axes, nil
}

// nameSweep returns the name of a sweep in results, such as crash_fraction, and its words in figures. nth
// counts the faults of this kind from 1. Later faults and targets are numbered: crash2_start, cut_fraction2.
func (s *Scenario) nameSweep(kind string, nth int, sweep fault.Sweep) (name, words string) {
	name, words = kind, kind
	if nth > 1 {
		name, words = kind+strconv.Itoa(nth), fmt.Sprintf("%s %d", kind, nth)
	}
	name += "_" + string(sweep.Quantity)
	switch sweep.Quantity {
	case fault.FractionOfNodes, fault.CountOfNodes:
		words = "nodes affected by " + words
	default:
		words += " " + string(sweep.Quantity)
	}
	if sweep.Target > 0 {
		name += strconv.Itoa(sweep.Target + 1)
		words += fmt.Sprintf(", set %d", sweep.Target+1)
	}
	if sweep.Quantity.IsTime() && s.IsSynchronous() {
		words += " in rounds"
	}
	return name, words
}

// rangeStart matches the start of a range that has no unit.
var rangeStart = regexp.MustCompile(`(^|,)\s*([0-9]+(?:\.[0-9]+)?)\.\.`)

// parseSweep reads the values of a list or a range in a fault.
func (s *Scenario) parseSweep(sweep fault.Sweep) ([]settings.Value, error) {
	switch q := sweep.Quantity; {
	case q == fault.FractionOfNodes, q == fault.Loss:
		return parsePercentages(sweep.Text)
	case q == fault.Factor, q == fault.Value:
		return settings.DomainOf(settings.Decimal).Parse(sweep.Text)
	case q == fault.Delay:
		return settings.DomainOf(settings.DurationValue).Parse(sweep.Text)
	case !q.IsTime():
		return settings.Between(settings.Whole, "0", strconv.Itoa(topology.MaxNodes)).Parse(sweep.Text)
	case s.IsSynchronous():
		return settings.DomainOf(settings.Whole).Called("a whole number of rounds").Parse(sweep.Text)
	}
	return settings.DomainOf(settings.DurationValue).Parse(sweep.Text)
}

// parsePercentages reads fractions of nodes or packets. A number without a percent sign is a node ID elsewhere in a
// fault, and a fraction of 1 in flags, so only 0 and the start of a range may omit the sign.
func parsePercentages(list string) ([]settings.Value, error) {
	list = rangeStart.ReplaceAllString(list, "$1$2%..")
	isSeparator := func(r rune) bool { return strings.ContainsRune(",: ", r) }
	for _, number := range strings.FieldsFunc(strings.ReplaceAll(list, "..", ","), isSeparator) {
		if number != "0" && !strings.HasSuffix(number, "%") {
			return nil, fmt.Errorf("%q needs a percent sign", number)
		}
	}
	return settings.Between(settings.Share, "0", "1").Called("a percentage from 0% to 100%").Parse(list)
}

// FaultAxisNamed returns the axis of that name, if it belongs to a fault.
func (s *Scenario) FaultAxisNamed(name string) (faultAxis, bool) {
	i := slices.IndexFunc(s.FaultAxes, func(a faultAxis) bool { return a.Name == name })
	if i < 0 {
		return faultAxis{}, false
	}
	return s.FaultAxes[i], true
}

// faultValues returns the values that a point has for the sweeps of one fault, as the fault takes them.
func (s *Scenario) faultValues(index int, p Combination) (values []string) {
	for _, axis := range s.FaultAxes {
		switch v := p[axis.Name]; {
		case axis.fault != index:
		case v.Kind == settings.Share:
			values = append(values, v.Percentage())
		default:
			values = append(values, v.Text)
		}
	}
	return values
}

func (s *Scenario) setFaults(setup *Setup, p Combination) error {
	for i, text := range s.FaultTexts() {
		f, err := fault.NewTemplate(text).WithNames(s.names()).ParsePoint(s.faultValues(i, p), s.clock(setup))
		if err != nil {
			return problem.AsUsage(err)
		}
		if kind, err := fault.LookupKind(f.Kind); err == nil && kind.Timed && s.IsSynchronous() {
			return problem.Usagef("the fault %q cannot be used with --synchronous", f).
				WithHint("synchronous rounds do not model delays; omit the fault or --synchronous")
		}
		setup.Faults = append(setup.Faults, f)
	}
	return checkFaults(setup.Faults, setup.Topology.N)
}

// checkFaults refuses faults that leave nothing to measure among n nodes.
func checkFaults(plan fault.Plan, n int) error {
	if err := plan.Validate(n); err != nil {
		return problem.AsUsage(err)
	}
	if !plan.LeavesHonest(n) {
		return problem.Usagef("the faults make every node Byzantine, but metrics count only honest nodes").
			WithHint("name fewer nodes, or write 100%, which spares the origin")
	}
	return nil
}

// Faults lists the faults of all points, as --fault takes them: with their lists and ranges.
func (w *Sweep) Faults() []string {
	texts, typed := []string{}, w.TypedFaults()
	for i, f := range w.Points[0].Setup.Faults {
		if slices.ContainsFunc(w.Scenario.FaultAxes, func(a faultAxis) bool { return a.fault == i }) {
			texts = append(texts, typed[i])
		} else {
			texts = append(texts, f.String())
		}
	}
	return texts
}

// TypedFaults lists the faults in the user's words and units.
func (w *Sweep) TypedFaults() (texts []string) {
	for _, typed := range w.Scenario.FaultTexts() {
		texts = append(texts, text.Printable(strings.Join(strings.Fields(typed), " ")))
	}
	return texts
}

// Faults lists the faults of the point, as --fault takes them.
func (p *Point) Faults() []string {
	texts := []string{}
	for _, f := range p.Setup.Faults {
		if !f.IsEmpty() {
			texts = append(texts, f.String())
		}
	}
	return texts
}
