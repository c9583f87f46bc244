package record

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/model/fault"
	"gossip/internal/model/flags"
	"gossip/internal/model/link"
)

// The names of the link settings that do not simply apply to all links.
const (
	latencyBetween = "latency-between"
	latencyTable   = "latency-table"
	upload         = "upload"
)

// Latency is the fault that packets take time on all links. 0 ends it.
func Latency(l fault.Latency) Fault {
	return Fault{Name: "latency", Text: "latency " + l.String(),
		Conditions: wire.Conditions{Latency: l.String()}}
}

// LatencyBetween takes the place of Latency for nodes of different zones. 0 ends it.
func LatencyBetween(l fault.Latency) Fault {
	return Fault{Name: latencyBetween, Text: latencyBetween + " " + l.String(),
		Conditions: wire.Conditions{Latency: l.String()}}
}

// LatencyTable takes the place of Latency and LatencyBetween where the table has a time, and adds the jitter
// to it. A nil table ends it.
func LatencyTable(table *link.Table, jitter fault.Latency) Fault {
	f := Fault{Name: latencyTable, table: table}
	if table != nil {
		f.Text = table.Source
	}
	if table != nil && jitter != (fault.Latency{}) {
		f.Text, f.Latency = f.Text+", jitter "+jitter.String(), jitter.String()
	}
	return f
}

// Processing is the delay that nodes take to process a message. 0 ends it.
func Processing(l fault.Latency) Fault {
	return Fault{Name: "processing-delay", Text: "processing-delay " + l.String(),
		Conditions: wire.Conditions{Processing: l.String()}}
}

// Upload limits the rate at which each node sends. nil ends it.
func Upload(uploads *link.Uploads) Fault {
	f := Fault{Name: upload, uploads: uploads}
	if uploads != nil {
		f.Text = upload + " " + uploads.Text
	}
	return f
}

// Loss is the fault that packets get lost on all links, with a chance from 0 to 1. 0 ends it.
func Loss(chance float64) Fault {
	return Fault{Name: "loss", Text: "loss " + new(flags.Fraction(chance)).String(),
		Conditions: wire.Conditions{Loss: chance}}
}

// isUnset reports whether a link setting has no effect.
func (f Fault) isUnset() bool {
	return f.Loss == 0 && cmp.Or(f.Latency, f.Processing, "0s") == "0s" && f.table == nil && f.uploads == nil
}

// setData gives the network the table or the rates of a link setting.
func (r *Network) setData(f Fault) {
	switch f.Name {
	case latencyTable:
		r.LatencyTable = f.table
	case upload:
		r.Uploads = f.uploads
	}
}

// CheckZones refuses a LatencyBetween for a topology without zones.
func CheckZones(t Topology, links []Fault) error {
	needsZones := func(f Fault) bool { return f.Name == latencyBetween && f.Latency != "0s" }
	if !t.HasZones() && slices.ContainsFunc(links, needsZones) {
		return fault.NoZonesError(t.Kind, "--latency-between")
	}
	return nil
}

// Conditions returns what the active faults do to packets from one node to another.
func (r *Network) Conditions(from, to int) (c wire.Conditions) {
	factor := 1.0
	for _, f := range r.Faults {
		c.Loss, c.Processing = max(c.Loss, f.Loss), cmp.Or(c.Processing, f.Processing)
		if !f.Affects(from, to) {
			continue
		}
		switch f.Kind {
		case fault.Split, fault.Reset:
			c.Separated = true
		case fault.Cut:
			c.Loss = 1
		case fault.Slow:
			factor = max(factor, f.Factor)
		}
	}
	c.Conduct, c.Byzantine = r.Conduct(from), r.Conduct(to) != gossip.Honest
	c.Liar, c.Claim = r.InFault(fault.Lie, to), r.claim(from)
	c.Latency, c.Upload = r.latency(from, to), r.Uploads.Of(from-1)
	if factor == 1 {
		return c
	}
	if latency, err := fault.ParseLatency(c.Latency); err == nil {
		c.Latency = latency.Times(factor).String()
	}
	return c
}

// latency returns the latency from one node to another, or "" if there is none.
func (r *Network) latency(from, to int) string {
	if measured, ok := r.LatencyTable.Between(from-1, to-1); ok {
		return r.jitter().Plus(measured).String()
	}
	between := r.latencyOf(latencyBetween)
	if between != "" && r.Topology.HasZones() && r.Group(from) != r.Group(to) {
		return between
	}
	return r.latencyOf("latency")
}

// latencyOf returns the latency in the link setting with a name, or "" if it is not in force.
func (r *Network) latencyOf(name string) string {
	if i := slices.IndexFunc(r.Faults, func(f Fault) bool { return f.Name == name }); i >= 0 {
		return r.Faults[i].Latency
	}
	return ""
}

func (r *Network) jitter() fault.Latency {
	jitter, _ := fault.ParseLatency(cmp.Or(r.latencyOf(latencyTable), "0s")) // LatencyTable has written it
	return jitter
}

// LongestLatency returns a time that hardly a packet exceeds unless a node is slow, or 0 if links have no latency.
func (r *Network) LongestLatency() (longest time.Duration) {
	for _, f := range r.Faults {
		if latency, err := fault.ParseLatency(f.Latency); err == nil {
			longest = max(longest, latency.Longest())
		}
	}
	if r.LatencyTable != nil {
		longest = max(longest, r.LatencyTable.Longest+r.jitter().Longest())
	}
	return longest
}
