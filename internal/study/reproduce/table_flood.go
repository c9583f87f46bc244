package reproduce

import (
	"context"
	"fmt"
	"slices"

	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/topology"
)

// flood measures the time and the copies of flooding. Theory gives both exactly for each run.
func flood(quick bool) Table {
	return Table{
		Name: "flood", Title: "flooding: time and payload on random regular graphs",
		Source: "our own derivation, exact for each graph (breadth-first search)" + secondTargets,
		Setting: "protocol dedup, one message from node 1, latency 1 s, a new graph in each run. time: " +
			"seconds to full coverage; payload: copies sent. Both must match the expected value in every run",
		series: []series{
			floodSeries(1000, pick(quick, 10, 100), "11 to 13", "6 to 7", "5"),
			floodSeries(10_000, 50, "15 to 16", "8 to 9", "6 to 7"),
			floodSeries(100_000, 20, "19 to 20", "10", "7 to 8"),
		}[:pick(quick, 1, 3)],
	}
}

// floodSeries has random graphs of degree 3, 5 and 8. others are their eccentricities, over 200 nodes each.
func floodSeries(n, runs int, others ...string) series {
	s := series{runs: runs, measure: floodRun, args: fmt.Sprintf(
		"random * -n %d --latency 1s --protocol dedup --metrics t_100,payload_messages", n)}
	for i, degree := range []string{"3", "5", "8"} {
		s.points = append(s.points, point{degree, "random " + degree + " " + powerText(n), []figure{
			{Quantity: "time", measured: "t_100", equals: "eccentricity",
				Origin: Derived, Formula: "eccentricity of the origin", Independent: printed(others[i])},
			{Quantity: "payload", measured: "payload_messages", equals: "links",
				Origin: Derived, Formula: "sum of degrees - (n-1)"},
		}})
	}
	return s
}

// floodRun makes a run, and adds the values that theory gives for its graph.
func floodRun(ctx context.Context, w *sim.Worker, cfg sim.Config) (experiment.Run, error) {
	r, err := w.Run(ctx, cfg)
	n := cfg.Graph.Len()
	return experiment.Run{Result: r, Measured: map[string]float64{
		"eccentricity": float64(eccentricity(cfg.Graph, cfg.Messages[0].Origin-1)),
		"links":        float64(2*cfg.Graph.EdgeCount() - (n - 1)),
	}}, err
}

// eccentricity returns the distance, in edges, from a node to the farthest one. source is an index.
func eccentricity(g *topology.Graph, source int) int {
	distance := slices.Repeat([]int{-1}, g.Len()) // -1: not visited yet
	distance[source] = 0
	queue := []int{source}
	for k := 0; k < len(queue); k++ {
		for j := range g.Neighbors(queue[k]).All() {
			if distance[j] < 0 {
				distance[j] = distance[queue[k]] + 1
				queue = append(queue, j)
			}
		}
	}
	return distance[queue[len(queue)-1]]
}
