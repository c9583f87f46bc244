package reproduce

import (
	"fmt"
	"slices"
)

// incidents compares the simulator with the real memberlist under the faults of typical incidents. The targets were
// measured with scripts/memberlist.
func incidents(quick bool) Table {
	// The columns of numbers are the false suspicions about the affected nodes and about the healthy nodes, and then
	// the false deaths of the same two groups.
	all := [][]series{
		incident("rack loses 20% outgoing", 50, "cut 10% -> rest by 20%",
			ranged{"0.15", 0, 0.6}, ranged{"0.30", 0, 0.6}, ranged{"0.05", 0, 0.1}, ranged{"0", 0, 0.1}),
		incident("rack loses 50% outgoing", 50, "cut 10% -> rest by 50%",
			ranged{"17.4", 12.4, 22.4}, ranged{"17.8", 12.8, 22.8}, ranged{"0", 0, 0.5}, ranged{"0.05", 0, 0.5}),
		incident("one node without UDP", 50, "cut 1 <-> rest on udp",
			ranged{"0", 0, 0}, ranged{"0", 0, 0}, ranged{"0", 0, 0}, ranged{"0", 0, 0}),
		incident("rack stalls 12 s of 20", 50, "pause 10% for 12s every 20s",
			ranged{"36.4", 33, 40}, ranged{"0", 0, 0.5}, ranged{"29.2", 27, 30}, ranged{"0", 0, 0.1}),
		incident("one starved node", 50, "lag 1 by 2s",
			ranged{"33.4", 28, 39}, ranged{"9.1", 7.5, 11}, ranged{"0.06", 0, 0.5}, ranged{"0.06", 0, 0.5}),
		incident("rack loses 80% incoming", 50, "cut rest -> 10% by 80%",
			ranged{"127", 108, 147}, ranged{"53.1", 44.6, 61.6}, ranged{"4.8", 2.8, 6.8}, ranged{"5.8", 2.8, 8.8}),
		incident("50% outgoing, 100 nodes", 100, "cut 10% -> rest by 50%",
			ranged{"37", 26.5, 47.5}, ranged{"34", 24.5, 43.5}, ranged{"0", 0, 0.8}, ranged{"0", 0, 0.8}),
	}

	// The incident in which a rack stalls has one more figure, in its series about the affected nodes.
	const rackStalls, aboutAffected = 3, 0
	stalls := &all[rackStalls][aboutAffected].points[0]
	stalls.figures = append(stalls.figures, libraryTarget("false_positives", "407"))

	if quick {
		all = all[:5]
	}

	return Table{
		Name:   "incidents",
		Title:  "memberlist in incidents: lossy racks, blocked UDP, stalls and starved nodes",
		Source: "hashicorp/memberlist v0.7.0, run for this project in virtual time",
		Setting: "the LAN configuration, 50 nodes unless a row says otherwise, and a latency of 1 ms; a rack is " +
			"10% of the nodes. Rows count false_suspicions and false_alarms (deaths) in 2 minutes, about the " +
			"affected nodes and about the others. Brackets have the range for a mean of 20 runs",
		series: slices.Concat(all...),
	}
}

// ranged is a mean that was measured on the real library, with the range in which the simulator's mean must lie.
type ranged struct {
	mean      string
	low, high float64
}

func (r ranged) figure(quantity, measured string) figure {
	return target(quantity, MeasuredTarget, r.mean).from(measured).between(r.low, r.high)
}

// incident returns two series: one about the nodes that the fault affects, and one about the healthy nodes.
func incident(name string, nodes int, fault string,
	suspicions, healthySuspicions, deaths, healthyDeaths ranged) []series {
	among := func(group string, suspicions, deaths ranged) series {
		return series{
			args: fmt.Sprintf("--preset consul-lan -n %d --latency 1ms --messages 0 --settle 1m --until 2m "+
				"--fault '%s' --among %s", nodes, fault, group),
			runs: 20,
			points: []point{{name: name, figures: []figure{
				suspicions.figure("suspicions, "+group, "false_suspicions"),
				deaths.figure("deaths, "+group, "false_alarms"),
			}}},
		}
	}
	return []series{among("affected", suspicions, deaths), among("unaffected", healthySuspicions, healthyDeaths)}
}
