package gossip

import (
	"fmt"
	"slices"
	"time"

	"gossip/internal/core/param"
)

// CycleConfig says when a node has its next cycle: after an interval with jitter, which may grow while
// nothing happens.
type CycleConfig struct {
	Interval    time.Duration
	MaxInterval time.Duration // the interval doubles up to this while the node is idle; 0: it never grows
	Jitter      int64         // percent
	Timer       Timer         // starts a cycle
}

// CycleParams declares the parameters interval, max_interval and jitter of a CycleConfig.
type CycleParams struct {
	Prefix      string // before each name, if a protocol has several kinds of cycles
	Activity    string // what the cycles are for, such as "exchange"
	Idle        string // when the interval grows, such as "a node learns nothing new"; "": there is no max_interval
	Interval    string // the default
	MaxInterval string // the default
	Source      string // of the default interval
	Timer       Timer
}

// Params returns the declarations.
func (c CycleParams) Params() []param.Param {
	const shortest, longest = int64(time.Millisecond), int64(time.Hour)
	params := []param.Param{
		{
			Name: c.Prefix + "interval", Type: param.Duration, Min: shortest, Max: longest, Default: c.Interval,
			Doc: "time between a node's " + c.Activity + " cycles", Source: c.Source,
		}, {
			Name: c.Prefix + "max_interval", Type: param.Duration, Min: shortest, Max: longest,
			Default: c.MaxInterval, Optional: true, InRounds: param.ZeroByDefault,
			Doc: "upper limit for the " + c.Activity + " interval, which doubles while " + c.Idle +
				" and is reset as soon as that changes; 0 keeps it fixed, as in the papers, and is " +
				"the default with --synchronous",
			Source: "our choice, known as lazy gossip",
		}, {
			Name: c.Prefix + "jitter", Type: param.Integer, Unit: "percent", Max: 100, Default: "10",
			InRounds: param.AlwaysZero,
			Doc: "maximum random deviation (±) of each " + c.Activity + " interval, in percent; " +
				"0 with --synchronous",
			Source: "our choice: keeps the nodes' cycles from synchronizing",
		},
	}
	if c.Idle == "" {
		return slices.Delete(params, 1, 2)
	}
	return params
}

// Config reads the values of the parameters, and refuses a max_interval below the interval.
func (c CycleParams) Config(v param.Values) (CycleConfig, error) {
	v = v.Under(c.Prefix)
	cfg := CycleConfig{Interval: v.Duration("interval"), Jitter: int64(v.Int("jitter")), Timer: c.Timer}
	if c.Idle != "" {
		cfg.MaxInterval = v.Duration("max_interval")
	}
	if cfg.MaxInterval != 0 && cfg.MaxInterval < cfg.Interval {
		return cfg, &param.Error{
			Text: fmt.Sprintf("%smax_interval=%s is shorter than %sinterval=%s",
				c.Prefix, param.FormatDuration(cfg.MaxInterval), c.Prefix, param.FormatDuration(cfg.Interval)),
			Advice: fmt.Sprintf("raise it, or set %smax_interval=0 to keep the interval fixed", c.Prefix),
		}
	}
	return cfg, nil
}

// CycleTimer starts the cycles of one node.
type CycleTimer struct {
	alarm    Alarm
	interval time.Duration // the current one; 0 before the first cycle
}

// SetFirst sets the first cycle. With jitter it comes at a random moment of the interval, so that nodes
// that start together do not act together.
func (c *CycleTimer) SetFirst(e *Env, cfg *CycleConfig) {
	c.interval = cfg.Interval
	if cfg.Jitter == 0 {
		c.alarm.Set(e, cfg.Timer, e.Now()+cfg.Interval)
		return
	}
	c.alarm.Set(e, cfg.Timer, e.Within(cfg.Interval))
}

// Due reports whether a timer that has fired starts a cycle.
func (c *CycleTimer) Due(e *Env, cfg *CycleConfig, timer Timer) bool {
	return timer == cfg.Timer && c.alarm.Due(e)
}

// SetNext sets the next cycle. After an idle one the interval doubles, if it may grow.
func (c *CycleTimer) SetNext(e *Env, cfg *CycleConfig, idle bool) {
	c.interval = min(2*c.interval, cfg.MaxInterval)
	if !idle || c.interval == 0 {
		c.interval = cfg.Interval
	}
	c.alarm.Set(e, cfg.Timer, e.Now()+cfg.withJitter(e, c.interval))
}

// SpeedUp is called when there is news: the next cycle comes after one normal interval at the latest.
func (c *CycleTimer) SpeedUp(e *Env, cfg *CycleConfig) {
	c.interval = cfg.Interval
	latest := e.Now() + cfg.Interval + cfg.Interval*time.Duration(cfg.Jitter)/100
	if c.alarm == 0 || time.Duration(c.alarm) > latest {
		c.alarm.Set(e, cfg.Timer, e.Now()+cfg.withJitter(e, cfg.Interval))
	}
}

// Interval returns the current interval, without jitter.
func (c *CycleTimer) Interval() time.Duration { return c.interval }

// HasSlowedDown reports whether the interval has grown.
func (c *CycleTimer) HasSlowedDown(cfg *CycleConfig) bool { return c.interval > cfg.Interval }

func (c *CycleConfig) withJitter(e *Env, interval time.Duration) time.Duration {
	spread := int64(interval) * c.Jitter / 100
	if spread == 0 {
		return interval
	}
	return interval + time.Duration(e.Rand().Int64N(2*spread+1)-spread)
}
