package epidemic

import (
	"slices"

	"gossip/protocol"
)

// Rumors and anti-entropy have different timers, because hybrid runs both.
const (
	rumorTimer       protocol.Timer = iota // the next cycle of package rumor, or of serf
	antiEntropyTimer                       // the next cycle of anti-entropy
	piggybackTimer                         // in serf, the next probe or reply of the failure detector
)

// modes are the choices of the parameter mode.
var modes = []string{"push", "pull", "pushpull"}

// direction says which way messages move between a node and the peer that it contacts.
type direction struct{ push, pull bool }

func directionOf(mode string) direction { return direction{push: mode != "pull", pull: mode != "push"} }

// fixedIntervalForPull changes params so that max_interval defaults to 0 with mode=pull. Idle nodes then do not slow
// down. The nodes that lack a message are idle, and the message would spread slowly if they pulled less often.
func fixedIntervalForPull(params []protocol.Param) []protocol.Param {
	at := slices.IndexFunc(params, func(p protocol.Param) bool { return p.Name == "max_interval" })
	p := &params[at]
	p.Doc += " and with mode=pull" // Doc ends with the cases in which the default is 0
	p.DefaultFrom = func(v protocol.Values) (any, string) {
		if v.Choice("mode") == "pull" {
			return 0, ""
		}
		return p.Default, ""
	}
	return params
}
