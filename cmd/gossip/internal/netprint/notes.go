package netprint

import (
	"slices"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/model/fault"
)

// NoteLoss warns if the links lose packets and the protocol is not certain to repair the losses.
func NoteLoss(c *running.Command, rec record.Network) {
	info := rec.ProtocolInfo()
	losesPackets := rec.Links().LosesPackets() || slices.ContainsFunc(rec.Faults, record.Fault.LosesSomePackets)
	if losesPackets && info.SpreadsMessages() && !info.RepairsLoss() {
		c.Warn("nodes may miss messages because protocol %s does not guarantee delivery under packet loss; "+
			"start the network with --protocol hybrid to avoid this", info.Name)
	}
}

// NoteHubs adds a note if the hubs of a running network may not be what the user expects.
func NoteHubs(c *running.Command, rec record.Network) {
	if rec.HasMembership() {
		c.Note("%s", fault.ContactsNote)
	}
	if fault.Degrees(rec.Degree).LacksHubs(rec.IDs()) {
		c.Note("%s", fault.NoHubsNote)
	}
}

// NoteDead says that dead nodes get a change later.
func NoteDead(c *running.Command, dead []int) {
	if len(dead) > 0 && !c.WantsJSON() {
		c.PrintNotes(note.Unusedf("%s dead; the change applies after a restart", text.NodesAre(dead)))
	}
}

// NoteSplit warns if the network is split. It does so with -o json, too: nobody should miss this.
func NoteSplit(c *running.Command, parts [][]int, split bool) {
	if !split {
		return
	}
	c.Warn("the network is now split into %d components:", len(parts))
	for _, part := range parts {
		c.Inform("  %s", text.Ranges(part))
	}
}

// NoteDamage warns that the journal of a node was damaged, unless the description of the damage is empty.
func NoteDamage(c *running.Command, node int, damage string) {
	if damage != "" {
		c.Warn("the journal of %s%d was damaged: %s; "+
			"the node fetches the missing data if a peer has it",
			text.NodePrefix, node, damage)
	}
}

// NoteNotHandedOver warns that no peer has taken the data of a node. messages is their number, or 0 if it is unknown.
// journal says where the data is kept, or is empty if it is lost.
func NoteNotHandedOver(c *running.Command, node, messages int, journal string) {
	count := ""
	if messages > 0 {
		count = " (up to " + text.Count(messages, "message") + ")"
	}
	outcome := "is lost" + count
	if journal != "" {
		outcome = "remains" + count + " in " + text.Printable(journal)
	}

	c.Warn("%s%d could not hand over its messages or shared state to a peer; "+
		"anything that was stored only there %s", text.NodePrefix, node, outcome)
}

// NoteHolders warns if no peer has confirmed the data that a node has accepted. holders is the number of nodes that
// are known to store the data. The argument what is the warning's name for the data, such as "the message".
func NoteHolders(c *running.Command, rec record.Network, node, holders int, what string) {
	isOnlyHolder := holders == 1
	if !isOnlyHolder {
		return
	}

	risk := "dies"
	if rec.Durable {
		risk = "loses its journal"
	}
	c.Warn("no peer has confirmed %s, which may be lost if %s%d %s", what, text.NodePrefix, node, risk)
}

// NoteIncomplete warns if a node has not fetched the shared state. It does so with -o json, too.
func NoteIncomplete(c *running.Command, node int, incomplete bool) {
	if incomplete {
		c.Warn("the shared state of %s%d may be incomplete: it has reached no peer that has the "+
			"state since its start, or has no room for that state", text.NodePrefix, node)
	}
}

// NoteRandomSeed prints a seed that was chosen at random, so that the user can repeat the command.
func NoteRandomSeed(c *running.Command, seed uint64) {
	c.UnlessJSON().Inform("seed: %d (repeat with --seed %d)", seed, seed)
}
