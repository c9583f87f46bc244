package bimodal

import "time"

// cache counts how often a node would have to empty a cache, if each message were a purge.
type cache struct {
	flushes   int
	flushedAt int64 // the time of the last flush, in the unit of protocol.Key.Time
	stale     int64 // the number of missed purges that may be later than the last flush
	cycles    int   // the number of cycles that have ended since stale became positive
}

// graceCycles is the number of cycles that must end before a missed purge causes a flush. The purge may yet arrive:
// after a pause, its copy may still wait on one link while the node reads on another link that it has expired.
const graceCycles = 2

// missed records count missed purges, none of which is later than upTo. Purges from before the last flush need no
// further flush, because that flush has removed their objects too.
func (c *cache) missed(count, upTo int64) {
	if upTo > c.flushedAt {
		c.stale = min(c.stale+count, maxCount)
	}
}

// arrivedLate records that a purge that counted as missed has arrived after all.
func (c *cache) arrivedLate(publishedAt int64) {
	if publishedAt > c.flushedAt && c.stale > 0 {
		c.stale--
	}
}

// endCycle counts a flush if purges have been missing for graceCycles cycles.
func (c *cache) endCycle(now time.Duration) {
	c.cycles++
	switch {
	case c.stale == 0:
		c.cycles = 0
	case c.cycles == graceCycles:
		*c = cache{flushes: c.flushes + 1, flushedAt: int64(now)}
	}
}
