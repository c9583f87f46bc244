package node

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"strconv"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/real/journal"
)

// checkJournal fails if there is a journal that cannot be opened. Another process may still be using it.
func (c Config) checkJournal() error {
	if c.DurableDir == "" {
		return nil
	}
	file, err := os.OpenFile(journal.Path(c.DurableDir, c.ID), os.O_RDWR, 0)
	if errors.Is(err, fs.ErrNotExist) {
		_, err = os.Stat(c.DurableDir)
		return err
	}
	return cmp.Or(err, file.Close())
}

// openJournal opens the journal of a durable node, and gives the core its messages and its state.
func (d *driver) openJournal() (err error) {
	path := journal.Path(d.cfg.DurableDir, d.cfg.ID)
	var format1 format1Reader
	restore := func(record []byte) error { return d.restore(record, &format1) }
	if d.journal, d.damage, err = journal.Open(path, restore); err != nil {
		return fmt.Errorf("open the journal: %w", err)
	}
	if d.damage != "" { // the header may be lost, and with it the format
		for _, r := range d.core.Store().From(0) {
			d.extendJournalFor(r.Message)
		}
	}
	if d.counts.Rejected > 0 {
		d.damage += fmt.Sprintf(" (messages without a valid signature: %d)", d.counts.Rejected)
		d.counts.Rejected = 0
	}
	switch replica := d.core.State(); {
	case replica == nil:
	case d.damage == "":
		replica.MarkOwnWritesComplete()
	case len(d.cfg.Peers) > 0:
		replica.TrimDigest()
	}
	if d.damage != "" {
		kept, err := d.journal.KeepCopy()
		if err != nil {
			return errors.Join(fmt.Errorf("the journal %s is damaged (%s), and keeping a copy failed: %w; "+
				"make room in its directory, or move the file away", path, d.damage, err), d.journal.Close())
		}
		d.cfg.Log.Warn("the journal is damaged", "file", path, "damage", d.damage,
			"messages", d.core.Store().Len(), "copy", kept)
		d.damage += "; the damaged file is kept as " + kept
	}
	if d.damage != "" || d.journal.IsOutdated() {
		d.rewriteJournal()
	}
	return nil
}

// journalRecord returns the time of the first arrival of a message, a space, and a /RELAY line with its path.
func journalRecord(m *gossip.Message, relays uint8, first gossip.Arrival) []byte {
	b := strconv.AppendInt(make([]byte, 0, 128+len(m.Text)), int64(first.At), 10)
	p := gossip.Packet{Kind: gossip.Relay, Message: m, Relays: relays, Path: first.Path}
	return wire.AppendPacket(append(b, ' '), p)
}

// restore gives the core the content of a record.
func (d *driver) restore(record []byte, format1 *format1Reader) error {
	if bytes.HasPrefix(record, []byte("{")) {
		parse := parseStateRecord
		if bytes.HasPrefix(record, []byte(format1Prefix)) {
			parse = format1.parse
		}
		delta, err := parse(record)
		if err == nil {
			d.core.RestoreState(d.clock.now, delta)
			d.noteStateSize()
		}
		return err
	}
	digits, payload, _ := bytes.Cut(record, []byte(" "+wire.VerbRelay+":"))
	at, err := strconv.ParseInt(string(digits), 10, 64)
	if err != nil {
		return err
	}
	p, err := (&wire.Parser{Paths: d.core.Paths()}).Relay(payload)
	if err == nil && !d.core.IsAuthentic(p.Message) {
		d.counts.Rejected++
		err = gossip.ErrNotAuthentic // so the journal counts as damaged, and a copy of it is kept
	}
	if err == nil {
		d.core.Restore(p.Message, p.Relays, gossip.Arrival{Path: p.Path, At: time.Duration(at)})
	}
	return err
}

// persist appends a message to the journal, if the node has one. The path of the packet ends at this node.
func (d *driver) persist(p gossip.Packet) {
	if d.journal != nil {
		d.extendJournalFor(p.Message)
		d.journal.Append(journalRecord(p.Message, p.Relays, gossip.Arrival{Path: p.Path, At: d.clock.now}))
	}
}

// extendJournalFor makes versions that do not know an attribute of a message refuse a journal that has it.
func (d *driver) extendJournalFor(m *gossip.Message) {
	if m.IsUrgent {
		d.journal.Extend(journal.UrgentFormat)
	} else if m.Topic != "" || m.Signature != "" {
		d.journal.Extend(journal.ExtendedFormat)
	}
}

// flushJournal writes what was appended, and keeps the file from growing with what is forgotten or replaced.
func (d *driver) flushJournal() {
	const slack = 1 << 20
	size, content := d.journal.Size(), d.core.Store().Bytes()+d.stateUsage().Total
	// Escapes can make a text larger in the file than in the store, so the file must have grown, too.
	if size > 2*max(content, d.rewrittenSize)+slack && d.clock.now >= d.nextRewrite {
		d.rewriteJournal()
	}
	before := d.diskErr
	if d.diskErr = d.journal.Flush(); d.diskErr != nil && before == nil {
		d.cfg.Log.Error("cannot write the journal: the node refuses new messages", "err", d.diskErr)
	}
}

func (d *driver) rewriteJournal() {
	err := d.journal.Rewrite(func(yield func([]byte) bool) {
		if replica := d.core.State(); replica != nil {
			for record := range stateRecords(replica.Delta(nil, math.MaxInt)) {
				if !yield(record) {
					return
				}
			}
		}
		for _, r := range d.core.Store().From(0) {
			if !yield(journalRecord(r.Message, r.Relays, r.Arrivals[0])) {
				return
			}
		}
		for p := range d.core.Spares() {
			here := gossip.Arrival{Path: p.Path.Append(d.core.ID()), At: d.clock.now}
			if !yield(journalRecord(p.Message, p.Relays, here)) {
				return
			}
		}
	})
	if err != nil {
		d.cfg.Log.Error("cannot rewrite the journal", "err", err)
		d.nextRewrite = d.clock.now + 10*time.Second
		return
	}
	d.rewrittenSize = d.journal.Size()
}

// markVolatile keeps a packet from confirming what the node holds while its journal lacks some of it.
func (d *driver) markVolatile(p gossip.Packet) {
	isState := p.Kind == gossip.Offer || p.Kind == gossip.Delta
	if d.journal == nil || !isState && p.Kind != gossip.Sync || d.journal.Flush() == nil {
		return
	}
	if isState {
		p.Control.State.Volatile = true
	} else {
		p.Control.Sync.Full = true // so a stopping peer does not count its messages as handed over
	}
}
