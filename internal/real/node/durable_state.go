package node

import (
	"cmp"
	"encoding/json"
	"iter"

	"gossip/internal/core/crdt"
	"gossip/internal/core/wire"
)

// stateRecord is a record of the shared state in a journal. It holds one piece of crdt.Delta.Split: a range of
// versions, which package crdt calls a row, and at most one entry. Each record can be read on its own. If a record is
// lost, the node knows which versions it lacks, and gets them from a peer.
type stateRecord struct {
	crdt.Entry        // only the ID is set if the range of versions has no entry
	After      uint64 `json:"after,omitempty"`     // the record covers the versions above this one
	Forgotten  uint64 `json:"forgotten,omitempty"` // see crdt.Seen
	Reset      bool   `json:"reset,omitempty"`     // other entries of the range are deleted
}

// stateRecords yields the records of a delta. A record is valid only until the next one is yielded.
func stateRecords(d crdt.Delta) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		var line []byte
		for row, e := range d.Split() {
			if e != nil {
				record := stateRecord{Entry: *e, After: row.After, Forgotten: row.Forgotten, Reset: d.Reset}
				line = wire.AppendJSON(line[:0], record)
			} else {
				emptyRange := struct {
					crdt.Seen
					Reset bool `json:"reset,omitempty"`
				}{row, d.Reset}
				line = wire.AppendJSON(line[:0], emptyRange)
			}
			if !yield(line) {
				return
			}
		}
	}
}

func parseStateRecord(line []byte) (crdt.Delta, error) {
	var r stateRecord
	err := json.Unmarshal(line, &r)

	row := crdt.Seen{ID: r.ID, After: r.After, Forgotten: r.Forgotten}
	d := crdt.Delta{Seen: []crdt.Seen{row}, Reset: r.Reset}
	if e := r.Entry; e.Op != "" { // the record has an entry
		d.Entries = []*crdt.Entry{&e}
	}
	return d, cmp.Or(err, d.Check())
}

// format1Prefix starts a record of the shared state in a journal of format 1.
const format1Prefix = `{"number":`

// format1Reader reads the state records of a journal of format 1. Each record is a numbered delta whose rows give
// only the end of their range of versions. After a missing record, the start of the ranges is unknown, so the reader
// keeps only the entries.
type format1Reader struct {
	number int  // the number of the last record
	hasGap bool // a record was missing
}

func (r *format1Reader) parse(line []byte) (crdt.Delta, error) {
	var record struct {
		Number int `json:"number"` // the first record has the number 1
		crdt.Delta
	}
	if err := json.Unmarshal(line, &record); err != nil {
		return crdt.Delta{}, err
	}
	if err := record.Check(); err != nil {
		return crdt.Delta{}, err
	}

	if record.Number != r.number+1 {
		r.hasGap = true
	}
	r.number = record.Number
	if r.hasGap && !record.Reset { // a reset has all versions, so its ranges do not depend on the missing record
		record.Seen = nil // drops the ranges, and keeps the entries
	}
	return record.Delta, nil
}
