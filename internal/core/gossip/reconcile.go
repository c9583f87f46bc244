package gossip

import (
	"fmt"
	"slices"
)

// Range-based set reconciliation (Meyer, arXiv 2212.13567; the constants are those of negentropy). Two nodes
// compare the fingerprints of ranges of keys. If the fingerprints differ, the node that notices splits the range. It
// replies with the fingerprints of the parts or, if it has few keys in the range, with the keys themselves. A node
// that gets a list of keys sends its messages that are not listed, and asks for the listed messages that it lacks.
// Neither node keeps any state between two packets. The cost grows with the difference of the two sets, not
// with their size.
const (
	splitWays  = 16      // the number of parts into which a range is split
	listBelow  = 32      // a range with fewer keys is listed, not split; twice splitWays, so that no part is empty
	maxEntries = 1 << 14 // the limit for the fingerprints and keys in one packet: about 1.5 MB as JSON
)

// Limits for the repairs that answer one packet. If more messages are missing, the reply has a fingerprint of the
// remaining range. That fingerprint will not match, so the other node asks again once it has handled these repairs.
const (
	maxRepairs     = 512
	maxRepairBytes = 256 << 10
)

// check reports what is wrong with a packet from the network.
func (p *SyncPacket) check() error {
	var previousEnd Bound
	for i, r := range p.Ranges {
		if compareKeys(r.From, previousEnd) < 0 || compareKeys(r.From, r.To) >= 0 {
			return fmt.Errorf("range %d of a reconciliation does not follow the one before it", i+1)
		}
		previousEnd = r.To
		if len(r.TextHashes) > 0 && len(r.TextHashes) != len(r.Keys) {
			return fmt.Errorf("range %d of a reconciliation does not have one hash for each key", i+1)
		}

		for j, k := range r.Keys {
			inRange := compareKeys(k, r.From) >= 0 && compareKeys(k, r.To) < 0
			ascends := j == 0 || compareKeys(r.Keys[j-1], k) < 0
			if !inRange || !ascends {
				return fmt.Errorf("key %d of range %d of a reconciliation is out of order", j+1, i+1)
			}
			if !k.Valid() {
				return fmt.Errorf(
					"key %d of range %d of a reconciliation is not a valid message key", j+1, i+1)
			}
		}
	}

	for i, k := range p.Want {
		if !k.Valid() {
			return fmt.Errorf("requested key %d of a reconciliation is not a valid message key", i+1)
		}
	}
	return p.Interest.check()
}

// reconciliation builds the reply to one SyncPacket: the ranges and keys for the next packet, and the messages to send.
type reconciliation struct {
	store    *Store
	scope    scope
	keys     keySet // this node's keys within the scope
	push     bool   // this node sends the messages that the other node lacks
	pull     bool   // this node asks for the messages that it lacks
	peerFull bool   // see SyncPacket.Full

	ranges []Range // the Ranges of the next packet
	want   []Key   // the Want of the next packet
	send   []int   // the store positions of the messages to send as repairs

	entries int // the number of fingerprints and keys in ranges and want
	bytes   int // the total size of the texts in send
}

func newReconciliation(store *Store, sc scope, push, pull bool) *reconciliation {
	return &reconciliation{store: store, scope: sc, keys: store.keysIn(sc), push: push, pull: pull}
}

// startWithAll builds the first packet of a session, which describes all keys.
func (r *reconciliation) startWithAll() { r.describe(Bound{}, LastBound()) }

// answer builds the reply to a packet of the other node. It first adds the messages that the other node asks for, and
// then compares the ranges. If those messages do not all fit, it postpones the rest of them and all the ranges.
func (r *reconciliation) answer(p *SyncPacket) {
	r.peerFull = p.Full
	if r.push {
		served := r.sendWanted(p.Want)
		if served < len(p.Want) {
			r.postpone(p.Want[served:], p.Ranges)
			return
		}
	}

	for i := range p.Ranges {
		theirs := &p.Ranges[i]
		if theirs.List {
			comparedUpTo := r.compareList(theirs)
			if comparedUpTo != theirs.To {
				r.addFingerprint(comparedUpTo, theirs.To) // makes the other node ask again
			}
		} else {
			r.compareFingerprint(theirs)
		}

		// Once the reply is full, one fingerprint covers all remaining ranges.
		end := p.Ranges[len(p.Ranges)-1].To
		if r.entries >= maxEntries && theirs.To != end {
			r.addFingerprint(theirs.To, end)
			return
		}
	}
}

