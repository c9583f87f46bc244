package view

import (
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
)

// PeriodTimer starts the next cycle of a membership. The other timers of a membership have the numbers after it.
const PeriodTimer = gossip.FirstMembershipTimer

// ReconnectParam declares the parameter reconnect.
func ReconnectParam() param.Param {
	return param.NewDuration("reconnect", "5s",
		"time between attempts to reconnect to lost members, which heals partitions",
		"our choice: short enough to watch a partition heal; serf uses 30s").OrOff()
}

// TakeTurn reports whether a periodic task is due. If so, it sets *next to the time at which the task is due again.
// A task with an interval of 0 is never due.
func TakeTurn(e gossip.MemberEnv, next *time.Duration, interval time.Duration) bool {
	if interval == 0 || e.Now() < *next {
		return false
	}
	*next = e.Now() + interval
	return true
}
