package scenario

import (
	"fmt"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/internal/model/runspec"
)

// This file reads the training data of protocols that learn, and makes the notes about that data.

// Learns reports whether the protocol trains a model.
func (p Point) Learns() bool { return p.Setup.Protocol.Info().Learns() }

// AllLearn reports whether the protocols of all points train a model.
func (w *Sweep) AllLearn() bool {
	for _, p := range w.Points {
		if !p.Learns() {
			return false
		}
	}
	return true
}

// DataInfo is what an experiment needs to know about the training data. Shards store it, so that merging them does
// not need the data file.
type DataInfo struct {
	dataset.Size
	Summary string `json:"summary"`
}

// readData reads the training data. It returns nil if no protocol learns.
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

// fewRowsNote returns a note if there are fewer training rows than nodes, and "" otherwise.
func fewRowsNote(data dataset.Size, nodes int) string {
	if data.TrainingRows >= nodes {
		return ""
	}
	return fmt.Sprintf("the data has only %s; the nodes that get none pass models on without training them",
		text.Amount(data.TrainingRows, "training row"))
}

// noteLearning adds the notes about a point whose protocol learns.
func (w *Sweep) noteLearning(p Point) {
	s := p.Setup
	if note := fewRowsNote(w.Scenario.Data.Size, s.Topology.N); note != "" {
		w.addNote(note)
	}

	timeline, _ := s.Faults.Timeline(s.Topology.N, 0) // setFaults has checked the plan
	hasLateFault := len(timeline) > 0 && timeline[len(timeline)-1].At >= s.Until
	if hasLateFault && w.Scenario.Text("until") == "" {
		w.addNote(fmt.Sprintf("a run ends after %d cycles, before the last fault begins or ends; "+
			"--until makes it longer", runspec.DefaultLearningCycles))
	}
}