// postpone puts off keys and ranges. It adds one fingerprint, of the smallest range that includes them all. The
// mismatch of this fingerprint makes the other node ask again.
func (r *reconciliation) postpone(keys []Key, ranges []Range) {
	var bounds []Bound
	for _, k := range keys {
		justAfter := Bound{Origin: k.Origin + 1, Time: k.Time}
		bounds = append(bounds, k, justAfter)
	}
	for _, theirs := range ranges {
		bounds = append(bounds, theirs.From, theirs.To)
	}
	r.addFingerprint(slices.MinFunc(bounds, compareKeys), slices.MaxFunc(bounds, compareKeys))
}

// sendWanted adds the messages that the other node asks for, up to the limits for repairs. It returns how many keys it
// has dealt with, including those for which it has no message.
func (r *reconciliation) sendWanted(want []Key) int {
	for i, key := range want {
		position, ok := r.store.Find(key)
		if !ok || !r.scope.has(r.store.record(position).Message) {
			continue
		}
		if r.atLimit() {
			return i
		}
		r.addRepair(position)
	}
	return len(want)
}

// atLimit reports whether the reply has as many repairs as it may have.
func (r *reconciliation) atLimit() bool {
	return len(r.send) >= maxRepairs || r.bytes >= maxRepairBytes
}

func (r *reconciliation) addRepair(position int) {
	r.send = append(r.send, position)
	r.bytes += len(r.store.record(position).Message.Text)
}

// compareFingerprint replies to the fingerprint of a range.
func (r *reconciliation) compareFingerprint(theirs *Range) {
	mine := r.keys.between(theirs.From, theirs.To)
	switch {
	case len(mine) == theirs.Count && mine.fingerprint() == theirs.Fingerprint:
		// Both nodes have the same messages in this range.
	case len(mine) == 0 && !r.pull:
	// Only this node lacks messages, and it does not ask for any.
	case theirs.Count == 0 && !r.push:
		// Only the other node lacks messages, and this node does not send any.
	default:
		r.describe(theirs.From, theirs.To)
	}
}

// describe adds this node's keys in a range to the reply. It lists them if they are few. Otherwise it splits the range,
// and adds the fingerprints of the parts.
func (r *reconciliation) describe(from, to Bound) {
	mine := r.keys.between(from, to)
	n := len(mine)
	if n < listBelow {
		keys, hashes := make([]Key, n), make([]uint32, n)
		for i := range keys {
			keys[i], hashes[i] = mine[i].Key, mine[i].textHash
		}
		r.ranges = append(r.ranges, Range{From: from, To: to, List: true, Keys: keys, TextHashes: hashes})
		r.entries += n + 1 // the keys, and the range itself
		return
	}

	for part := range splitWays {
		partEnd := to
		if part < splitWays-1 {
			firstOfNext := n * (part + 1) / splitWays
			partEnd = mine[firstOfNext].Key
		}
		r.addFingerprint(from, partEnd)
		from = partEnd
	}
}

// addFingerprint adds the count and the fingerprint of this node's keys in a range to the reply.
func (r *reconciliation) addFingerprint(from, to Bound) {
	mine := r.keys.between(from, to)
	r.ranges = append(r.ranges, Range{From: from, To: to, Count: len(mine), Fingerprint: mine.fingerprint()})
	r.entries++
}

// compareList replies to a list of keys. It returns the bound up to which it has compared: the end of the range,
// unless the messages to send do not all fit.
func (r *reconciliation) compareList(theirs *Range) Bound {
	own := r.keys.between(theirs.From, theirs.To)
	if r.pull { // ask for the listed messages that this node lacks
		for k, key := range theirs.Keys {
			i := own.rank(key)
			have := i < len(own) && theirs.lists(k, &own[i])
			if !have && !r.store.declines(key) {
				r.want = append(r.want, key)
				r.entries++
			}
		}
	}
	if !r.push {
		return theirs.To
	}

	// Send the messages that are not listed.
	for _, mine := range own {
		k, _ := slices.BinarySearchFunc(theirs.Keys, mine.Key, compareKeys)
		if theirs.lists(k, &mine) {
			continue
		}

		// A peer whose store is full gets this node's keys instead of messages, so that it can choose what to ask for.
		// If this node is full too, it sends no keys either, because the two nodes would exchange keys forever.
		if r.peerFull {
			if !r.store.Full() {
				r.describe(theirs.From, theirs.To)
			}
			break
		}

		if r.atLimit() {
			return mine.Key
		}
		r.addRepair(mine.position)
	}
	return theirs.To
}

// lists reports whether r.Keys[k] exists and stands for the message of e: both the key and the hash of the text must
// match. If the range has no TextHashes, the key alone decides.
func (r *Range) lists(k int, e *entry) bool {
	if k >= len(r.Keys) || r.Keys[k] != e.Key {
		return false
	}
	return len(r.TextHashes) == 0 || r.TextHashes[k] == e.textHash
}

// done reports whether there is nothing left to ask.
func (r *reconciliation) done() bool { return len(r.ranges) == 0 && len(r.want) == 0 }
