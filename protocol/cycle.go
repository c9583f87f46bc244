package protocol

import (
	"cmp"
	"time"
)

// Cycles declares the timing of a Periodic protocol: an interval with jitter, which may grow while nothing happens.
// Only Interval is required.
type Cycles struct {
	Interval time.Duration // the default of the parameter interval
	Timer    Timer         // starts each cycle

	// Idle, unless empty, adds the parameter max_interval, and tells its help when the interval grows, such as "a node
	// learns nothing new". MaxInterval is its default; 0 keeps the interval fixed.
	Idle        string
	MaxInterval time.Duration

	Prefix   string // before the name of each parameter, for a protocol's second kind of cycles
	Activity string // for the help: what the cycles are for, such as "exchange"
	Source   string // for the help: where Interval comes from
}

const defaultJitter = 10 // percent

// Params returns the parameters interval, max_interval and jitter, for Protocol.Params. With --synchronous, the last
// two are 0.
func (c Cycles) Params() []Param {
	activity := cmp.Or(c.Activity, "gossip")
	params := []Param{{
		Name: c.Prefix + "interval", Default: c.Interval,
		Doc: "time between a node's " + activity + " cycles", Source: c.Source,
	}}
	if c.Idle != "" {
		params = append(params, Param{
			Name: c.Prefix + "max_interval", Default: c.MaxInterval, ZeroIsOff: true,
			Doc: "upper limit for the " + activity + " interval, which doubles while " + c.Idle +
				" and is reset as soon as that changes; 0 keeps it fixed, as in the papers, and is " +
				"the default with --synchronous",
			Source: "our choice, known as lazy gossip",
		})
	}
	return append(params, Param{
		Name: c.Prefix + "jitter", Default: defaultJitter, Max: 100, Unit: "percent",
		Doc:    "maximum random deviation (±) of each " + activity + " interval, in percent; 0 with --synchronous",
		Source: "our choice: keeps the nodes' cycles from synchronizing",
	})
}

// New returns a Cycle with the values of the Params, or with nil their defaults. Each node takes a copy of it.
func (c Cycles) New(v Values) Cycle {
	t := &timing{shortest: c.Interval, longest: c.MaxInterval, jitter: defaultJitter, timer: c.Timer}
	if v != nil {
		t.shortest, t.jitter = v.Duration(c.Prefix+"interval"), int64(v.Int(c.Prefix+"jitter"))
		if c.Idle != "" {
			t.longest = v.Duration(c.Prefix + "max_interval")
		}
	}
	return Cycle{timing: t}
}

// timing is what the cycles of all nodes share.
type timing struct {
	shortest, longest time.Duration // intervals; longest is 0 if the interval never grows
	jitter            int64         // percent
	timer             Timer
}

// Cycle times the cycles of one node. Get it from Cycles.New.
type Cycle struct {
	timing   *timing
	alarm    Alarm
	interval time.Duration
}

// Start sets the first cycle. With jitter it comes at a random moment of the interval, so that nodes that start
// together do not act together.
func (c *Cycle) Start(e Env) {
	c.interval = c.timing.shortest
	wait := c.interval
	if c.timing.jitter > 0 {
		wait = 1 + time.Duration(e.Rand().Int64N(int64(wait)))
	}
	c.alarm.Set(e, c.timing.timer, e.Now()+wait)
}

// Due reports whether a timer that has fired starts a cycle. No further one follows without Next or Hurry.
func (c *Cycle) Due(e Env, t Timer) bool { return t == c.timing.timer && c.alarm.Due(e) }

// Next sets the next cycle. After an idle one the interval doubles, up to max_interval.
func (c *Cycle) Next(e Env, idle bool) {
	c.interval = min(2*c.interval, c.timing.longest)
	if !idle || c.interval == 0 {
		c.interval = c.timing.shortest
	}
	wait := c.interval
	if spread := c.spread(); spread > 0 {
		wait += time.Duration(e.Rand().Int64N(int64(2*spread+1))) - spread
	}
	c.alarm.Set(e, c.timing.timer, e.Now()+wait)
}

// Hurry resets the interval, and makes a cycle come after one interval at the latest. Call it when there is news.
func (c *Cycle) Hurry(e Env) {
	c.interval = c.timing.shortest
	if c.alarm.at == 0 || c.alarm.at > e.Now()+c.interval+c.spread() {
		c.Next(e, false)
	}
}

// Interval returns the current interval without jitter; 0 until a cycle is set.
func (c *Cycle) Interval() time.Duration { return c.interval }

func (c *Cycle) spread() time.Duration { return c.interval * time.Duration(c.timing.jitter) / 100 }
