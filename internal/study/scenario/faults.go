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

// faultAxis is a number or a word in a fault that is given as a list or a range.
type faultAxis struct {
	Axis
	faultIndex int // the index of the fault in Scenario.FaultTexts
	quantity   fault.Quantity
	label      string // the label of the axis in figures
}

// readFaultAxes finds the lists and ranges in the faults, and returns their axes in the order of the text. Package
// fault calls each such list or range a Sweep.
func (s *Scenario) readFaultAxes() (axes []Axis, err error) {
	s.FaultAxes = nil
	seen := make(map[string]int) // the number of faults of each kind so far
	for i, arg := range s.FaultTexts() {
		template := fault.NewTemplate(arg, s.names())
		seen[template.Kind]++
		for _, sweep := range template.Sweeps {
			if _, err := fault.LookupKind(template.Kind); err != nil {
				_, err = fault.Parse(arg, fault.Clock{}) // Parse also refuses the unknown kind, with a better hint
				return nil, problem.AsUsage(err)
			}

			axis := faultAxis{faultIndex: i, quantity: sweep.Quantity}
			axis.Name, axis.label = s.nameFaultAxis(template.Kind, seen[template.Kind], sweep)
			if slices.ContainsFunc(axes, func(a Axis) bool { return a.Name == axis.Name }) {
				return nil, problem.Usagef("fault %q: the %s is given twice", arg, axis.label).
					WithHint("write its values as one list, like 1s,2s or 10%,20%")
			}

			if axis.Values, err = s.parseFaultAxis(sweep); err != nil {
				return nil, problem.Usagef("fault %q: %v", arg, err).
					WithHint("write a list like 10%,20% or random,hubs, or a range with a step like 1s..5s:1s; " +
						"see gossip help faults")
			}
			s.FaultAxes = append(s.FaultAxes, axis)
			axes = append(axes, axis.Axis)
		}
	}
	return axes, nil
}

// nameFaultAxis names the axis of a list or a range. It returns the name for results, such as crash_fraction, and the
// label for figures. nth counts the faults of the same kind from 1, and appears in the name from 2 on, as in
// crash2_start. Likewise, the name numbers the sets of nodes in a fault from the second set on, as in cut_fraction2.
func (s *Scenario) nameFaultAxis(kind string, nth int, sweep fault.Sweep) (name, label string) {
	name, label = kind, kind
	if nth > 1 {
		name = kind + strconv.Itoa(nth)
		label = fmt.Sprintf("%s %d", kind, nth)
	}

	name += "_" + string(sweep.Quantity)
	switch sweep.Quantity {
	case fault.FractionOfNodes, fault.CountOfNodes:
		label = "nodes affected by " + label
	case fault.ChoiceOfNodes: // a legend adds the value, as in "crash hubs"
	default:
		label += " " + string(sweep.Quantity)
	}

	if set := sweep.Target + 1; set > 1 {
		name += strconv.Itoa(set)
		label += fmt.Sprintf(", set %d", set)
	}
	if sweep.Quantity.IsTime() && s.IsSynchronous() {
		label += " in rounds"
	}
	return name, label
}

// rangeStart matches the start of a range if that number has no unit, such as the 10 in 10..50%.
var rangeStart = regexp.MustCompile(`(^|,)\s*([0-9]+(?:\.[0-9]+)?)\.\.`)

// parseFaultAxis reads the values of a list or a range in a fault.
func (s *Scenario) parseFaultAxis(sweep fault.Sweep) ([]settings.Value, error) {
	if sweep.Quantity == fault.FractionOfNodes || sweep.Quantity == fault.Loss {
		return parsePercentages(sweep.Text)
	}

	domain := s.faultDomain(sweep.Quantity)
	return domain.Parse(s.clarify("in --fault, ", sweep.Text, domain))
}

// faultDomain returns the domain of a quantity that is not a percentage.
func (s *Scenario) faultDomain(q fault.Quantity) settings.Domain {
	switch {
	case q == fault.ChoiceOfNodes:
		return settings.Words("random or hubs", fault.Random, fault.Hubs)
	case q == fault.Factor, q == fault.Value:
		return settings.DomainOf(settings.Decimal)
	case q == fault.Delay:
		return settings.DomainOf(settings.DurationValue)
	case !q.IsTime(): // a count of nodes, or a node ID
		return settings.Between(settings.Whole, "0", strconv.Itoa(topology.MaxNodes))
	case s.IsSynchronous(): // a time, in rounds
		return settings.DomainOf(settings.Whole).Called("a whole number of rounds")
	}
	return settings.DomainOf(settings.DurationValue)
}

