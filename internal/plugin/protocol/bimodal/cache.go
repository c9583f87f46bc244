package bimodal

import "time"

// cache models the cache of a CDN node, for the metric flushes. Each message stands for a purge: an order to remove one
// object from the cache. A node that has missed a purge does not know which object is stale, so it must flush (empty)
// the whole cache.
type cache struct {
	flushes      int
	flushedAt    int64 // the time of the last flush, in the unit of protocol.Key.Time
	missedPurges int64 // the number of missed purges that may be later than the last flush
	cyclesWaited int   // the number of cycles that have ended since missedPurges became positive
}

// graceCycles is the number of cycles that must end before a missed purge causes a flush. The node waits because the
// purge may yet arrive. For example, after a pause the node may learn on one link that a purge has expired, while the
// purge itself is still unread on another link.
const graceCycles = 2

// missed records that the node has missed count purges, all published at or before upTo. Purges from before the last
// flush need no further flush, because that flush has removed their objects too.
func (c *cache) missed(count, upTo int64) {
	if upTo > c.flushedAt {
		c.missedPurges = min(c.missedPurges+count, maxCount)
	}
}

// arrivedLate records the arrival of a purge that was already counted as missed.
func (c *cache) arrivedLate(publishedAt int64) {
	if publishedAt > c.flushedAt && c.missedPurges > 0 {
		c.missedPurges--
	}
}

// endCycle counts a flush if purges have been missing for graceCycles cycles.
func (c *cache) endCycle(now time.Duration) {
	c.cyclesWaited++
	switch {
	case c.missedPurges == 0:
		c.cyclesWaited = 0
	case c.cyclesWaited == graceCycles:
		*c = cache{flushes: c.flushes + 1, flushedAt: int64(now)}
	}
}
