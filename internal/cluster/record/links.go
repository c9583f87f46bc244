package record

import (
	"slices"
	"strings"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/core/wire"
	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
)

// The record stores each link setting as a fault with the name of the setting, so that gossip heal can clear it. The
// exception is the jitter, which belongs to the fault of the latency table.
const (
	latency       = "latency"
	latencyTable  = "latency-table"
	latencyJitter = "latency-jitter"
	upload        = "upload"
)

// LinkFaults returns a fault for each link setting that has an effect.
func LinkFaults(s link.Settings) (faults []Fault) {
	for _, setting := range settings.LinkTexts(s) {
		f := Fault{Name: setting.Name, Text: setting.Name + " " + setting.Value}
		switch setting.Name {
		case latencyJitter:
			continue // see tableFault
		case upload:
			f.uploads = s.Uploads
		default:
			// Find the conditions of a link that has only this setting. Its ends, the nodes 0 and 1, are in different
			// zones, so that the latency between zones applies, too.
			zones := []int{0, 1}
			model := link.NewModel(settings.ParseLinks(setting), zones)
			f.Conditions = model.Wire(0, 1)
		}
		faults = append(faults, f)
	}
	if s.Table == nil {
		return faults
	}

	// The list begins with the faults of the other latencies. The fault of the table goes right after them.
	otherLatencies := link.Settings{Latency: s.Latency, Between: s.Between}
	tableIndex := len(settings.LinkTexts(otherLatencies))
	return slices.Insert(faults, tableIndex, tableFault(s))
}

// tableFault returns the fault for the latency table and its jitter. The jitter is stored in the fault's field Latency.
// That field is free, because the latencies are in the table.
func tableFault(s link.Settings) Fault {
	jitter := s.Jitter.TextOrEmpty()
	f := Fault{Name: latencyTable, Text: s.Table.Source, table: s.Table}
	f.Latency = jitter
	if jitter != "" {
		f.Text += ", jitter " + jitter
	}
	return f
}

// setData copies the latency table or the upload rates from a fault into the network. It ignores faults of other kinds.
func (r *Network) setData(f Fault) {
	switch f.Name {
	case latencyTable:
		r.LatencyTable = f.table
	case upload:
		r.Uploads = f.uploads
	}
}

// Links returns the link settings that are in force.
func (r *Network) Links() link.Settings {
	var texts []param.Setting
	for _, f := range r.Faults {
		if f.Name == latencyTable {
			jitter := f.Latency // see tableFault
			texts = append(texts, param.Setting{Name: latencyJitter, Value: jitter})
		} else if f.IsLinkSetting() {
			value := strings.TrimPrefix(f.Text, f.Name+" ")
			texts = append(texts, param.Setting{Name: f.Name, Value: value})
		}
	}

	s := settings.ParseLinks(texts...)
	s.Table = r.LatencyTable
	s.Uploads = r.Uploads
	if r.hasInjectedLatency() {
		s.Table, s.Jitter = nil, link.Latency{}
	}
	return s
}

// LongestLatency returns a latency that hardly any packet exceeds, unless a fault makes a node slow. It does not
// include the processing time.
func (r *Network) LongestLatency() time.Duration {
	links := r.Links()
	return links.LongestLatency() - links.Processing.Longest()
}

// LinkModel returns the link settings with the rules of the active faults. The model numbers the nodes from 0, so a
// node has the index ID - 1.
func (r *Network) LinkModel() *link.Model {
	links := r.Links()
	var zones []int
	if links.Between.Longest() > 0 && r.Topology.HasZones() {
		zones = slices.Repeat([]int{NoGroup}, r.NextID)
		for _, node := range r.Nodes {
			zones[node.ID-1] = node.Group
		}
	}

	model := link.NewModel(links, zones)
	for _, f := range r.Faults {
		if rule, ok := f.Rule(); ok {
			model.Begin(rule)
		}
	}
	return &model
}

// Conditions returns what the active faults do to packets from one node to another.
func (r *Network) Conditions(from, to int) wire.Conditions { return r.conditionsFrom(from)(to) }

// conditionsFrom returns Conditions for one sender, so that the model is made only once for all its peers.
func (r *Network) conditionsFrom(from int) func(to int) wire.Conditions {
	if len(r.Faults) == 0 {
		return func(int) wire.Conditions { return wire.Conditions{} }
	}

	model := r.LinkModel()
	conduct := r.Conduct(from)
	claim := r.claim(from)
	return func(to int) wire.Conditions {
		c := model.Wire(from-1, to-1)
		if r.HasMembership() {
			c.ReturnLoss = model.Wire(to-1, from-1).Loss
		}
		c.Conduct = conduct
		c.Claim = claim
		c.Byzantine = r.Conduct(to) != gossip.Honest
		c.Liar = r.InFault(fault.Lie, to)
		return c
	}
}

// NeedsNewerRelease reports whether the fault is of a kind that early releases of gossip would ignore or misread.
func (f Fault) NeedsNewerRelease() bool {
	if f.RecentConditions != (wire.RecentConditions{}) {
		return true
	}
	return f.Kind == fault.Lose || f.Kind == fault.Lag || f.IsBothWays
}

// adjustFormatToFaults raises r.Format while the record has a fault that early releases would drop, so that these
// releases refuse to use the network. It lowers the format again when no such fault is left.
func (r *Network) adjustFormatToFaults() {
	if slices.ContainsFunc(r.Faults, Fault.NeedsNewerRelease) {
		r.Format = ConditionsFormat
	} else if r.Format > TopicsFormat {
		r.Format = TopicsFormat
	}
}
