package settings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/model/fault"
)

// Unmet returns the error of the first need that a network does not meet, or nil.
func Unmet(needs []*Need, what string, n *Network) error {
	for _, need := range needs {
		if !need.Holds(n) {
			return need.Error(what, n)
		}
	}
	return nil
}

// CountUnmet returns how many points do not meet some needs, and the error of the first.
func CountUnmet(needs []*Need, what string, points []*Network) (count int, first error) {
	for _, n := range points {
		if err := Unmet(needs, what, n); err != nil {
			count, first = count+1, cmp.Or(first, err)
		}
	}
	return count, first
}

// CheckCommand refuses the given settings that a command of AllDrivers cannot carry out.
func (g *Given) CheckCommand() error {
	for _, f := range g.All {
		if f.isGiven() && !f.For.Has(g.Command) && !f.isNeutral() {
			return problem.Usagef("gossip %v does not support --%s", g.Command, f.Name).
				WithHint(fmt.Sprintf("remove the setting, or use gossip %v", f.For&AllDrivers))
		}
	}
	return CheckFaultNames(g.Flag("fault").Texts()...)
}

// CheckFaultNames points from a fault such as "loss 5%" to the flag.
func CheckFaultNames(faults ...string) error {
	for _, f := range faults {
		words := strings.Fields(f)
		if len(words) == 0 || slices.Contains(words, "by") { // with a factor, slow was meant
			continue
		}
		if row, ok := storedRow(strings.ToLower(words[0])); ok && row.For.Has(Fault) {
			value := row.Example
			if len(words) == 2 {
				value = words[1]
			}
			hint := fmt.Sprintf("use the flag instead: --%s %s", row.Name, value)
			if row.Name == "loss" {
				hint += "\n" + fault.LossHint
			}
			return problem.Usagef("fault %q: %s is a setting of the links, not a kind of fault", f, row.Name).
				WithHint(hint)
		}
	}
	return nil
}

// Check refuses a given setting whose needs the points do not meet. It returns a note for each one that has an
// effect at no point.
func (g *Given) Check(points ...*Network) (notes []string, _ error) {
	for _, f := range g.All {
		if !f.isGiven() || !f.For.Has(g.Command) || f.isSwitch() && f.isNeutral() {
			continue
		}
		for _, need := range f.Needs {
			count, err := CountUnmet([]*Need{need}, "--"+f.Name, points)
			if count == len(points) || count > 0 && !need.AtAnyPoint {
				return nil, err
			}
		}
		if count, err := CountUnmet(f.Wants, "--"+f.Name, points); count == len(points) && !f.isNeutral() {
			notes = append(notes, err.Error())
		}
	}
	return notes, nil
}

// Skips reports whether the command leaves out a setting of a scenario file or a preset, which then gets a note.
// One file so serves all commands, although some have no workload or no protocol. But a command refuses links that
// only the simulator has, and gossip run refuses all that would make its experiment differ from the simulated one.
func (g *Given) Skips(name string) bool {
	f := g.Flag(name)
	if f == nil {
		return true
	}
	changesLinks := f.Section == LinkSection && f.For&AllDrivers == Simulate
	changesExperiment := g.Command == Run && f.For.Has(Simulate)
	return !f.For.Has(g.Command) && !changesLinks && !changesExperiment
}
