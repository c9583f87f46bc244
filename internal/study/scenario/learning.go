package scenario

import (
	"fmt"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/internal/sim"
)

// This file has what differs for protocols that learn: their data, and the notes about it.

// Learns reports whether the protocol trains a model.
func (p Point) Learns() bool { return p.Setup.Protocol.Info().Learns() }

// AllLearn reports whether the protocols of all points train a model.
func (w *Sweep) AllLearn() bool { return !w.AnyPoint(func(p Point) bool { return !p.Learns() }) }

// DataInfo is what a design needs to know about the data, also when it merges shards and reads no file.
type DataInfo struct {
	dataset.Size
	Summary string `json:"summary"`
}

// readData returns nil if no protocol learns.
func (s *Scenario) readData() (*dataset.Set, error) {
	if !slices.ContainsFunc(s.protocols(), gossip.ProtocolInfo.Learns) {
		return nil, nil
	}
	file, err := s.DataSource().Read()
	if err != nil {
		return nil, err
	}
	s.Data = DataInfo{Size: file.Size(), Summary: file.Summary()}
	return file.Set, nil
}

// dataNote returns a note if there are too few rows for the nodes, and else "".
func dataNote(data dataset.Size, nodes int) string {
	if data.TrainingRows >= nodes {
		return ""
	}
	return fmt.Sprintf("the data has only %s; the nodes that get none pass models on without training them",
		text.Amount(data.TrainingRows, "training row"))
}

// noteLearning adds the notes about a point that learns.
func (w *Sweep) noteLearning(p Point) {
	s := p.Setup
	if note := dataNote(w.Scenario.Data.Size, s.Topology.N); note != "" {
		w.addNote(note)
	}
	line, _ := s.Faults.Timeline(s.Topology.N, 0) // setFaults has checked the plan
	if len(line) > 0 && line[len(line)-1].At >= s.Until && w.Scenario.Text("until") == "" {
		w.addNote(fmt.Sprintf("a run ends after %d cycles, before the last fault begins or ends; "+
			"--until makes it longer", sim.DefaultLearningCycles))
	}
}