// parsePercentages reads fractions of nodes or packets. The percent sign of the last value applies to the numbers
// before it. Faults take no plain fractions, so a list is refused if --loss might read such a number in it. In any
// case, 0 and the start of a range may omit their sign.
func parsePercentages(list string) ([]settings.Value, error) {
	percentages := settings.Between(settings.Share, "0", "1").Called("a percentage from 0% to 100%")
	list = rangeStart.ReplaceAllString(list, "$1$2%..") // 10..50% becomes 10%..50%
	list, _ = percentages.Clarify(list)
	asInFlags, _ := percentages.Parse(list)

	list, bare := settings.WithFinalUnit(list)
	values, err := percentages.Parse(list)
	for _, number := range bare {
		x, _ := strconv.ParseFloat(number, 64) // WithFinalUnit returns only numbers
		if 0 < x && x < 1 && !slices.Equal(values, asInFlags) {
			return nil, fmt.Errorf("%s is ambiguous, because it may be a fraction or a percentage; "+
				"give each number a percent sign, as in %s", number, list)
		}
	}

	isSeparator := func(r rune) bool { return strings.ContainsRune(",: ", r) }
	numbers := strings.FieldsFunc(strings.ReplaceAll(list, "..", ","), isSeparator)
	for _, number := range numbers {
		if number != "0" && !strings.HasSuffix(number, "%") {
			return nil, fmt.Errorf("%q needs a percent sign, as in %s%%", number, number)
		}
	}
	return values, err
}

// FaultAxisNamed returns the axis of that name, if it belongs to a fault.
func (s *Scenario) FaultAxisNamed(name string) (faultAxis, bool) {
	i := slices.IndexFunc(s.FaultAxes, func(a faultAxis) bool { return a.Name == name })
	if i < 0 {
		return faultAxis{}, false
	}
	return s.FaultAxes[i], true
}

// faultValues returns the values that the lists and ranges of one fault have at a point, in the syntax of faults.
func (s *Scenario) faultValues(faultIndex int, values Combination) (texts []string) {
	for _, axis := range s.FaultAxes {
		if axis.faultIndex != faultIndex {
			continue
		}
		if v := values[axis.Name]; v.Kind == settings.Share {
			texts = append(texts, v.Percentage())
		} else {
			texts = append(texts, v.Text)
		}
	}
	return texts
}

// setFaults parses the faults with the values of a point, and checks them.
func (s *Scenario) setFaults(setup *Setup, values Combination) error {
	for i, text := range s.FaultTexts() {
		template := fault.NewTemplate(text, s.names())
		f, err := template.ParsePoint(s.faultValues(i, values), s.clock(setup))
		if err != nil {
			return problem.AsUsage(err)
		}
		if f.MayHaveEffect(fault.DelaysPackets) && s.IsSynchronous() {
			return problem.Usagef("the fault %q cannot be used with --synchronous", f).
				WithHint("synchronous rounds do not model delays; omit the fault or --synchronous")
		}
		if f.IsJoin() && s.Command == settings.Run {
			return problem.Usagef("fault %q: gossip run starts all its processes at once, so none can join", text).
				WithHint("use gossip simulate, or gossip start-network and then gossip add-node")
		}
		setup.Faults = append(setup.Faults, f.TypedAs(text))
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

// Faults lists the faults of the sweep in the syntax of --fault. A swept fault keeps its lists and ranges.
func (w *Sweep) Faults() []string {
	texts := []string{}
	typed := w.TypedFaults()
	for i, f := range w.Points[0].Setup.Faults {
		isSwept := slices.ContainsFunc(w.Scenario.FaultAxes, func(a faultAxis) bool { return a.faultIndex == i })
		if isSwept {
			texts = append(texts, typed[i])
		} else {
			texts = append(texts, f.String())
		}
	}
	return texts
}

// TypedFaults lists the faults in the user's words and units.
func (w *Sweep) TypedFaults() (texts []string) {
	for _, f := range w.Points[0].Setup.Faults {
		texts = append(texts, text.Printable(f.Typed()))
	}
	return texts
}

// Faults lists the faults of the point in the syntax of --fault. It omits a fault that is empty at this point.
func (p *Point) Faults() []string {
	texts := []string{}
	for _, f := range p.Setup.Faults {
		if !f.IsEmpty() {
			texts = append(texts, f.String())
		}
	}
	return texts
}
