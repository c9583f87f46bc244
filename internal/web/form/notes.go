package form

import (
	"fmt"
	"net/url"
	"slices"

	"gossip/internal/base/text"
)

// describeChanges returns a note for each setting that differs between before and after. changedByUser names the
// setting that the user has changed, which needs no note.
func describeChanges(before, after url.Values, changedByUser string) (notes []string) {
	note := func(name, format string, args ...any) {
		if name != changedByUser {
			notes = append(notes, fmt.Sprintf(format, args...))
		}
	}

	if name := protocolOf(after); name != protocolOf(before) {
		note("protocol", "The protocol is now %s, because %s needs permanent links.", name, protocolOf(before))
	}
	if name := membershipOf(after); name != membershipOf(before) {
		note("membership", "The membership is now %s, because %s needs permanent links.", name, protocolOf(after))
	}
	if graph := topologyOf(after); graph != topologyOf(before) {
		note("topology", "The topology is now %s, to suit this choice.", graph)
	}
	if n := sizeOf(after); n != sizeOf(before) {
		note("num-nodes", "The network now has %s, to suit this choice.", text.Count(n, "node"))
	}

	for _, added := range after["fault"] {
		if !slices.Contains(before["fault"], added) {
			note("fault", "Added the fault %q, so that there is a failure to detect.", added)
		}
	}
	for _, removed := range before["fault"] {
		if !slices.Contains(after["fault"], removed) {
			note("fault", "Removed the fault %q, which no longer applies.", removed)
		}
	}
	if len(Sides(after)) < len(Sides(before)) {
		// changedByUser is RightPrefix if the user has changed the second run as a whole.
		note(RightPrefix, "Removed the second run, which is impossible with this choice.")
	}

	// Other removed settings get a general note. The settings in needNoNote do not, because their removal is expected
	// or is covered by a note above.
	needNoNote := append(graphFlags(), "fault", "param", "relays", "rate", "membership", "topology")
	for _, name := range flagNames(leftOnly(before)) {
		if !after.Has(name) && !slices.Contains(needNoNote, name) {
			note(name, "Removed the setting %s, which no longer applies.", name)
		}
	}
	return notes
}
