package reproduce

import (
	"context"
	"math"

	"gossip/internal/core/gossip"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

// demers45 reproduces the rows with uniformly chosen partners in tables 4 and 5 of Demers et al. The other rows need
// the map of a network that was never published. Table 4 has no connection limit, and in table 5 a node accepts one
// contact per round.
func demers45(quick bool) Table {
	fromTable := func(quantity, paper, independent string) figure {
		return figure{Quantity: quantity, Paper: printed(paper), Origin: Published, Independent: printed(independent)}
	}
	unlimited := []figure{
		fromTable("t_last", "7.8", "7.82±.05"),
		fromTable("t_avg", "5.3", "5.33"),
		{
			Quantity: "conversations",
			equals:   alwaysOne,
			Origin:   Derived,
			Formula:  "every node makes 1 contact per round",
		},
	}

	const nodes = 300
	// notCalled is the probability that no other node contacts a node.
	notCalled := math.Pow(1-1.0/(nodes-1), nodes-1)

	// The paper gives the mean comparisons per link: 3.7 in table 5 and 5.9 in table 4, each with an error of 0.05.
	// The relative errors of the two numbers combine to the relative error of their ratio.
	relativeError := math.Hypot(.05/3.7, .05/5.9)
	ratio := &Reference{Text: "3.7/5.9", Value: 3.7 / 5.9, StdErr: 3.7 / 5.9 * relativeError}

	limited := []figure{
		fromTable("t_last", "11.0", "11.1±.1"),
		fromTable("t_avg", "7.0", "7.09"),
		{
			Quantity:    "conversations",
			Paper:       computed(1 - notCalled),
			Origin:      Derived,
			Formula:     "1 - (1-1/(n-1))^(n-1)",
			Independent: printed("0.632"),
		},
		{
			Quantity: "to table 4",
			label:    "ratio to table 4",
			measured: "conversations", // this is already the ratio, because the value for table 4 is 1
			Paper:    ratio,
			Origin:   Published,
			note: "the paper counts comparisons per link and we count them per node, so this " +
				"row compares the ratio of table 5 to table 4",
		},
	}

	return Table{
		Name:  "demers45",
		Title: "anti-entropy: push-pull, uniform partners",
		Source: demersReport + ", tables 4 and 5, uniform rows; the conversations " +
			"per node are our own derivation" + secondTargets,
		Setting: "complete graph of 300 nodes (our choice: the paper gives no size), synchronous rounds, one " +
			"message; no connection limit (table 4), and connection limit 1 with hunt 0 (table 5). " +
			"conversations: accepted contacts per node and round",
		series: []series{{
			args: "full -n 300 --synchronous --protocol antientropy --connection-limit * " +
				"--metrics t_last,t_avg",
			runs:    pick(quick, 30, 400),
			measure: conversationRun,
			points: []point{
				{value: "0", name: "no limit", figures: unlimited},
				{value: "1", name: "limit 1", figures: limited},
			},
		}},
	}
}

// alwaysOne names a measured value that is 1 in every run, so that an exact figure can be compared with it.
const alwaysOne = "one"

// conversationRun makes a run, and measures how often a node contacts another one in a round.
func conversationRun(ctx context.Context, w *sim.Worker, cfg runspec.Config) (experiment.Run, error) {
	var counted contactCount
	cfg.Observer = &counted
	r, err := w.Run(ctx, cfg)

	rounds := r.Time // a synchronous run measures time in rounds
	perRound := float64(counted.contacts) / (float64(cfg.Graph.Len()) * rounds)
	return experiment.Run{Result: r, Measured: map[string]float64{"conversations": perRound, alwaysOne: 1}}, err
}

// contactCount is a trace.Observer that counts contacts. A contact is a packet that a node sends right after its
// timer has fired.
type contactCount struct {
	acting   gossip.NodeID // the node whose timer fired in the previous record; otherwise 0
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
