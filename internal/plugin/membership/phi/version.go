package phi

import (
	"math"
	"slices"
	"strconv"

	"gossip/internal/core/decimal"
	"gossip/internal/core/gossip"
)

// version says how recent the state of a member is. Its high 32 bits are a generation, which rises with each start of
// the member. Its low 32 bits are a heartbeat, which rises in each of the member's cycles, and with chitchat also for
// each packet that the member receives. A newer version is a larger number. An unknown member has the version 0.
type version uint64

func newVersion(generation, heartbeat uint32) version {
	return version(generation)<<32 | version(heartbeat)
}

func (v version) generation() uint32 { return uint32(v >> 32) }
func (v version) heartbeat() uint32  { return uint32(v) }

// The generation of a process is the Unix time of its start, in seconds. These two generations are placeholders, which
// no process has.
const (
	// A node that joins late gives each contact unknownGeneration until it hears of that contact.
	unknownGeneration = 0
	// founderGeneration is the generation that the nodes which start a network assume for each other.
	founderGeneration = 1
)

// lastHeartbeat is the heartbeat of a process that has shut down or left. No heartbeat that is still spreading can
// exceed it.
const lastHeartbeat = math.MaxUint32

// continues reports whether v merely shows that the process of an older version is still running: it has the same
// generation, and its heartbeat is not lastHeartbeat.
func (v version) continues(older version) bool {
	return v.generation() == older.generation() && v.heartbeat() != lastHeartbeat
}

// versionList has the versions of some members. The IDs are ascending. Several lists may share one slice of IDs.
type versionList struct {
	ids      []gossip.NodeID
	versions []version
}

func (l *versionList) add(id gossip.NodeID, v version) {
	l.ids = append(l.ids, id)
	l.versions = append(l.versions, v)
}

// appendItem appends the text of the i-th item, after a comma unless it is the first.
func (l *versionList) appendItem(text []byte, i int) []byte {
	if i > 0 {
		text = append(text, ',')
	}
	text = strconv.AppendUint(text, uint64(l.ids[i]), 10)
	text = append(text, ':')
	text = strconv.AppendUint(text, uint64(l.versions[i].generation()), 10)
	text = append(text, ':')
	return strconv.AppendUint(text, uint64(l.versions[i].heartbeat()), 10)
}

// textSize returns the length of what appendItem writes for all items.
func (l *versionList) textSize() int {
	colons := len(l.ids) * len("::")
	commas := max(len(l.ids)-1, 0)
	return colons + commas + countIDDigits(l.ids) + countVersionDigits(l.versions)
}

// countIDDigits returns the total number of decimal digits in ascending IDs. An ID has one digit for each power of ten
// that it reaches.
func countIDDigits(ids []gossip.NodeID) (digits int) {
	for power := gossip.NodeID(1); len(ids) > 0; power *= 10 {
		tooSmall, _ := slices.BinarySearch(ids, power) // the number of IDs below this power
		ids = ids[tooSmall:]
		digits += len(ids)
	}
	return digits
}

// countVersionDigits returns the total number of decimal digits in the generations and the heartbeats. Nearly every
// version has as many digits as the version before it, so the function counts runs of such versions.
func countVersionDigits(versions []version) (digits int) {
	for len(versions) > 0 {
		// These are the ranges of all numbers with as many digits as the first generation, and as the first heartbeat.
		generations := decimal.RangeOf(versions[0].generation())
		heartbeats := decimal.RangeOf(versions[0].heartbeat())
		run := 1
		for _, v := range versions[1:] {
			if !generations.Has(v.generation()) || !heartbeats.Has(v.heartbeat()) {
				break
			}
			run++
		}

		digits += run * (generations.Len + heartbeats.Len)
		versions = versions[run:]
	}
	return digits
}
