package cli

import (
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/files/nodename"
)

type faultsResult struct {
	Faults []record.Fault `json:"faults"`
	names  nodename.Table
}

func newFaultsResult(rec record.Network, faults ...record.Fault) faultsResult {
	return faultsResult{Faults: text.OrEmpty(faults), names: rec.Names()}
}

// WriteText writes a line for each fault that was injected or cleared.
func (r faultsResult) WriteText(p text.Page) error {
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

// activeFaultsResult lists the active faults. Its JSON includes the link settings with which the network was started.
// Its text has a table of the faults, and then a line with those settings.
type activeFaultsResult faultsResult

func (r activeFaultsResult) WriteText(p text.Page) error {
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

	if len(r.injected()) > 0 {
		p.Printf("\n")
	}
	p.Printf("The network was started with %s.\n", text.Printable(text.And(settings)))
	return err
}

// injected returns the faults without the link settings of the start.
func (r activeFaultsResult) injected() []record.Fault {
	return slices.DeleteFunc(slices.Clone(r.Faults), record.Fault.IsFromStart)
}

func (r activeFaultsResult) writeTable(p text.Page) error {
	faults := r.injected()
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

// announceFaults prints faults that have just begun or ended.
func (c *cli) announceFaults(rec record.Network, changed ...record.Fault) {
	// Ignore write errors here: the flush at the end of the command reports them.
	_ = c.print(newFaultsResult(rec, changed...))
	_ = c.out.Flush()
	c.noteUncovered(rec, changed)
}

// noteUncovered names the link settings that apply again after some faults have ended.
func (c *cli) noteUncovered(rec record.Network, changed []record.Fault) {
	for _, ended := range changed {
		if !ended.Over || !ended.IsLinkSetting() || !ended.IsInjected() {
			continue
		}
		for _, f := range rec.SettingsOf(ended.Name) {
			c.noteUnlessJSON("%s applies again", f.Quoted())
		}
	}
}

// noteLoss warns if the links lose packets and the protocol does not repair the losses.
func (c *cli) noteLoss(rec record.Network) {
	info := rec.ProtocolInfo()
	losesPackets := rec.Links().LosesPackets() || slices.ContainsFunc(rec.Faults, record.Fault.LosesSomePackets)
	if losesPackets && info.SpreadsMessages() && !info.RepairsLoss() {
		c.warn("nodes will miss messages because protocol %s does not recover from packet loss; "+
			"start the network with --protocol hybrid to avoid this", info.Name)
	}
}

// noteResumedFaults says what --resume has done with the faults that were active when the network ended.
func (c *cli) noteResumedFaults(saved []record.Fault) {
	for _, f := range saved {
		switch {
		case !f.OutlastsStop():
			c.noteUnlessJSON("the fault %s has ended with the stop of the network", f.Quoted())
		case f.IsInjected():
			c.noteUnlessJSON("the injected %s is still active; gossip heal %s clears it", f.Quoted(), f.Name)
		}
	}
}
