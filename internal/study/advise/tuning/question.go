package tuning

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/param"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/membership/swim"
	"gossip/internal/study/scenario"
)

// Question describes a network, the settings that it has, and the goals.
type Question struct {
	Nodes   int             // 0 means the number that Network implies, or else the default of gossip simulate
	Loss    float64         // the probability that a packet is lost
	Network []param.Setting // the other flags of gossip simulate that describe the nodes and links, without dashes
	Preset  scenario.Preset // the starting point; zero means DefaultPreset
	Params  []param.Setting // the parameters in which the starting point differs from the preset
	Goals   Goals

	Topology []string // the words TOPOLOGY [PARAM] of a scenario, whose graph may have zones and names

	Faults   []string        // the faults of an incident, in which the pool may declare no live member dead
	Among    string          // the members to protect in the incident, as --among takes them; "" means all
	Until    string          // the length of the incident; "" means until its faults have ended
	Workload []param.Setting // the other flags of gossip simulate for the incident; nil means no messages
	Runs     int             // the least number of runs of the incident

	protocolParams []param.Setting // the parameters that do not belong to swim; complete moves them here from Params
}

// Goals are what the settings must achieve. A zero value sets no goal.
type Goals struct {
	Detect      time.Duration // the mean time from a crash until the last node has declared the crashed node dead
	FalseAlarms Rate          // how often a node may declare a live member dead
	Pause       time.Duration // how long a node may stall without being declared dead
}

// DefaultPreset is the usual starting point.
const DefaultPreset = "consul-lan"

// MinNodes is the size of the smallest network.
const MinNodes = 2

// maxLoss is the highest loss that a question may have, as in the flag --loss of advise.
const maxLoss = 0.9

// Membership returns the name of the membership that the advice is for.
func Membership() string { return swim.Membership.Name }

// Presets returns the presets that can be a starting point.
func Presets() (presets []scenario.Preset) {
	for _, p := range scenario.Presets() {
		if canStartFrom(p) {
			presets = append(presets, p)
		}
	}
	return presets
}

// canStartFrom reports whether a preset models memberlist: it uses swim, and turns off swim_verify, with which nodes
// would ask a member directly before they accept news about it.
func canStartFrom(p scenario.Preset) bool {
	return p.Flag("membership") == Membership() && param.ByName(p.Params)[fullName("verify")] == "false"
}

// fullName adds the membership's prefix to the name of a parameter: "interval" becomes "swim_interval".
func fullName(name string) string { return swim.Membership.FullName(name) }

// complete fills in the preset, gives the parameters their full names, and checks both.
func (q Question) complete() (_ Question, err error) {
	if q.Preset.Name == "" {
		if q.Preset, err = scenario.LookupPreset(DefaultPreset); err != nil {
			return q, err
		}
	}
	if !canStartFrom(q.Preset) {
		var names []string
		for _, p := range Presets() {
			names = append(names, p.Name)
		}
		return q, problem.Usagef("preset %s has no settings of memberlist", q.Preset.Name).
			WithHint("start from " + text.Or(names))
	}

	if q.Loss > maxLoss {
		return q, problem.Usagef("advise takes a loss of at most %s%%", text.Number(100*maxLoss)).
			WithHint("lower the loss, or write it as a fault, like 'cut all <-> all by 95% for 1m'")
	}
	return q.withFullNames()
}

// withFullNames gives the parameters their full names, and separates those of swim from the others.
func (q Question) withFullNames() (Question, error) {
	protocol := cmp.Or(param.ByName(q.Workload)["protocol"], q.Preset.Flag("protocol"))
	given := q.Params
	q.Params = nil
	for _, p := range given {
		p.Name = catalog.FullParamName(swim.Membership, protocol, p.Name)
		if _, isRepeated := param.ByName(q.Params)[p.Name]; isRepeated {
			return q, problem.Usagef("--param sets %s twice", p.Name).WithHint("give each setting once")
		}

		if slices.Contains(Params(), p.Name) {
			q.Params = append(q.Params, p)
		} else {
			q.protocolParams = append(q.protocolParams, p)
		}
	}
	return q, nil
}

// Params returns the full names of the parameters of swim.
func Params() (names []string) {
	for _, p := range swim.Membership.FullParams() {
		names = append(names, p.Name)
	}
	return names
}

// Rate is a number of false alarms in a time, for each node or for the whole network.
type Rate struct {
	PerHour   float64
	IsNetwork bool // PerHour is for all nodes together
}

// ParseRate reads a number per node and hour, or a form like 1/node/day or 1/cluster/week.
func ParseRate(value string) (Rate, error) {
	const (
		day              = 24.0 // in hours
		minRate, maxRate = 1e-30, 1e9
	)
	hours := map[string]float64{
		"h": 1, "hour": 1,
		"d": day, "day": day,
		"week":  7 * day,
		"month": 30 * day,
		"year":  365 * day,
	}
	isNetwork := map[string]bool{"node": false, "server": false, "cluster": true, "network": true}
	errInvalid := errors.New("it must be a positive number per node and hour, like 0.001, or a rate like " +
		"1/node/year or 1/cluster/day; the times are hour, day, week, month and year")

	value = strings.ToLower(strings.ReplaceAll(value, " ", ""))
	parts := strings.Split(value, "/")
	count, err := strconv.ParseFloat(parts[0], 64)
	if err != nil {
		return Rate{}, errInvalid
	}
	if count == 0 {
		return Rate{}, errors.New("no settings rule out false alarms; give a small rate, like 1/cluster/year")
	}
	isInRange := count >= minRate && count <= maxRate // false for NaN
	if !isInRange {
		return Rate{}, errInvalid
	}

	switch {
	case len(parts) == 1: // COUNT
		return Rate{PerHour: count}, nil
	case len(parts) == 2 && hours[parts[1]] > 0: // COUNT/TIME, which is ambiguous
		return Rate{}, fmt.Errorf("write %[1]s/cluster/%[2]s for all nodes together, or %[1]s/node/%[2]s for each node",
			parts[0], parts[1])
	case len(parts) == 3 && hours[parts[2]] > 0: // COUNT/SCOPE/TIME
		if isForAll, known := isNetwork[parts[1]]; known {
			return Rate{PerHour: count / hours[parts[2]], IsNetwork: isForAll}, nil
		}
	}
	return Rate{}, errInvalid
}

// String returns a form that ParseRate reads, or "" for the zero value.
func (r Rate) String() string {
	switch {
	case r.PerHour == 0:
		return ""
	case r.IsNetwork:
		return fmt.Sprint(r.PerHour, "/cluster/hour")
	}
	return fmt.Sprint(r.PerHour)
}

// perNodeHour returns the rate for each node of a network.
func (r Rate) perNodeHour(nodes int) float64 {
	if r.IsNetwork {
		return r.PerHour / float64(nodes)
	}
	return r.PerHour
}
