package scenario

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"gossip/internal/base/note"
	"gossip/internal/model/flags"
	"gossip/internal/model/netmodel"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// Description holds all that is needed to rebuild a sweep without its input files. Each shard of a sweep stores one.
type Description struct {
	givenFlags
	Graph     fileGraph        `json:"graph,omitzero"`
	Matrix    *netmodel.Matrix `json:"matrix,omitempty"`
	Data      DataInfo         `json:"data,omitzero"`
	InputHash string           `json:"inputs"`          // a hash of the topology file, the matrix, --values and --data
	Files     []Input          `json:"files,omitempty"` // the value of Sweep.Inputs

	NetworkNotes []string `json:"network_notes,omitempty"` // the notes of the kind note.Latency
	FromPreset   []string `json:"from_preset,omitempty"`   // the names of the settings that a preset has given

	DefaultsRevision int `json:"defaults_revision,omitempty"` // see Scenario.defaultsRevision
}

// Describe returns what Restore needs.
func (w *Sweep) Describe() Description {
	s := w.Scenario
	return Description{
		givenFlags: w.given,
		Graph:      s.graph,
		Matrix:     s.network.Matrix,
		Data:       s.Data,
		InputHash:  w.hashContents(),
		Files:      w.Inputs,

		NetworkNotes: w.Notes.Only(note.Latency).Strings(),
		FromPreset:   s.Preset.applied,

		DefaultsRevision: s.defaultsRevision(),
	}
}

// Restore fills the scenario from a description, and returns its sweep. The sweep serves to report existing runs. It
// cannot make runs, because the input files are not read.
func (s *Scenario) Restore(stored Description) (*Sweep, error) {
	s.merging = true
	s.graph = stored.Graph
	s.network.Matrix = stored.Matrix
	s.network.notes = stored.NetworkNotes
	s.Data = stored.Data
	s.hasEarlierDefaults = stored.DefaultsRevision == 0

	// A display flag on the current command line overrides the stored one.
	isOverridden := func(text string) bool {
		name, _, _ := strings.Cut(text, "=")
		return s.IsGiven(name)
	}
	display := slices.DeleteFunc(stored.Display, isOverridden)
	for _, text := range slices.Concat(stored.Settings, display) {
		name, value, _ := strings.Cut(text, "=")
		if name == topologyKey {
			s.Topology = append(s.Topology, value)
		} else if err := s.FlagSet.Set(name, value); err != nil {
			return nil, err
		}
	}

	s.Preset.applied = stored.FromPreset
	w, err := s.Sweep()
	if err != nil {
		return nil, err
	}
	w.Inputs = stored.Files
	return w, nil
}

// IsMerging reports whether the scenario was restored from shards.
func (s *Scenario) IsMerging() bool { return s.merging }

// hashContents hashes the data that was read from the input files. It does not read the files again, because they
// may be pipes.
func (w *Sweep) hashContents() string {
	setup := w.Points[0].Setup // all points share the input files

	hash := sha256.New() // writing to a hash cannot fail
	for _, table := range w.Scenario.network.madeTables {
		_ = json.NewEncoder(hash).Encode([]any{table.Regions, table.Edges, table.Points})
	}
	_ = binary.Write(hash, binary.LittleEndian, setup.Values.Listed)
	if setup.Data != nil {
		hash.Write(setup.Data.Encode())
	}

	if setup.Topology.Kind == topology.File {
		graph, _ := setup.Graphs.Generate(setup.Topology) // cannot fail: setTopology has read the same graph
		fmt.Fprintln(hash, graph.FileIDs())
		for _, name := range graph.FileInfo().Names { // the names decide which nodes the flags refer to
			fmt.Fprintf(hash, "%q", name)
		}
		_ = topology.Write(hash, graph, topology.EdgeList, topology.WriteOptions{})
	}
	return fmt.Sprintf("%x", hash.Sum(nil))
}

// givenFlags are the topology and the flags that were given, each as NAME=VALUE.
type givenFlags struct {
	Settings []string `json:"settings"` // the flags that decide the runs, in the order of the axes
	Display  []string `json:"display"`  // the flags that only choose how results are shown
}

// displayFlags lists the flags that only choose how results are shown.
func displayFlags() []string {
	return append(tableFlags(), "plot", "plot-size", "chart", "metric", "title", "subtitle", "caption", "x-label",
		"y-label", "legend", "bands", "log-x", "log-y")
}

// tableFlags lists the display flags that change the printed results.
func tableFlags() []string { return []string{"metrics", "per", "against", "every-run", "baseline"} }

// GivenFlags returns the settings that were given, in the form in which shards store them.
func (s *Scenario) GivenFlags() (given givenFlags) {
	// add appends a flag to given.Display or given.Settings. It ignores a flag that belongs in neither list.
	add := func(name string, values ...string) {
		for _, value := range values {
			text := name + "=" + strings.ToValidUTF8(s.asWritten(value), "\uFFFD") // JSON allows only valid UTF-8
			if slices.Contains(displayFlags(), name) {
				given.Display = append(given.Display, text)
			} else if name == topologyKey || s.Flag(name) != nil {
				given.Settings = append(given.Settings, text)
			}
		}
	}

	add(topologyKey, s.Topology...)
	s.FlagSet.Visit(func(f *pflag.Flag) {
		switch value := f.Value.(type) {
		case *settings.Flag:
			if value.Form == settings.List {
				add(f.Name, value.Text) // value.String would round fractions
			} else {
				add(f.Name, value.Texts()...)
			}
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
