package reproduce

import (
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"gossip/internal/core/wire"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/protocol/epidemic"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

// The names of the quantities in bloomTable.
const (
	bitsPerID      = "bits per ID"
	missedFraction = "false positives"
	pullCount      = "pulls"
	idleBytes      = "idle bytes"
)

// bloomCase describes a node that has some messages and lacks others, and the digests that it sends.
type bloomCase struct {
	held    int // the number of messages that the node has
	missing int // the number of messages that the node lacks
	percent int // the false-positive rate of the filters; 0 if the digests are ranges instead of filters
	hashes  int // the number of hash functions of the filters; 0 if the digests are ranges
}

// bloomTable measures anti-entropy with Bloom filters between two nodes.
func bloomTable(quick bool) Table {
	usual := func(held, missing int) bloomCase {
		return bloomCase{held: held, missing: missing, percent: 10, hashes: 8}
	}
	cases := []bloomCase{
		usual(1000, 100), usual(100, 1), usual(100, 10), usual(100, 1000), usual(10, 100), usual(1, 100),
		{held: 200, missing: 100, percent: 1, hashes: 7},
		{held: 200, missing: 100, percent: 50, hashes: 1},
	}
	if quick {
		cases = []bloomCase{usual(100, 100), usual(1, 10)}
	}

	var all []series
	for _, c := range cases {
		all = append(all, c.series(pick(quick, 100, 1000), c.pullFigures()...))
	}

	// The remaining series compare the idle cost of filters with that of ranges.
	const bitsPerBase64Byte, maxOtherBytes = 6, 150
	for _, held := range pick(quick, []int{1000}, []int{100, 1000, 10_000}) {
		filters := usual(held, 1)
		size := float64(held) * filters.bitsPerID() / bitsPerBase64Byte
		filterBytes := target(idleBytes, FormulaTarget, fmt.Sprintf("%.0f to %.0f", size, size+maxOtherBytes)).
			byFormula("the filter in base64, 6 bits per byte, plus at most 150 bytes of other fields")

		ranges := bloomCase{held: held, missing: 1}
		rangeBytes := target(idleBytes, FormulaTarget, "0 to 1750").
			byFormula("16 fingerprints of at most 100 bytes, plus at most 150 bytes of other fields")
		all = append(all, filters.series(10, filterBytes), ranges.series(10, rangeBytes))
	}

	return Table{
		Name:   "bloom",
		Title:  "Anti-entropy with Bloom filters: size, false positives, pulls and idle cost",
		Source: "our own formulas; the rate of 10% at 8 hash functions is that of Solana's gossip",
		Setting: "two nodes pull from each other once in each synchronous round. Both have n messages; then node 1 " +
			"gets d more at once, which the commands below leave out. The filters have k hash functions and are " +
			"planned for the false-positive rate p. false positives: the fraction of the d messages that the " +
			"first pull of node 2 misses. pulls: until it has all. idle bytes: a request and its reply while " +
			"nothing differs",
		series: all,
	}
}

// series returns a series with one point, which has the given figures.
func (c bloomCase) series(runs int, figures ...figure) series {
	usesFilters := c.percent > 0
	measuresIdleCost := figures[0].Quantity == idleBytes

	name := fmt.Sprintf("n=%d", c.held)
	switch {
	case !usesFilters:
		name += ", ranges"
	case measuresIdleCost:
		name += ", filters"
	default:
		name += fmt.Sprintf(" d=%d p=%d%% k=%d", c.missing, c.percent, c.hashes)
	}

	args := fmt.Sprintf("line -n 2 --protocol antientropy --synchronous --messages %d --param mode=pull", c.held)
	if usesFilters {
		args += fmt.Sprintf(" --param digest=bloom --param bloom_false_positives=%d%% --param bloom_hashes=%d",
			c.percent, c.hashes)
	}
	return series{args: args, runs: runs, measure: c.run, points: []point{{name: name, figures: figures}}}
}

// rate returns the false-positive rate as a fraction.
func (c bloomCase) rate() float64 { return float64(c.percent) / 100 }

// bitsPerID returns the size that a filter needs for the false-positive rate, in bits per message ID.
func (c bloomCase) bitsPerID() float64 {
	k := float64(c.hashes)
	return -k / math.Log(1-math.Pow(c.rate(), 1/k))
}

// pullFigures returns the figures for how a node gets its missing messages.
func (c bloomCase) pullFigures() (figures []figure) {
	if c.held >= 100 && c.missing == 100 { // a smaller filter takes a few more bits per ID than the formula says
		figures = append(figures, formulaTarget(bitsPerID, c.bitsPerID(), "−k / ln(1 − p^(1/k))").withinPercent(1))
	}
	if c.missing >= 100 {
		figures = append(figures, formulaTarget(missedFraction, c.rate(), "p").withinPercent(5))
	}

	// The expected number of pulls is the sum, over r, of the probability that r pulls are not enough.
	pulls := 0.0
	for r := range 100 {
		stillMissing := math.Pow(c.rate(), float64(r)) // the probability that r pulls all miss a given message
		pulls += 1 - math.Pow(1-stillMissing, float64(c.missing))
	}
	return append(figures,
		formulaTarget(pullCount, pulls, "the sum of 1 − (1 − p^r)^d over r from 0").withinPercent(5))
}

// run makes a run in three phases. First, node 2 pulls the c.held messages. One round is enough for that, because its
// first filters are empty, and so have no false positives. Then comes an idle round, in which both nodes have the same
// messages. At the end of that round, node 1 publishes the c.missing messages, and node 2 pulls until it has them all.
func (c bloomCase) run(ctx context.Context, w *sim.Worker, cfg runspec.Config) (run experiment.Run, err error) {
	round := cfg.Protocol.RoundLength()
	idleAt := 2 * round
	missing := slices.Repeat([]runspec.Message{{At: idleAt, Origin: 1}}, c.missing)
	cfg.Messages = slices.Concat(cfg.Messages, missing)

	var bytesWhileIdle, filterBits, deliveredByFirstPull int
	var lastDeliveryAt time.Duration
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		switch {
		case r.Kind == trace.Sent && r.At == idleAt:
			bytesWhileIdle += wire.Size(r.Packet)
			filterBits = max(filterBits, epidemic.FilterBits(&r.Packet))
		case r.Kind == trace.Delivered && r.Node == 2:
			lastDeliveryAt = r.At
			if r.At == idleAt+round {
				deliveredByFirstPull++
			}
		}
	})

	run.Result, err = w.Run(ctx, cfg)
	run.Measured = map[string]float64{
		bitsPerID:      float64(filterBits) / float64(c.held),
		missedFraction: 1 - float64(deliveredByFirstPull)/float64(c.missing),
		pullCount:      float64((lastDeliveryAt - idleAt) / round),
		idleBytes:      float64(bytesWhileIdle) / 2, // each of the two nodes pulls once
	}
	return run, err
}
