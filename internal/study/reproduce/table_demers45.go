package reproduce

import (
	"context"
	"math"

	"gossip/internal/core/gossip"
	"gossip/internal/model/trace"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

// demers45 has the uniform rows of two tables. The others need the map of a network that was never published.
func demers45(quick bool) Table {
	const sites = 300
	// notCalled is the chance that no other site contacts a site.
	notCalled := math.Pow(1-1.0/(sites-1), sites-1)
	// The paper has means over links, 3.7 and 5.9, both with an error of 0.05.
	compare := &Reference{Text: "3.7/5.9", Value: 3.7 / 5.9, StdErr: 3.7 / 5.9 * math.Hypot(.05/3.7, .05/5.9)}
	return Table{
		Name: "demers45", Title: "anti-entropy: push-pull, uniform partners",
		Source: demersSource + ", tables 4 and 5, uniform rows (" + fromMemory + "); the conversations " +
			"per site are our own derivation" + secondTargets,
		Setting: "complete graph of 300 sites, synchronous rounds, one update; no connection limit " +
			"(table 4), and connection limit 1 with hunt 0 (table 5). conversations: accepted contacts " +
			"per site and round",
		series: []series{{
			args: "full -n 300 --synchronous --protocol antientropy --connection-limit * " +
				"--metrics t_last,t_avg",
			runs: pick(quick, 30, 400), measure: conversationRun,
			points: []point{
				{"0", "no limit", []figure{
					{Quantity: "t_last", Paper: printed("7.8"), Origin: Published,
						Independent: printed("7.82±.05")},
					{Quantity: "t_avg", Paper: printed("5.3"), Origin: Published,
						Independent: printed("5.33")},
					{Quantity: "conversations", equals: "one", Origin: Derived,
						Formula: "every site makes 1 contact per round"},
				}},
				{"1", "limit 1", []figure{
					{Quantity: "t_last", Paper: printed("11.0"), Origin: Published,
						Independent: printed("11.1±.1")},
					{Quantity: "t_avg", Paper: printed("7.0"), Origin: Published,
						Independent: printed("7.09")},
					{Quantity: "conversations", Paper: computed(1 - notCalled), Origin: Derived,
						Formula: "1 - (1-1/(n-1))^(n-1)", Independent: printed("0.632")},
					{Quantity: "to table 4", label: "ratio to table 4", measured: "conversations",
						Paper: compare, Origin: Published,
						note: "the paper counts comparisons per link and we count them per site, so this " +
							"row compares the ratio of table 5 to table 4"},
				}},
			},
		}},
	}
}

// conversationRun makes a run, and measures how often a site contacts another one in a round.
func conversationRun(ctx context.Context, w *sim.Worker, cfg sim.Config) (experiment.Run, error) {
	var counted contactCount
	cfg.Observer = &counted
	r, err := w.Run(ctx, cfg)
	perRound := float64(counted.contacts) / (float64(cfg.Graph.Len()) * r.Time)
	return experiment.Run{Result: r, Measured: map[string]float64{"conversations": perRound, "one": 1}}, err
}

// contactCount is a trace.Observer that counts the contacts of nodes: what they send right after their timer
// has fired.
type contactCount struct {
	acting   gossip.NodeID // the node whose timer has just fired; 0: none
	contacts int
}

func (c *contactCount) Observe(r trace.Record) {
	if r.Kind == trace.Sent && r.Node == c.acting {
		c.contacts++
	}
	c.acting = 0
	if r.Kind == trace.TimerFired {
		c.acting = r.Node
	}
}
