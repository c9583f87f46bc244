package node

import (
	"cmp"
	"encoding/json"
	"iter"

	"gossip/internal/crdt"
	"gossip/internal/wire"
)

// stateRecord is a record of the shared state in a journal: one piece of crdt.Delta.Split. It does not depend
// on other records. If it is lost, the node knows that it lacks these versions, and gets them from a peer.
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

// format1Reader reads those records. Each is a numbered delta, whose rows say only where they end: they start
// where the previous record about the same owner ended.
type format1Reader struct {
	number int
	ends   map[crdt.Owner]uint64 // since the last missing record; nil if none is missing
}

func (r *format1Reader) parse(line []byte) (crdt.Delta, error) {
	var record struct {
		Number int `json:"number"` // from 1
		crdt.Delta
	}
	if err := cmp.Or(json.Unmarshal(line, &record), record.Check()); err != nil {
		return crdt.Delta{}, err
	}
	if record.Number != r.number+1 {
		r.ends = make(map[crdt.Owner]uint64)
	}
	r.number = record.Number
	if r.ends == nil || record.Reset { // a reset has all versions
		return record.Delta, nil
	}
	d := record.Delta
	for _, e := range d.Entries {
		if _, known := r.ends[e.Owner]; !known {
			r.ends[e.Owner] = e.Version - 1
		}
	}
	for i, row := range d.Seen {
		start, known := r.ends[row.Owner]
		if d.Seen[i].After = start; !known {
			d.Seen[i].After = row.Version // an empty range
		}
		r.ends[row.Owner] = max(start, row.Version)
	}
	return d, nil
}
