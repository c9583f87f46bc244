package epidemic

import (
	"fmt"
	"slices"

	"gossip/internal/core/bloom"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/protocol"
)

// withBloom is the setting that selects Bloom filters.
var withBloom = param.Setting{Name: "digest", Value: "bloom"}

// digestParams returns the parameter digest, and the parameters of the Bloom filters.
func digestParams() []param.Param {
	const solana = "Solana's gossip, in anza-xyz/agave"
	digest := param.NewChoice(withBloom.Name, []string{"ranges", withBloom.Value},
		"how an anti-entropy exchange finds missing messages: ranges (fingerprints of ranges of IDs, whose cost "+
			"grows with the difference) or bloom (a Bloom filter of all IDs, whose cost grows with the store)",
		"our choice: ranges miss no message, and cost little while nothing differs")
	digest.Minor = true

	rate := param.NewFraction("bloom_false_positives", "10%",
		"chance that a filter hides a missing message until a later exchange", solana)
	whole := rate.Max            // 100%
	rate.Min = whole / 1_000_000 // 0.0001%
	rate.Max = whole / 10 * 9    // 90%

	hashes := param.NewInteger("bloom_hashes", "8", 1, bloom.MaxHashes, "number of hash functions of a filter", solana)
	size := param.NewInteger("bloom_max_bytes", "16384", 128, bloom.MaxBytes,
		"size of the largest filter; a store that needs more is split into parts, each with its own round trip",
		"our choice: 22,000 IDs in one round trip")
	return []param.Param{digest, rate.OnlyWith(withBloom), hashes.OnlyWith(withBloom), size.OnlyWith(withBloom)}
}

// minCapacity is the smallest number of IDs that a filter must be able to hold. With a lower capacity, no split could
// make every part fit into a filter.
const minCapacity = 16

func newBloomPlan(v protocol.Values) (bloom.Plan, error) {
	hashes, maxBytes := v.Int("bloom_hashes"), v.Int("bloom_max_bytes")
	plan := bloom.NewPlan(v.Float("bloom_false_positives"), hashes, maxBytes)
	if plan.Capacity() < minCapacity {
		return plan, &param.Error{
			Text: fmt.Sprintf("with bloom_hashes=%d, this bloom_false_positives takes %.0f bits per ID, so a "+
				"filter of bloom_max_bytes=%d holds fewer than %d IDs",
				hashes, plan.BitsPerItem(), maxBytes, minCapacity),
			Advice: "raise bloom_hashes, bloom_false_positives or bloom_max_bytes",
		}
	}
	return plan, nil
}

// partOf returns the number of the part that a message belongs to: the first bits of the hash of its key. split is
// the number of these bits.
func partOf(m gossip.Hashed, split uint8) uint16 { return uint16(m.OfKey >> (64 - split)) }

// firstCursor splits the messages of the node into parts that each fit into a filter. The cursor starts at a random
// part, because a lost packet ends an exchange: in a fixed order, the last parts would seldom be reached.
func firstCursor(e gossip.InnerEnv, plan *bloom.Plan) (c cursor) {
	stored := e.Store().Len()
	if stored <= plan.Capacity() {
		return cursor{} // a single part
	}

	// Split until the average part fits, which is cheap to compute, and then until the largest part fits.
	for c.Split < maxSplit && (stored>>c.Split) > plan.Capacity() {
		c.Split++
	}
	for c.Split < maxSplit && largestPart(e, c.Split) > plan.Capacity() {
		c.Split++
	}

	c.Last = uint16(e.Rand().IntN(1 << c.Split))
	c.Part = c.partAfter(c.Last)
	return c
}

// largestPart returns the number of messages in the largest part, for a given cursor.Split.
func largestPart(e gossip.InnerEnv, split uint8) int {
	counts := make([]int, 1<<split)
	for m := range e.Held() {
		counts[partOf(m, split)]++
	}
	return slices.Max(counts)
}

// partAfter returns the part that follows the given one. Part 0 follows the highest part.
func (c *cursor) partAfter(part uint16) uint16 {
	parts := 1 << c.Split
	return uint16((int(part) + 1) % parts)
}

// newPartFilter returns a filter of the node's messages in the current part of a cursor. Each filter has new random
// hash functions.
//
// If the peer's last reply was full, at.From is the key at which the peer resumes testing its messages against the
// filter. The filter still includes the messages before at.From, so that the rate of false positives does not depend on
// where a reply was cut off.
func newPartFilter(e gossip.InnerEnv, plan *bloom.Plan, at cursor) *partFilter {
	if at == (cursor{}) {
		at = firstCursor(e, plan)
	}

	f := &partFilter{cursor: at, Topics: e.Topics()}

	// Ask only for messages that the node would store now. Any other message would never get into the filter, so the
	// peer would send it again and again.
	retained := e.Retained()
	if retained.From.Time > at.From.bound().Time {
		f.From = wireKeyOf(retained.From)
	}
	if retained.To != gossip.LastBound() {
		f.Before = retained.To.Time
	}

	meanPartSize := e.Store().Len() >> at.Split
	items := make([]uint64, 0, meanPartSize)
	for m := range e.Held() {
		if partOf(m, at.Split) == at.Part {
			items = append(items, m.OfAll)
		}
	}
	f.Filter = plan.Build(items, e.Rand())
	return f
}

// window returns the range of message keys that the sender of the filter wants.
func (f *partFilter) window() gossip.Window {
	if f.Before == 0 {
		return gossip.Window{From: f.From.bound(), To: gossip.LastBound()}
	}
	return gossip.Window{From: f.From.bound(), To: gossip.Bound{Time: f.Before}}
}

// serve sends a peer the messages that are not in the peer's filter, as many as fit into one reply. hasSent says
// whether there were any. next is the cursor of the filter that the peer should send next, or nil after the last part.
// That cursor continues where the reply ended, so an exchange tests each message only once.
func (f *partFilter) serve(e gossip.InnerEnv, peer protocol.NodeID) (hasSent bool, next *cursor) {
	missing := func(yield func(int) bool) {
		for m := range e.SharedWith(peer, f.Topics, f.window()) {
			isMissing := partOf(m, f.Split) == f.Part && !f.Contains(m.OfAll)
			if !isMissing {
				continue
			}
			if !yield(m.Position) {
				return
			}
		}
	}
	hasSent, rest := e.SendRepairs(peer, missing)

	switch {
	case rest.Valid(): // the reply is full, and rest is the first message that did not fit
		next = &cursor{Split: f.Split, Part: f.Part, Last: f.Last, From: wireKeyOf(rest)}
	case f.Part != f.Last:
		next = &cursor{Split: f.Split, Part: f.partAfter(f.Part), Last: f.Last}
	}
	return hasSent, next
}
