package node

import (
	"bytes"
	"slices"
	"strings"

	"gossip/internal/core/crdt"
	"gossip/internal/core/tag"
	"gossip/internal/real/journal"
)

// JournalHoldsData reports whether a journal has a message, or a write to a key. Tags do not count, because a node
// writes them at its start.
func JournalHoldsData(path string) (bool, error) { return journal.ContainsFunc(path, isDataRecord) }

func isDataRecord(record []byte) bool {
	delta, err := parseStateRecord(record)
	if err != nil || bytes.HasPrefix(record, []byte(format1Prefix)) {
		return true // a message, or shared state in format 1
	}

	isUsersKey := func(e *crdt.Entry) bool { return !strings.HasPrefix(e.Key, tag.Prefix) }
	return slices.ContainsFunc(delta.Entries, isUsersKey)
}
