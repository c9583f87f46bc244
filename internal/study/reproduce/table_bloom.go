package reproduce

import (
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"gossip/internal/core/wire"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/protocol/epidemic"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
)

// The quantities of the table bloom.
const (
	bitsPerID, hiddenFraction = "bits per ID", "false positives"
	pullCount, idleBytes      = "pulls", "idle bytes"
)

// bloomCase is a node that has some messages and lacks others.
type bloomCase struct {
	held, missing   int
	percent, hashes int // of the filters; 0 with ranges
}

// bloomTable measures anti-entropy with Bloom filters between two nodes.
func bloomTable(quick bool) Table {
	usual := func(held, missing int) bloomCase { return bloomCase{held, missing, 10, 8} }
	var all []series
	for _, c := range pick(quick, []bloomCase{usual(100, 100), usual(1, 10)}, []bloomCase{
		usual(1000, 100), usual(100, 1), usual(100, 10), usual(100, 1000), usual(10, 100), usual(1, 100),
		{200, 100, 1, 7}, {200, 100, 50, 1},
	}) {
		all = append(all, c.series(pick(quick, 100, 1000), c.pullFigures()...))
	}
	for _, held := range pick(quick, []int{1000}, []int{100, 1000, 10_000}) {
		filters, ranges := usual(held, 1), bloomCase{held: held, missing: 1}
		size := float64(held) * filters.bitsPerID() / 6
		all = append(all,
			filters.series(10, target(idleBytes, FormulaTarget, fmt.Sprintf("%.0f to %.0f", size, size+150)).
				byFormula("the filter in base64, 6 bits per byte, plus at most 150 bytes of other fields")),
			ranges.series(10, target(idleBytes, FormulaTarget, "0 to 1750").
				byFormula("16 fingerprints of at most 100 bytes, plus at most 150 bytes of other fields")))
	}
	return Table{
		Name: "bloom", Title: "Anti-entropy with Bloom filters: size, false positives, pulls and idle cost",
		Source: "our own formulas; the rate of 10% at 8 hash functions is that of Solana's gossip",
		Setting: "two nodes pull from each other once in each synchronous round. Both have n messages; then node 1 " +
			"gets d more at once, which the commands below leave out. The filters have k hash functions and are " +
			"planned for the false-positive rate p. false positives: the fraction of the d messages that the " +
			"first pull of node 2 misses. pulls: until it has all. idle bytes: a request and its reply while " +
			"nothing differs",
		series: all,
	}
}

func (c bloomCase) series(runs int, figures ...figure) series {
	args := fmt.Sprintf("line -n 2 --protocol antientropy --synchronous --messages %d --param mode=pull", c.held)
	name := fmt.Sprintf("n=%d", c.held)
	switch {
	case c.percent == 0:
		name += ", ranges"
	case figures[0].Quantity == idleBytes:
		name += ", filters"
	default:
		name += fmt.Sprintf(" d=%d p=%d%% k=%d", c.missing, c.percent, c.hashes)
	}
	if c.percent > 0 {
		args += fmt.Sprintf(" --param digest=bloom --param bloom_false_positives=%d%% --param bloom_hashes=%d",
			c.percent, c.hashes)
	}
	return series{args: args, runs: runs, measure: c.run, points: []point{{name: name, figures: figures}}}
}

func (c bloomCase) rate() float64 { return float64(c.percent) / 100 }

func (c bloomCase) bitsPerID() float64 {
	k := float64(c.hashes)
	return -k / math.Log(1-math.Pow(c.rate(), 1/k))
}

func (c bloomCase) pullFigures() (figures []figure) {
	if c.held >= 100 && c.missing == 100 { // a small filter takes a few more bits
		figures = append(figures, formulaTarget(bitsPerID, c.bitsPerID(), "−k / ln(1 − p^(1/k))").withinPercent(1))
	}
	if c.missing >= 100 {
		figures = append(figures, formulaTarget(hiddenFraction, c.rate(), "p").withinPercent(5))
	}
	pulls := 0.0
	for r := range 100 {
		pulls += 1 - math.Pow(1-math.Pow(c.rate(), float64(r)), float64(c.missing))
	}
	return append(figures,
		formulaTarget(pullCount, pulls, "the sum of 1 − (1 − p^r)^d over r from 0").withinPercent(5))
}

// run publishes the missing messages at the end of a round in which nothing differs. Node 2 has all others by
// then, because the filters of its first round are empty.
func (c bloomCase) run(ctx context.Context, w *sim.Worker, cfg sim.Config) (run experiment.Run, err error) {
	round := sim.RoundLength(cfg.Protocol)
	idleAt := 2 * round
	var bytes, bits, firstPull int
	var lastAt time.Duration
	cfg.Messages = slices.Concat(cfg.Messages, slices.Repeat([]sim.Message{{At: idleAt, Origin: 1}}, c.missing))
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		switch {
		case r.Kind == trace.Sent && r.At == idleAt:
			bytes += wire.Size(r.Packet)
			bits = max(bits, epidemic.FilterBits(&r.Packet))
		case r.Kind == trace.Delivered && r.Node == 2:
			if lastAt = r.At; r.At == idleAt+round {
				firstPull++
			}
		}
	})
	run.Result, err = w.Run(ctx, cfg)
	run.Measured = map[string]float64{
		bitsPerID: float64(bits) / float64(c.held), hiddenFraction: 1 - float64(firstPull)/float64(c.missing),
		pullCount: float64((lastAt - idleAt) / round), idleBytes: float64(bytes) / 2,
	}
	return run, err
}
