package scenario

import (
	"cmp"
	"fmt"
	"slices"

	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/internal/files/datafile"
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
	Summary     string `json:"summary"`
	OmittedRows int    `json:"omitted_rows,omitempty"` // see datafile.File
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
	s.Data = DataInfo{Size: file.Size(), Summary: file.Summary(), OmittedRows: file.OmittedRows}
	return file.Set, nil
}

// noteData says how the training data was read, if there is any.
func (w *Sweep) noteData() {
	s := w.Scenario
	if s.Data.Summary == "" {
		return
	}

	path := s.pathInNotes(s.Text("data"))
	w.Notes.AddTexts(note.Data, cmp.Or(path, "the synthetic data")+" has "+s.Data.Summary)
	w.Notes.Add(datafile.Warnings(s.Data.Size, s.Data.OmittedRows)...)
}

// noteFewRows adds a note if there are fewer training rows than nodes.
func (w *Sweep) noteFewRows(nodes int) {
	if rows := w.Scenario.Data.TrainingRows; rows < nodes {
		w.addNote(fmt.Sprintf("the data has only %s; the nodes that get none pass models on without training them",
			text.Amount(rows, "training row")))
	}
}

// noteLearning adds the notes about a point whose protocol learns.
func (w *Sweep) noteLearning(p Point) {
	s := p.Setup
	w.noteFewRows(s.Topology.N)

	timeline, _ := s.Faults.Timeline(s.Topology.N, 0) // setFaults has checked the plan
	hasLateFault := len(timeline) > 0 && timeline[len(timeline)-1].At >= s.Until
	if hasLateFault && w.Scenario.Text("until") == "" && !w.isComparison() {
		w.addNote(fmt.Sprintf("a run ends after %d cycles, before the last fault begins or ends; "+
			"--until makes it longer", runspec.DefaultLearningCycles))
	}
}
