package node

import (
	"cmp"
	"encoding/json"
	"iter"

	"gossip/internal/core/crdt"
	"gossip/internal/core/wire"
)

// stateRecord is a record of the shared state in a journal: one piece of crdt.Delta.Split. It can be read
// without the others. If it is lost, the node knows that it lacks these versions, and gets them from a peer.
type stateRecord struct {
	crdt.Entry        // only its ID if the range has no entry
	After      uint64 `json:"after,omitempty"` // the record covers the versions above this one
	Forgotten  uint64 `json:"forgotten,omitempty"`
	Reset      bool   `json:"reset,omitempty"` // other entries of the range are deleted
}

// stateRecords yields the records of a delta. Each is valid until the next.
func stateRecords(d crdt.Delta) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		var line []byte
		for row, e := range d.Split() {
			if e != nil {
				line = wire.AppendJSON(line[:0], stateRecord{*e, row.After, row.Forgotten, d.Reset})
			} else {
				line = wire.AppendJSON(line[:0], struct {
					crdt.Seen
					Reset bool `json:"reset,omitempty"`
				}{row, d.Reset})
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
	d := crdt.Delta{Seen: []crdt.Seen{{ID: r.ID, After: r.After, Forgotten: r.Forgotten}}, Reset: r.Reset}
	if e := r.Entry; e.Op != "" {
		d.Entries = []*crdt.Entry{&e}
	}
	return d, cmp.Or(err, d.Check())
}

// format1Prefix starts a record of the shared state in a journal of format 1.
const format1Prefix = `{"number":`

// format1Reader reads those records. Each is a numbered delta, whose rows say only where they end. After a
// missing record, nothing says where they start, so only the entries count.
type format1Reader struct {
	number int
	hasGap bool
}

func (r *format1Reader) parse(line []byte) (crdt.Delta, error) {
	var record struct {
		Number int `json:"number"` // from 1
		crdt.Delta
	}
	if err := cmp.Or(json.Unmarshal(line, &record), record.Check()); err != nil {
		return crdt.Delta{}, err
	}
	r.number, r.hasGap = record.Number, r.hasGap || record.Number != r.number+1
	if r.hasGap && !record.Reset { // a reset has all versions
		record.Seen = nil
	}
	return record.Delta, nil
}
