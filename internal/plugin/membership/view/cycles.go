package view

import (
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
)

// PeriodTimer starts the next cycle of a membership. A membership numbers its other timers from here on.
const PeriodTimer = gossip.FirstMembershipTimer

// ReconnectParam declares the parameter reconnect.
func ReconnectParam() param.Param {
	return param.NewDuration("reconnect", "5s",
		"time between attempts to reconnect to lost members, which heals partitions",
		"our choice: short enough to watch a partition heal; serf uses 30s").OrOff()
}

// TakeTurn reports whether a periodic task is due, and if so sets its next time. An interval of 0 means never.
func TakeTurn(e gossip.MemberEnv, next *time.Duration, interval time.Duration) bool {
	if interval == 0 || e.Now() < *next {
		return false
	}
	*next = e.Now() + interval
	return true
}
