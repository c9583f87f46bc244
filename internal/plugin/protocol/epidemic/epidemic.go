package epidemic

import (
	"slices"

	"gossip/protocol"
)

// The timers differ, because hybrid has both.
const (
	rumorTimer       protocol.Timer = iota // the next cycle of package rumor, or of serf
	antiEntropyTimer                       // the next cycle of anti-entropy
	piggybackTimer                         // serf: the next probe or reply
)

// modes are the choices of the parameter mode.
var modes = []string{"push", "pull", "pushpull"}

// direction says which way messages move between a node and the peer that it contacts.
type direction struct{ push, pull bool }

func directionOf(mode string) direction { return direction{push: mode != "pull", pull: mode != "push"} }

// fixedIntervalForPull makes 0 the default of max_interval with mode=pull. The nodes that lack a message are the idle
// ones. If they pull less often, it spreads slowly.
func fixedIntervalForPull(params []protocol.Param) []protocol.Param {
	p := &params[slices.IndexFunc(params, func(p protocol.Param) bool { return p.Name == "max_interval" })]
	p.Doc += " and with mode=pull"
	p.DefaultFrom = func(v protocol.Values) (any, string) {
		if v.Choice("mode") == "pull" {
			return 0, ""
		}
		return p.Default, ""
	}
	return params
}
