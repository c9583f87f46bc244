package netprint

import (
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/files/nodename"
)

// FaultList is a result with faults that have just begun or ended.
type FaultList struct {
	Faults []record.Fault `json:"faults"`
	names  nodename.Table
}

// NewFaultList returns the result for some faults of a network.
func NewFaultList(rec record.Network, faults ...record.Fault) FaultList {
	return FaultList{Faults: text.OrEmpty(faults), names: rec.Names()}
}

// WriteText writes a line for each fault that was injected or cleared.
func (r FaultList) WriteText(p text.Page) error {
	for _, f := range r.Faults {
		phrase := f.TextWithNames(r.names)
		if f.Over {
			p.Printf("Cleared %q\n", phrase)
		} else {
			p.Printf("Injected %q at %s (name: %s)\n", phrase, injectionTime(f), f.Name)
		}
	}
	return nil
}

// ActiveFaults lists the active faults. Its JSON includes the link settings with which the network was started.
// Its text has a table of the faults, and then a line with those settings.
type ActiveFaults FaultList

// WriteText writes the table and the line of settings.
func (r ActiveFaults) WriteText(p text.Page) error {
	err := r.writeTable(p)

	var settings []string
	for _, f := range r.Faults {
		if f.IsFromStart() {
			settings = append(settings, f.Text)
		}
	}
	if len(settings) == 0 {
		return err
	}

	if len(r.Injected()) > 0 {
		p.Printf("\n")
	}
	p.Printf("The network was started with %s.\n", text.Printable(text.And(settings)))
	return err
}

// Injected returns the faults without the link settings of the start.
func (r ActiveFaults) Injected() []record.Fault {
	return slices.DeleteFunc(slices.Clone(r.Faults), record.Fault.IsFromStart)
}

func (r ActiveFaults) writeTable(p text.Page) error {
	faults := r.Injected()
	if len(faults) == 0 {
		return nil
	}

	var t text.Table
	t.Row("NAME", "SINCE", "FAULT")
	for _, f := range faults {
		t.Row(f.Name, injectionTime(f), f.TextWithNames(r.names))
	}
	return t.Write(p)
}

func injectionTime(f record.Fault) string { return time.Unix(0, f.SinceNS).Format(time.TimeOnly) }
