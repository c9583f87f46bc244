package faults

import (
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/cluster/record"
)

// announceFaults prints faults that have just begun or ended.
func announceFaults(c *running.Command, rec record.Network, changed ...record.Fault) {
	// Ignore write errors here: the flush at the end of the command reports them.
	_ = c.Print(netprint.NewFaultList(rec, changed...))
	_ = c.Out.Flush()
	noteUncovered(c, rec, changed)
}

// noteUncovered names the link settings that apply again after some faults have ended.
func noteUncovered(c *running.Command, rec record.Network, changed []record.Fault) {
	for _, ended := range changed {
		if !ended.Over || !ended.IsLinkSetting() || !ended.IsInjected() {
			continue
		}
		for _, f := range rec.SettingsOf(ended.Name) {
			c.UnlessJSON().Note("%s applies again", f.Quoted())
		}
	}
}
