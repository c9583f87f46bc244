package gossip

import (
	"fmt"
	"time"
)

// cycleConfig says when a node has its next cycle: after an interval with jitter, which may grow while
// nothing happens.
type cycleConfig struct {
	interval    time.Duration
	maxInterval time.Duration // the interval doubles up to this while the node is idle; 0: it never grows
	jitter      int64         // percent
	timer       Timer         // starts a cycle
}

// cycleParams declares the parameters of a cycleConfig. The text activity says what the cycles are for, and
// idle when the interval grows.
func cycleParams(prefix, activity, interval, maxInterval, idle, source string) []Param {
	const shortest, longest = int64(time.Millisecond), int64(time.Hour)
	return []Param{
		{
			Name: prefix + "interval", Type: Duration, Min: shortest, Max: longest, Default: interval,
			Doc: "time between a node's " + activity + " cycles", Source: source,
		}, {
			Name: prefix + "max_interval", Type: Duration, Min: shortest, Max: longest,
			Default: maxInterval, Optional: true,
			Doc: "upper limit for the " + activity + " interval, which doubles while " + idle +
				" and is reset as soon as that changes; 0 keeps it fixed, as in the papers",
			Source: "our choice, known as lazy gossip",
		}, {
			Name: prefix + "jitter", Type: Integer, Unit: "percent", Max: 100, Default: "10",
			Doc:    "maximum random deviation (±) of each " + activity + " interval, in percent",
			Source: "our choice: keeps the nodes' cycles from synchronizing",
		},
	}
}

func (v values) cycleConfig(prefix string, timer Timer) cycleConfig {
	return cycleConfig{
		interval:    v.duration(prefix + "interval"),
		maxInterval: v.duration(prefix + "max_interval"),
		jitter:      v[prefix+"jitter"],
		timer:       timer,
	}
}

func (v values) checkIntervals(prefix string) error {
	if c := v.cycleConfig(prefix, 0); c.maxInterval != 0 && c.maxInterval < c.interval {
		return &ParamError{
			text: fmt.Sprintf("%smax_interval=%s is shorter than %sinterval=%s",
				prefix, FormatDuration(c.maxInterval), prefix, FormatDuration(c.interval)),
			hint: fmt.Sprintf("raise it, or set %smax_interval=0 to keep the interval fixed", prefix),
		}
	}
	return nil
}

// cycleTimer starts the cycles of one node.
type cycleTimer struct {
	timer    resettableTimer
	interval time.Duration // the current one; 0 before the first cycle
}

// setFirst sets the first cycle. With jitter it comes at a random moment of the interval, so that nodes
// that start together do not act together.
func (c *cycleTimer) setFirst(n *Node, cfg *cycleConfig) {
	c.interval = cfg.interval
	if cfg.jitter == 0 {
		c.timer.set(n, cfg.timer, n.now()+cfg.interval)
		return
	}
	c.timer.set(n, cfg.timer, n.within(cfg.interval))
}

func (c *cycleTimer) due(n *Node, cfg *cycleConfig, timer Timer) bool {
	return timer == cfg.timer && c.timer.due(n)
}

// setNext sets the next cycle. After an idle one the interval doubles, if it may grow.
func (c *cycleTimer) setNext(n *Node, cfg *cycleConfig, idle bool) {
	c.interval = min(2*c.interval, cfg.maxInterval)
	if !idle || c.interval == 0 {
		c.interval = cfg.interval
	}
	c.timer.set(n, cfg.timer, n.now()+cfg.withJitter(n, c.interval))
}

// speedUp is called when there is news: the next cycle comes after one normal interval at the latest.
func (c *cycleTimer) speedUp(n *Node, cfg *cycleConfig) {
	c.interval = cfg.interval
	latest := n.now() + cfg.interval + cfg.interval*time.Duration(cfg.jitter)/100
	if c.timer == 0 || time.Duration(c.timer) > latest {
		c.timer.set(n, cfg.timer, n.now()+cfg.withJitter(n, cfg.interval))
	}
}

func (c *cycleConfig) withJitter(n *Node, interval time.Duration) time.Duration {
	spread := int64(interval) * c.jitter / 100
	if spread == 0 {
		return interval
	}
	return interval + time.Duration(n.random().Int64N(2*spread+1)-spread)
}
