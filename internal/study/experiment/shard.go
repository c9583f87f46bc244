package experiment

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"gossip/internal/model/flags"
	"gossip/internal/model/netmodel"
	"gossip/internal/sim"
	"gossip/topology"
)

// Shard is one of Count shares of the runs. They are dealt out in turn, so shards take about equally long.
type Shard struct {
	Number int `json:"shard"` // from 1
	Count  int `json:"shards"`
}

// ParseShard reads a shard like 3/40.
func ParseShard(text string) (Shard, error) {
	left, right, _ := strings.Cut(text, "/")
	number, _ := strconv.Atoi(left) // what is no number is out of bounds
	count, _ := strconv.Atoi(right)
	if s := (Shard{number, count}); s.valid() {
		return s, nil
	}
	return Shard{}, fmt.Errorf("it must be I/N, like 3/40, with I from 1 to N and N at most %d", MaxRuns)
}

func (s Shard) valid() bool { return 1 <= s.Number && s.Number <= s.Count && s.Count <= MaxRuns }

// indexes lists the runs of the shard, among those of all points in a row.
func (s Shard) indexes(d *Design) (list []int) {
	for i := s.Number - 1; i < len(d.Points)*d.Runs; i += s.Count {
		list = append(list, i)
	}
	return list
}

// Part is the result of a shard: its runs, and all that Merge needs to make the design again.
type Part struct {
	Shard
	Version string `json:"version"` // of the program
	givenFlags
	Graph    fileGraph        `json:"graph,omitzero"`
	Matrix   *netmodel.Matrix `json:"matrix,omitempty"`
	Data     dataInfo         `json:"data,omitzero"`
	Inputs   string           `json:"inputs"` // a hash of the topology file, the matrix, --values and --data
	Runs     []partRun        `json:"runs"`
	Checksum string           `json:"checksum"` // of all the above

	path string // where it was read
}

type partRun struct {
	Index   int                `json:"index"` // see Shard.indexes
	End     sim.End            `json:"end"`
	Living  int                `json:"living"`
	Metrics map[string]float64 `json:"metrics"`
	Hops    []int              `json:"hops"`
	Curve   []sim.Point        `json:"curve,omitempty"`
	Hash    string             `json:"trace_hash,omitempty"`
}

// RunShard makes the runs of a shard. If ctx ends first, there is no part.
func (d *Design) RunShard(ctx context.Context, shard Shard, version string,
	progress func(done, total int)) (*Part, error) {
	indexes := shard.indexes(d)
	made, err := d.makeRuns(ctx, indexes, progress)
	if err := cmp.Or(err, ctx.Err()); err != nil {
		return nil, err
	}
	p := &Part{Shard: shard, Version: version, givenFlags: d.given, Graph: d.scenario.graph,
		Matrix: d.scenario.network.Matrix, Data: d.scenario.data, Inputs: d.hashInputs()}
	for _, i := range indexes {
		run, metrics := made[i], make(map[string]float64)
		for m, value := range run.Values {
			metrics[m.Name] = value
		}
		p.Runs = append(p.Runs, partRun{i, run.End, run.Living, metrics, run.Hops, run.Curve, run.Hash})
	}
	p.Checksum = p.checksum()
	return p, nil
}

// hashInputs hashes what was read, and not the files: they may be pipes.
func (d *Design) hashInputs() string {
	s, hash := d.Points[0].Setup, sha256.New() // writing to it cannot fail
	for _, table := range d.scenario.network.madeTables {
		_ = json.NewEncoder(hash).Encode([]any{table.Regions, table.Edges, table.Points})
	}
	_ = binary.Write(hash, binary.LittleEndian, s.Values.Listed)
	if s.Data != nil {
		hash.Write(s.Data.Encode())
	}
	if s.Topology.Kind == topology.File {
		graph, _ := s.Graphs.Generate(s.Topology) // setTopology has returned the error
		fmt.Fprintln(hash, graph.FileIDs())
		for _, name := range graph.FileInfo().Names { // they decide which nodes the flags mean
			fmt.Fprintf(hash, "%q", name)
		}
		_ = topology.Write(hash, graph, topology.EdgeList, topology.WriteOptions{})
	}
	return fmt.Sprintf("%x", hash.Sum(nil))
}

func (p Part) checksum() string {
	p.Checksum = ""
	text, _ := json.Marshal(p) // cannot fail: all its numbers are finite
	return fmt.Sprintf("%x", sha256.Sum256(text))
}

// givenFlags are the topology and the flags that were given, each as NAME=VALUE.
type givenFlags struct {
	Settings []string `json:"settings"` // those that decide the runs; their order is that of the axes
	Display  []string `json:"display"`  // those that only choose how results are shown
}

// displayFlags lists the flags that only choose how results are shown.
func displayFlags() []string {
	return []string{"metrics", "every-run", "plot", "metric", "title", "subtitle", "caption", "x-label",
		"y-label", "log-x", "log-y"}
}

func (s *Scenario) givenFlags() (given givenFlags) {
	own := pflag.NewFlagSet("", pflag.ContinueOnError)
	NewScenario(own)
	add := func(name string, values ...string) {
		for _, value := range values {
			text := name + "=" + strings.ToValidUTF8(s.asWritten(value), "\uFFFD") // JSON has no other bytes
			if slices.Contains(displayFlags(), name) {
				given.Display = append(given.Display, text)
			} else if name == topologyKey || own.Lookup(name) != nil {
				given.Settings = append(given.Settings, text)
			}
		}
	}
	add(topologyKey, s.Topology...)
	s.flags.Visit(func(f *pflag.Flag) {
		switch value := f.Value.(type) {
		case *quantity:
			add(f.Name, value.text) // String would round shares
		case *flags.Params:
			for _, param := range *value {
				add(f.Name, param.Name+"="+param.Value)
			}
		case pflag.SliceValue:
			add(f.Name, value.GetSlice()...)
		default:
			add(f.Name, value.String())
		}
	})
	return given
}
