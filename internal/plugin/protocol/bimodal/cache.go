package bimodal

import "time"

// cache counts how often a node would have to empty a cache, if each message were a purge.
type cache struct {
	flushes   int
	flushedAt int64 // as protocol.Key.Time
	stale     int64 // missed purges that may be later than the last flush
	cycles    int   // that have ended since there is one
}

// graceCycles is at the end of which cycle a missed purge causes a flush. After a pause, the copy may still wait
// on one link while the node reads on another that it has expired.
const graceCycles = 2

// missed notes purges up to a time. Those before the last flush need no other: it has removed their objects too.
func (c *cache) missed(count, upTo int64) {
	if upTo > c.flushedAt {
		c.stale = min(c.stale+count, maxCount)
	}
}

// arrivedLate takes back one missed purge.
func (c *cache) arrivedLate(at int64) {
	if at > c.flushedAt && c.stale > 0 {
		c.stale--
	}
}

func (c *cache) endCycle(now time.Duration) {
	switch c.cycles++; {
	case c.stale == 0:
		c.cycles = 0
	case c.cycles == graceCycles:
		*c = cache{flushes: c.flushes + 1, flushedAt: int64(now)}
	}
}
