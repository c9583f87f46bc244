package phi

import (
	"math"
	"slices"
	"strconv"

	"gossip/internal/core/decimal"
	"gossip/internal/core/gossip"
)

// version says how recent the state of a member is. It consists of a generation, which rises with each start of the
// member, and a heartbeat, which rises in each of its cycles, and with chitchat for each packet that it gets. A newer
// version is a larger number, and 0 is that of an unknown member.
type version uint64

func newVersion(generation, heartbeat uint32) version {
	return version(generation)<<32 | version(heartbeat)
}

func (v version) generation() uint32 { return uint32(v >> 32) }
func (v version) heartbeat() uint32  { return uint32(v) }

// The generations that no process has. That of a process is the Unix time of its start, in seconds.
const (
	// unknownGeneration is that of a contact of a late node, until the node hears of it.
	unknownGeneration = 0
	// founderGeneration is the one that the nodes which start a network assume for each other.
	founderGeneration = 1
)

// lastHeartbeat is that of a process that has shut down or left. No heartbeat that is still spreading exceeds it.
const lastHeartbeat = math.MaxUint32

// continues reports whether a newer version says no more than that the process of an older one still runs.
func (v version) continues(older version) bool {
	return v.generation() == older.generation() && v.heartbeat() != lastHeartbeat
}

// versionList has the versions of some members. The IDs are ascending, and lists may share them.
type versionList struct {
	ids      []gossip.NodeID
	versions []version
}

func (l *versionList) add(id gossip.NodeID, v version) {
	l.ids, l.versions = append(l.ids, id), append(l.versions, v)
}

// appendItem appends the text of the i-th item, after a comma unless it is the first.
func (l *versionList) appendItem(text []byte, i int) []byte {
	if i > 0 {
		text = append(text, ',')
	}
	text = strconv.AppendUint(text, uint64(l.ids[i]), 10)
	text = strconv.AppendUint(append(text, ':'), uint64(l.versions[i].generation()), 10)
	return strconv.AppendUint(append(text, ':'), uint64(l.versions[i].heartbeat()), 10)
}

// textSize returns the length of what appendItem writes for all items.
func (l *versionList) textSize() int {
	size := len(l.ids)*len("::") + max(len(l.ids)-1, 0)
	for rest, least := l.ids, gossip.NodeID(1); len(rest) > 0; least *= 10 {
		shorter, _ := slices.BinarySearch(rest, least)
		rest = rest[shorter:]
		size += len(rest) // each of these IDs has one more digit
	}
	for rest := l.versions; len(rest) > 0; { // nearly all versions have as many digits as the one before
		generation, heartbeat := decimal.RangeOf(rest[0].generation()), decimal.RangeOf(rest[0].heartbeat())
		count := 1
		for count < len(rest) && generation.Has(rest[count].generation()) && heartbeat.Has(rest[count].heartbeat()) {
			count++
		}
		size, rest = size+count*(generation.Len+heartbeat.Len), rest[count:]
	}
	return size
}
