package epidemic

import (
	"slices"
	"strings"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
)

// The timers differ, because hybrid has both.
const (
	rumorTimer       gossip.Timer = iota // the next cycle of rumor mongering
	antiEntropyTimer                     // the next cycle of anti-entropy
	piggybackTimer                       // serf: the next probe or reply
)

// modes are the choices of the parameter mode.
var modes = []string{"push", "pull", "pushpull"}

// direction says which way messages move between a node and the peer that it contacts.
type direction struct{ push, pull bool }

func directionOf(mode string) direction { return direction{push: mode != "pull", pull: mode != "push"} }

// fixedIntervalIn makes 0 the default of max_interval in some modes. The nodes that lack a message are the idle
// ones. If they pull less often, it spreads slowly, and a rumor dies out among the nodes that have it.
func fixedIntervalIn(params []param.Param, modes ...string) []param.Param {
	p := &params[param.Index(params, "max_interval")]
	p.Doc += " and with mode=" + strings.Join(modes, " or ")
	p.Adapt = func(v param.Values, isGiven bool) (int64, string) {
		if !isGiven && slices.Contains(modes, v.Choice("mode")) {
			return 0, ""
		}
		return int64(v.Duration("max_interval")), ""
	}
	return params
}
