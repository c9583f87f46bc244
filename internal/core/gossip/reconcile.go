package gossip

import (
	"fmt"
	"slices"
)

// Range-based set reconciliation (Meyer, arXiv 2212.13567; the constants are those of negentropy). Two nodes
// compare the fingerprints of ranges of keys. If they differ, the node that notices splits the range. It
// replies with the fingerprints of the parts or, if it has few keys there, with the keys themselves. A node
// that gets a list of keys sends the messages that are not in it, and asks for those that it lacks itself.
// Neither node keeps any state between two packets. The cost grows with the difference of the two sets, not
// with their size.
const (
	splitWays  = 16      // parts of a range
	listBelow  = 32      // a range with fewer keys is listed; 2 x splitWays, so that no part is empty
	maxEntries = 1 << 14 // fingerprints and keys in one packet: about 1.5 MB as JSON
)

// Limits for the messages that one packet can bring. For the rest, the reply has a fingerprint, so that the
// other node asks again when it has handled what it got.
const (
	maxRepairs     = 512
	maxRepairBytes = 256 << 10
)

func (p *SyncPacket) check() error {
	var last Bound
	for i, r := range p.Ranges {
		if compareKeys(r.From, last) < 0 || compareKeys(r.From, r.To) >= 0 {
			return fmt.Errorf("range %d of a reconciliation does not follow the one before it", i+1)
		}
		last = r.To
		if len(r.TextHashes) > 0 && len(r.TextHashes) != len(r.Keys) {
			return fmt.Errorf("range %d of a reconciliation does not have one hash for each key", i+1)
		}
		for j, k := range r.Keys {
			inRange := compareKeys(k, r.From) >= 0 && compareKeys(k, r.To) < 0
			if !inRange || j > 0 && compareKeys(r.Keys[j-1], k) >= 0 {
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

// reconciliation is the reply to one packet: ranges and keys for the next packet, and the messages to send.
type reconciliation struct {
	store    *Store
	scope    scope
	keys     keySet // in the scope
	push     bool   // this node sends what the other lacks
	pull     bool   // this node asks for what it lacks
	peerFull bool   // see SyncPacket.Full
	ranges   []Range
	want     []Key
	send     []int // positions in the store

	entries int // fingerprints and keys in ranges and want
	bytes   int // of the texts in send
}

func newReconciliation(store *Store, sc scope, push, pull bool) *reconciliation {
	return &reconciliation{store: store, scope: sc, keys: store.keysIn(sc), push: push, pull: pull}
}

func (r *reconciliation) startWithAll() { r.split(Bound{}, LastBound()) }

// answer handles a packet of the other node. The messages that it asks for come first. If they do not
// all fit, the reply has a fingerprint instead of the rest, so that the other node asks again.
func (r *reconciliation) answer(p *SyncPacket) {
	r.peerFull = p.Full
	served := 0
	if r.push {
		served = r.sendWanted(p.Want)
	}
	if rest := p.Want[served:]; r.push && len(rest) > 0 {
		var bounds []Bound
		for _, k := range rest {
			bounds = append(bounds, k, Bound{Origin: k.Origin + 1, Time: k.Time})
		}
		for _, theirs := range p.Ranges {
			bounds = append(bounds, theirs.From, theirs.To)
		}
		r.fingerprint(slices.MinFunc(bounds, compareKeys), slices.MaxFunc(bounds, compareKeys))
		return
	}
	for i := range p.Ranges {
		theirs := &p.Ranges[i]
		if !theirs.List {
			r.compareFingerprint(theirs)
		} else if stop := r.compareList(theirs); stop != theirs.To {
			r.fingerprint(stop, theirs.To)
		}
		if last := p.Ranges[len(p.Ranges)-1].To; r.entries >= maxEntries && theirs.To != last {
			r.fingerprint(theirs.To, last)
			return
		}
	}
}

// sendWanted adds the messages that the other node asks for, and returns how many keys it handled.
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

func (r *reconciliation) atLimit() bool {
	return len(r.send) >= maxRepairs || r.bytes >= maxRepairBytes
}

func (r *reconciliation) addRepair(position int) {
	r.send = append(r.send, position)
	r.bytes += len(r.store.record(position).Message.Text)
}

func (r *reconciliation) compareFingerprint(theirs *Range) {
	mine := r.keys.between(theirs.From, theirs.To)
	switch {
	case len(mine) == theirs.Count && mine.fingerprint() == theirs.Fingerprint:
	case len(mine) == 0 && !r.pull, theirs.Count == 0 && !r.push:
		// there is nothing to send, or nothing to ask for
	default:
		r.split(theirs.From, theirs.To)
	}
}

// split adds what this node has in a range: the keys if they are few, else the fingerprints of its parts.
func (r *reconciliation) split(from, to Bound) {
	mine := r.keys.between(from, to)
	n := len(mine)
	if n < listBelow {
		keys, hashes := make([]Key, n), make([]uint32, n)
		for i := range keys {
			keys[i], hashes[i] = mine[i].Key, mine[i].textHash
		}
		r.ranges = append(r.ranges, Range{From: from, To: to, List: true, Keys: keys, TextHashes: hashes})
		r.entries += n + 1
		return
	}
	for part := range splitWays {
		upto := to
		if part < splitWays-1 {
			upto = mine[n*(part+1)/splitWays].Key
		}
		r.fingerprint(from, upto)
		from = upto
	}
}

func (r *reconciliation) fingerprint(from, to Bound) {
	mine := r.keys.between(from, to)
	r.ranges = append(r.ranges, Range{From: from, To: to, Count: len(mine), Fingerprint: mine.fingerprint()})
	r.entries++
}

// compareList replies to a list of keys. It returns the bound up to which it came: the end of the list,
// unless the messages to send do not fit.
func (r *reconciliation) compareList(theirs *Range) Bound {
	own := r.keys.between(theirs.From, theirs.To)
	if r.pull {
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
	for _, mine := range own {
		if k, _ := slices.BinarySearchFunc(theirs.Keys, mine.Key, compareKeys); theirs.lists(k, &mine) {
			continue
		}
		if r.peerFull { // it gets our keys instead; two full nodes would do that for ever
			if !r.store.Full() {
				r.split(theirs.From, theirs.To)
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

// lists reports whether the k-th key of a list is that of the entry, with the same text.
func (r *Range) lists(k int, e *entry) bool {
	return k < len(r.Keys) && r.Keys[k] == e.Key && (len(r.TextHashes) == 0 || r.TextHashes[k] == e.textHash)
}

// done reports whether there is nothing left to ask.
func (r *reconciliation) done() bool { return len(r.ranges) == 0 && len(r.want) == 0 }
