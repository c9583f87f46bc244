package scenario

import (
	"fmt"

	"gossip/internal/base/text"
	"gossip/internal/model/fault"
)

// This file covers protocols that do more than spread messages, with packets of their own.

// actsWithoutMessages reports whether the protocol of a point may send packets although nobody has published anything.
func (p Point) actsWithoutMessages() bool {
	protocol := p.Setup.Protocol
	if info := protocol.Info(); info.IsAdded {
		_, hasInterval := protocol.Interval()
		return hasInterval || len(info.Packets) > 0
	}
	return protocol.Endless() && protocol.GivesUpAfter() == 0
}

// noteOwnPackets adds a note if drop or corrupt cannot reach the data in the packets of a user's protocol. Only the
// protocol knows what a body means, so the core neither withholds nor forges it.
func (w *Sweep) noteOwnPackets(p Point) {
	info := p.Setup.Protocol.Info()
	if !info.IsAdded {
		return
	}

	var uncorrupted, undropped []string // the names of the kinds
	for _, kind := range info.Packets {
		// In a run without messages, any packet is the protocol's own data. Both faults reach parts.
		if kind.CarriesPart() || (kind.Declared.Body == nil && p.Publishes()) {
			continue
		}
		uncorrupted = append(uncorrupted, kind.Name)
		if !kind.Announces() {
			undropped = append(undropped, kind.Name)
		}
	}

	if p.Setup.Faults.Has(fault.Drop) && undropped != nil {
		w.addNote(fmt.Sprintf("drop withholds messages, but not the packets of kind %s of protocol %s; "+
			"to lose those too, use --loss or the fault cut", text.And(undropped), info.Name))
	}
	if p.Setup.Faults.Has(fault.Corrupt) && uncorrupted != nil {
		w.addNote(fmt.Sprintf("corrupt changes the texts of messages, but not the packets of kind %s of protocol %s",
			text.And(uncorrupted), info.Name))
	}
}
