package swim

import (
	"iter"
	"time"

	"gossip/internal/core/gossip"
)

// record is what a node has stored about a member.
type record struct {
	incarnation      uint32
	accuser          gossip.NodeID // the latest node whose probe the suspected member has missed; or 0
	state            gossip.MemberState
	cause            gossip.Cause
	isFullyConfirmed bool // the member's suspicion has all confirmations that the parameters ask for
	isStored         bool // false in an empty place of a row

	by        gossip.NodeID // the node that reported the state; 0 if none did
	since     time.Duration // when the member got its state, since the Unix epoch
	suspicion *suspicion    // nil if there is none
}

// descriptor returns the entry for a packet. id is the member that the record is about.
func (r *record) descriptor(id gossip.NodeID) gossip.Descriptor {
	return gossip.Descriptor{ID: id, Number: r.incarnation, State: r.state, Accuser: r.accuser}
}

// covers reports whether an update certainly says nothing new about the member. Most updates say nothing new. covers is
// only a quick filter: if it returns false, the update may or may not be new.
func (r *record) covers(d gossip.Descriptor) bool {
	if d.Number != r.incarnation {
		// An older incarnation is not new, except that it can revive a dead member; see isForgotten.
		return d.Number < r.incarnation && r.state != gossip.Dead
	}
	return d.State == r.state && (d.Accuser == r.accuser || r.isFullyConfirmed)
}

// recordTable holds the records of all nodes of a gossip.Arena.
//
// At any time, the updates in a network are about a few members, and reach all nodes. The table keeps the records of
// such a member together in a row, which stays in the processor's cache during a simulation. A member of which only few
// nodes have a record gets no row, since the row would be mostly empty. In particular, a real node has no rows.
type recordTable struct {
	nodes    []*records            // the records of each node that has joined, by column
	columnOf map[gossip.NodeID]int // the position of a node in nodes

	// rows has the row of each member by ID, or nil. A row is indexed by column, and may end before the last column.
	rows    [][]record
	withRow []gossip.NodeID // the members that have a row

	// holders has an entry for each member without a row. The entry is the number of nodes that have a record of that
	// member, and decides when the member gets a row.
	holders map[gossip.NodeID]int
}

func newRecordTable() *recordTable {
	return &recordTable{columnOf: make(map[gossip.NodeID]int), holders: make(map[gossip.NodeID]int)}
}

// join gives a column to the records of a node, which must be empty. A node that has restarted gets the column of its
// previous process.
func (t *recordTable) join(node gossip.NodeID, c *records) {
	column, hasRestarted := t.columnOf[node]
	if hasRestarted {
		t.nodes[column].clear()
		t.nodes[column] = c
	} else {
		column = len(t.nodes)
		t.columnOf[node] = column
		t.nodes = append(t.nodes, c)
	}
	c.column = column
}

// row returns the row of a member, or nil.
func (t *recordTable) row(member gossip.NodeID) []record {
	if int(member) >= len(t.rows) {
		return nil
	}
	return t.rows[member]
}

// isWidelyHeld reports whether at least two nodes, and at least a quarter of all, have a record of a member.
func (t *recordTable) isWidelyHeld(member gossip.NodeID) bool {
	return t.holders[member] >= max(2, len(t.nodes)/4)
}

// addRow moves all records of a member into a new row.
func (t *recordTable) addRow(member gossip.NodeID) {
	row := make([]record, len(t.nodes))
	for column, c := range t.nodes {
		if r := c.withoutRow[member]; r != nil {
			row[column] = *r
			delete(c.withoutRow, member)
		}
	}

	t.rows = extended(t.rows, int(member)+1)
	t.rows[member] = row
	t.withRow = append(t.withRow, member)
	delete(t.holders, member)
}

// extended appends zero values to a list that is shorter than length.
func extended[T any](list []T, length int) []T {
	missing := max(length-len(list), 0)
	return append(list, make([]T, missing)...)
}

// records is the part of a recordTable that belongs to one node.
type records struct {
	table      *recordTable
	column     int                       // the node's place in each row; noColumn until the node joins
	withoutRow map[gossip.NodeID]*record // the records of the members that have no row
}

// noColumn is beyond the end of every row.
const noColumn = gossip.MaxNodeID

// find returns the record of a member, or nil. The pointer is valid until the end of the current event.
func (c *records) find(member gossip.NodeID) *record {
	row := c.table.row(member)
	if c.column >= len(row) {
		return c.withoutRow[member]
	}
	if !row[c.column].isStored {
		return nil
	}
	return &row[c.column]
}

// add stores and returns an initial record for a member that has none yet.
func (c *records) add(member gossip.NodeID) *record {
	t := c.table
	if t.row(member) == nil && t.isWidelyHeld(member) {
		t.addRow(member)
	}

	if row := t.row(member); row != nil {
		row = extended(row, len(t.nodes))
		row[c.column].isStored = true
		t.rows[member] = row
		return &row[c.column]
	}

	if c.withoutRow == nil {
		c.withoutRow = make(map[gossip.NodeID]*record)
	}
	r := &record{isStored: true}
	c.withoutRow[member] = r
	t.holders[member]++
	return r
}

// clear removes all records of the node.
func (c *records) clear() {
	for member := range c.withoutRow {
		c.table.holders[member]--
	}
	for _, r := range c.all() {
		*r = record{}
	}
	*c = records{table: c.table, column: noColumn}
}

// countCovered returns how many updates at the start of a list can be skipped, because their records cover them and
// they are not about the sender.
func (c *records) countCovered(updates []gossip.Descriptor, sender gossip.NodeID) int {
	for k, d := range updates {
		r := c.find(d.ID)
		if r == nil || !r.covers(d) || d.ID == sender {
			return k
		}
	}
	return len(updates)
}

// all yields the members that have a record, with their records, in no particular order.
func (c *records) all() iter.Seq2[gossip.NodeID, *record] {
	return func(yield func(gossip.NodeID, *record) bool) {
		for _, member := range c.table.withRow {
			r := c.find(member)
			if r != nil && !yield(member, r) {
				return
			}
		}
		for member, r := range c.withoutRow {
			if !yield(member, r) {
				return
			}
		}
	}
}
