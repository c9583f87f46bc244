package settings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/model/fault"
)

// Unmet returns the error of the first need that a network does not meet, or nil. subject is the name of the setting
// or metric that has the needs, such as "--size", for use in the error.
func Unmet(needs []*Need, subject string, n *Network) error {
	for _, need := range needs {
		if !need.Holds(n) {
			return need.Error(subject, n)
		}
	}
	return nil
}

// CountUnmet returns how many points of a sweep fail any of the needs, and the error of the first such point. A point
// is the network for one combination of the swept values.
func CountUnmet(needs []*Need, subject string, points []*Network) (count int, first error) {
	for _, n := range points {
		if err := Unmet(needs, subject, n); err != nil {
			count++
			first = cmp.Or(first, err)
		}
	}
	return count, first
}

// CheckCommand refuses the given settings that g.Command does not support. g.Command should be one of AllDrivers.
func (g *Given) CheckCommand() error {
	for _, f := range g.All {
		isUnsupported := f.isGiven() && !f.For.Has(g.Command)
		if isUnsupported && !f.isNeutral() {
			return f.Refusal(g.Command)
		}
	}
	return CheckFaultNames(g.Flag("fault").Texts()...)
}

// CheckFaultNames refuses a fault that begins with the name of a link setting, such as "loss 5%". The error suggests
// the flag of that setting.
func CheckFaultNames(faults ...string) error {
	for _, f := range faults {
		words := strings.Fields(f)

		// In a text such as "latency 7 by 3", the user means the fault "slow". The parser of faults suggests that kind.
		if len(words) == 0 || slices.Contains(words, "by") {
			continue
		}

		// Only a link setting that the command gossip fault can change is refused here.
		row, ok := storedRow(strings.ToLower(words[0]))
		if !ok || !row.For.Has(Fault) {
			continue
		}

		value := row.Example
		if len(words) == 2 {
			value = words[1]
		}
		hint := fmt.Sprintf("use the flag instead: --%s %s", row.Name, value)
		if row.Name == "loss" {
			hint += "\n" + fault.LossHint
		}
		return problem.Usagef("fault %q: %s is a setting of the links, not a kind of fault", f, row.Name).WithHint(hint)
	}
	return nil
}

// Check refuses a given setting whose needs are not met. The points are the networks of a sweep, or a single network.
// Check returns a note for each given setting that has no effect at any point.
func (g *Given) Check(points ...*Network) (notes []string, _ error) {
	for _, f := range g.All {
		if !f.isGiven() || !f.For.Has(g.Command) {
			continue
		}
		if f.isSwitch() && f.isNeutral() { // a switch that is off, such as --signed=false, needs nothing
			continue
		}

		for _, need := range f.Needs {
			unmet, err := CountUnmet([]*Need{need}, "--"+f.Name, points)
			failsEverywhere := unmet == len(points)
			if failsEverywhere || (unmet > 0 && !need.AtAnyPoint) {
				return nil, err
			}
		}

		unmet, err := CountUnmet(f.Wants, "--"+f.Name, points)
		if unmet == len(points) && !f.isNeutral() {
			notes = append(notes, err.Error())
		}
	}
	return notes, nil
}

// Skips reports whether the command skips a setting of a scenario file or a preset. The user gets a note about
// skipped settings. A command skips most settings that it does not support. This lets one file serve all commands,
// although some commands have no workload or no protocol.
//
// Two kinds of unsupported settings are not skipped, so that CheckCommand refuses them:
//
//   - the link settings that only the simulator has;
//   - in gossip run, all settings of the simulator, because skipping one would change the experiment.
func (g *Given) Skips(name string) bool {
	f := g.Flag(name)
	if f == nil {
		return true
	}
	if f.For.Has(g.Command) {
		return false
	}

	isSimulatorOnly := (f.For & AllDrivers) == Simulate
	changesLinks := f.Section == LinkSection && isSimulatorOnly
	changesExperiment := g.Command == Run && f.For.Has(Simulate)
	return !changesLinks && !changesExperiment
}
