package experiment

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/trace"
	"gossip/internal/study/scenario"
)

// Shard is one of Count subsets of the runs. Runs are assigned round-robin, so all shards take about equally long.
type Shard struct {
	Number int `json:"shard"` // counted from 1
	Count  int `json:"shards"`
}

// ParseShard reads a shard like 3/40.
func ParseShard(text string) (Shard, error) {
	left, right, _ := strings.Cut(text, "/")
	number, _ := strconv.Atoi(left) // after an error, valid refuses the number
	count, _ := strconv.Atoi(right)
	if s := (Shard{number, count}); s.valid() {
		return s, nil
	}
	return Shard{}, fmt.Errorf("it must be I/N, like 3/40, with I from 1 to N and N at most %d", scenario.MaxRuns)
}

func (s Shard) valid() bool {
	return 1 <= s.Number && s.Number <= s.Count && s.Count <= scenario.MaxRuns
}

// indexes returns the indexes of the shard's runs. Run r of point p has the index p*d.Runs + r.
func (s Shard) indexes(d *Design) (list []int) {
	for i := s.Number - 1; i < len(d.Points)*d.Runs; i += s.Count {
		list = append(list, i)
	}
	return list
}

// Part is the result of a shard: its runs, and all that Merge needs to rebuild the design.
type Part struct {
	Shard
	Version string `json:"version"` // the version of the program
	scenario.Description
	Request  partRequest `json:"request,omitzero"`
	Runs     []partRun   `json:"runs"`
	Checksum string      `json:"checksum"` // the SHA-256 of all other fields

	path string // the file from which the part was read
}

// partRun is a Run as a Part stores it.
type partRun struct {
	Index   int                `json:"index"` // see Shard.indexes
	End     trace.End          `json:"end"`
	Live    int                `json:"living"`
	Metrics map[string]float64 `json:"metrics"`
	Hops    []int              `json:"hops"`
	Curve   measure.Curve      `json:"curve,omitempty"` // see storeSeries
	Hash    string             `json:"trace_hash,omitempty"`

	Flaps    []measure.Flap `json:"flaps,omitempty"`
	Timeline *partTimeline  `json:"timeline,omitempty"`
	Origin   Origin         `json:"origin,omitzero"`
	Repairs  int            `json:"repairs,omitempty"`

	Repaired      *measure.Repaired `json:"repaired,omitempty"` // nil without Repairs, and in earlier releases
	Partial       []string          `json:"partial,omitempty"`
	HasLatecomers bool              `json:"latecomers,omitempty"`

	IdleFaults map[int]fault.Idleness `json:"idle_faults,omitempty"`
	MissesHubs bool                   `json:"misses_hubs,omitempty"`
	IsObserved bool                   `json:"observed,omitempty"` // Setup.ObservesMembership; earlier releases omit it

	Series measure.Series `json:"series,omitempty"`
	Rows   measure.Rows   `json:"rows,omitempty"`

	Deaths    measure.Deaths   `json:"deaths,omitzero"`
	StillDead measure.Deaths   `json:"still_dead,omitzero"`
	Periods   []measure.Period `json:"periods,omitzero"` // empty, but present, if no member was accused
}

// repaired returns the value of Result.Repaired.
func (r partRun) repaired() measure.Repaired {
	if r.Repaired != nil {
		return *r.Repaired
	}

	deliveries := 0
	for _, atHop := range r.Hops {
		deliveries += atHop
	}
	return measure.Repaired{Held: float64(r.Repairs) / float64(max(deliveries, 1))}
}

// RunShard makes the runs of a shard. If ctx ends first, it returns the error of ctx and no part.
func (d *Design) RunShard(ctx context.Context, shard Shard, progress Progress) (*Part, error) {
	indexes := shard.indexes(d)
	made, err := d.makeRuns(ctx, indexes, progress)
	if err != nil {
		return nil, err
	}

	p := &Part{Shard: shard, Version: d.Version, Description: d.Describe(), Request: d.partRequest()}
	for _, i := range indexes {
		run := made[i]
		metrics := make(map[string]float64)
		for m, value := range run.Values {
			metrics[m.Name] = value
		}
		stored := partRun{
			Index:   i,
			End:     run.End,
			Live:    run.Live,
			Metrics: metrics,
			Hops:    run.Hops,
			Hash:    run.Hash,
			Flaps:   run.Flaps,
			Rows:    run.Rows,
			Origin:  run.Origin,

			Repairs:       run.Repairs,
			Partial:       run.Partial,
			HasLatecomers: run.HasLatecomers,

			IdleFaults: run.IdleFaults,
			MissesHubs: run.MissesHubs,
			IsObserved: d.Points[i/d.Runs].Setup.ObservesMembership,

			Deaths:    run.Deaths,
			StillDead: run.StillDead,
			Periods:   run.Periods,
		}
		if run.Repairs > 0 {
			stored.Repaired = &run.Repaired
		}
		stored.storeSeries(run.Series, d.Points[i/d.Runs])
		p.Runs = append(p.Runs, stored)
	}

	p.Checksum = p.checksum()
	return p, nil
}

// checksum returns the value that the field Checksum must have.
func (p Part) checksum() string {
	// The checksum does not cover itself. p is a copy, so the caller keeps its value.
	p.Checksum = ""
	text, _ := json.Marshal(p) // cannot fail: all its numbers are finite
	return fmt.Sprintf("%x", sha256.Sum256(text))
}
