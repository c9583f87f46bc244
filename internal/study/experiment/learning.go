package experiment

import (
	"fmt"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/internal/sim"
	"gossip/internal/study/render"
)

// This file has what differs for protocols that learn: their data, its cost, and the learning curve.

func (p designPoint) learns() bool { return p.Setup.Protocol.Info().Learns() }

func (d *Design) allLearn() bool { return !d.anyPoint(func(p designPoint) bool { return !p.learns() }) }

// dataInfo is what a design needs to know about the data, also when it merges shards and reads no file.
type dataInfo struct {
	dataset.Size
	Summary string `json:"summary"`
}

// readData returns nil if no protocol learns, and when shards are merged.
func (s *Scenario) readData() (*dataset.Set, error) {
	if s.merging || !slices.ContainsFunc(s.protocols(), gossip.ProtocolInfo.Learns) {
		return nil, nil
	}
	file, err := s.dataFlags.Read()
	if err != nil {
		return nil, err
	}
	s.data = dataInfo{Size: file.Size(), Summary: file.Summary()}
	return file.Set, nil
}

// DataNote returns a note if there are too few rows for the nodes, and else "".
func DataNote(data dataset.Size, nodes int) string {
	if data.TrainingRows >= nodes {
		return ""
	}
	return fmt.Sprintf("the data has only %s; the nodes that get none pass models on without training them",
		text.Amount(data.TrainingRows, "training row"))
}

// noteLearning adds the notes about a point that learns.
func (d *Design) noteLearning(p designPoint) {
	s := p.Setup
	if note := DataNote(d.scenario.data.Size, s.Topology.N); note != "" {
		d.addNote(note)
	}
	line, _ := s.Faults.Timeline(s.Topology.N, 0) // setFaults has checked the plan
	if len(line) > 0 && line[len(line)-1].At >= s.Until && d.scenario.until == "" {
		d.addNote(fmt.Sprintf("a run ends after %d cycles, before the last fault begins or ends; "+
			"--until makes it longer", sim.DefaultLearningCycles))
	}
}

// estimateLearning returns the memory and the time that the models add to a run, rounded up.
func (s *Setup) estimateLearning(data dataset.Size, edges float64) (int64, time.Duration) {
	const (
		bytesPerWeight, modelsPerNode = 8, 4 // with those in flight, and garbage
		nsPerTrainingCell             = 2
		nsPerTestCell, testsPerNode   = 0.5, 45
		nsPerPacket, nsPerWeight      = 1000, 10
	)
	n, features := float64(s.Topology.N), float64(data.Features)
	cycles := float64(s.Until / sim.RoundLength(s.Protocol))
	trainingCells, testCells := float64(data.TrainingRows)*features, float64(data.TestRows)*features
	memory := bytesPerWeight*(n*modelsPerNode*features+trainingCells) + min(edges, 4*n)*memoryPerPacket
	perCycle := float64(trainingCells*nsPerTrainingCell) + float64(n*(nsPerPacket+float64(features*nsPerWeight)))
	runTime := float64(cycles*perCycle) + float64(min(cycles, testsPerNode)*n*testCells*nsPerTestCell)
	return int64(min(memory, 1<<61)), time.Duration(min(runTime, 1<<61))
}

// CyclePoint is a point of a learning curve.
type CyclePoint struct {
	Cycle     int  `json:"cycle"`
	TestError Stat `json:"test_error"`
}

// learningCurve returns the test error after each measured cycle, over the runs in which a node counts then.
func (p Summary) learningCurve() (curve []CyclePoint) {
	if !p.learns() {
		return nil
	}
	byCycle := make(map[int][]float64)
	for _, run := range p.Runs {
		for _, point := range run.Curve {
			byCycle[int(point.Time)] = append(byCycle[int(point.Time)], point.Value)
		}
	}
	for cycle, values := range byCycle {
		curve = append(curve, CyclePoint{cycle, StatOf(values)})
	}
	slices.SortFunc(curve, func(a, b CyclePoint) int { return a.Cycle - b.Cycle })
	return curve
}

// learningChart shows the test error against the cycles. The axis is logarithmic, because most of the progress is
// made in the first cycles.
func (r *Report) learningChart() render.Chart {
	const logFrom = 20 // cycles
	m := metricNamed("test_error")
	c := render.Chart{
		Title: "Test error by cycle", Subtitle: r.caption(),
		X: newAxis("cycles", false, ""), Y: newAxis(m.Axis+", mean over the nodes", true, ""),
	}
	for _, p := range r.Points {
		s := render.Series{Name: r.curveName(p, "")}
		for _, point := range p.learningCurve() {
			addMean(&s, float64(point.Cycle), &point.TestError, true)
			c.X.Log = c.X.Log || point.Cycle >= logFrom
		}
		if len(s.X) > 0 {
			c.Series = append(c.Series, s)
		}
	}
	c.Caption = r.explainCurves(m, c.Series)
	return c
}
