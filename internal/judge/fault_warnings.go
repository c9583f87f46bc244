package judge

import "gossip/internal/fault"

// warnOfIdleFaults names the faults that need latency, if there is none. They would pass a program without
// testing it.
func (h *host) warnOfIdleFaults(r *Result) {
	if h.cfg.Network.LongestLatency() > 0 {
		return
	}
	for _, c := range h.timeline {
		if c.Kind == fault.Slow || c.Kind == fault.Reset && h.network.dropped == 0 {
			r.Warn("fault %q had no effect, because messages take no time; add --latency",
				h.network.faultTexts[c.Number])
		}
	}
}
