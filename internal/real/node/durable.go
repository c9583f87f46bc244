package node

import (
	"bytes"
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

// checkJournal fails if the journal exists but cannot be opened, or if its directory is missing. It does not read the
// journal, because another process may still be using it.
func (c Config) checkJournal() error {
	if c.DurableDir == "" {
		return nil
	}

	file, err := os.OpenFile(journal.Path(c.DurableDir, c.ID), os.O_RDWR, 0)
	if errors.Is(err, fs.ErrNotExist) { // a missing journal is fine if its directory exists
		_, err = os.Stat(c.DurableDir)
		if errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("the directory %s for the journal does not exist; create it first", c.DurableDir)
		}
		return err
	}
	if err != nil {
		return err
	}
	return file.Close()
}

// openJournal opens the journal of a durable node, and gives the core its messages and its state.
func (d *driver) openJournal() (err error) {
	path := journal.Path(d.cfg.DurableDir, d.cfg.ID)
	var format1 format1Reader
	restore := func(record []byte) error { return d.restore(record, &format1) }
	if d.journal, d.damage, err = journal.Open(path, restore); err != nil {
		return fmt.Errorf("open the journal: %w", err)
	}

	// Damage may have destroyed the header, which records the format. So derive the format from the messages.
	if d.damage != "" {
		for _, r := range d.core.Store().From(0) {
			d.extendJournalFor(r.Message)
		}
	}

	// restoreMessage counts the messages without a valid signature in Rejected. Report them as damage instead, because
	// Rejected is meant for traffic from peers.
	if d.counts.Rejected > 0 {
		d.damage += fmt.Sprintf(" (messages without a valid signature: %d)", d.counts.Rejected)
		d.counts.Rejected = 0
	}

	if replica := d.core.State(); replica != nil {
		if d.damage == "" {
			replica.MarkOwnWritesComplete()
		} else if len(d.cfg.Peers) > 0 {
			replica.TrimDigest() // so that the peers send the lost entries again
		}
	}

	if d.damage != "" {
		if err := d.keepDamagedJournal(path); err != nil {
			return err
		}
	}

	if d.damage != "" || d.journal.IsOutdated() {
		d.rewriteJournal()
	}
	return nil
}

// keepDamagedJournal saves a copy of a damaged journal, and logs the damage. If that fails, it closes the journal.
func (d *driver) keepDamagedJournal(path string) error {
	kept, err := d.journal.KeepCopy()
	if err != nil {
		err = fmt.Errorf("the journal %s is damaged (%s), and keeping a copy failed: %w; "+
			"make room in its directory, or move the file away", path, d.damage, err)
		return errors.Join(err, d.journal.Close())
	}

	d.cfg.Log.Warn("the journal is damaged", "file", path, "damage", d.damage,
		"messages", d.core.Store().Len(), "copy", kept)
	d.damage += "; the damaged file is kept as " + kept
	return nil
}

// journalRecord returns the journal's record for a message. It consists of the time of the first arrival, a space,
// and a /RELAY line with the path of that arrival.
func journalRecord(m *gossip.Message, relays uint8, first gossip.Arrival) []byte {
	b := make([]byte, 0, 128+len(m.Text))
	b = strconv.AppendInt(b, int64(first.At), 10)
	b = append(b, ' ')
	p := gossip.Packet{Kind: gossip.Relay, Message: m, Relays: relays, Path: first.Path}
	return wire.AppendPacket(b, p)
}

// restore gives the core the content of a journal record, which holds either shared state or a message.
func (d *driver) restore(record []byte, format1 *format1Reader) error {
	if bytes.HasPrefix(record, []byte("{")) {
		return d.restoreState(record, format1)
	}
	return d.restoreMessage(record)
}

func (d *driver) restoreState(record []byte, format1 *format1Reader) error {
	parse := parseStateRecord
	if bytes.HasPrefix(record, []byte(format1Prefix)) {
		parse = format1.parse
	}
	delta, err := parse(record)
	if err != nil {
		return err
	}

	d.core.RestoreState(d.clock.now, delta)
	d.noteStateSize()
	return nil
}

func (d *driver) restoreMessage(record []byte) error {
	digits, payload, _ := bytes.Cut(record, []byte(" "+wire.VerbRelay+":"))
	at, err := strconv.ParseInt(string(digits), 10, 64)
	if err != nil {
		return err
	}

	parser := &wire.Parser{Paths: d.core.Paths()}
	p, err := parser.Relay(payload)
	if err != nil {
		return err
	}
	if !d.core.IsAuthentic(p.Message) {
		d.counts.Rejected++
		return gossip.ErrNotAuthentic // so the journal counts as damaged, and a copy of it is kept
	}

	d.core.Restore(p.Message, p.Relays, gossip.Arrival{Path: p.Path, At: time.Duration(at)})
	return nil
}

// persist appends a message to the journal, if the node has one. The path of the packet ends at this node.
func (d *driver) persist(p gossip.Packet) {
	if d.journal != nil {
		d.extendJournalFor(p.Message)
		arrival := gossip.Arrival{Path: p.Path, At: d.clock.now}
		d.journal.Append(journalRecord(p.Message, p.Relays, arrival))
	}
}

// extendJournalFor raises the journal's format if the message is urgent, signed or has a topic. Releases that do not
// know the attribute then refuse the journal.
func (d *driver) extendJournalFor(m *gossip.Message) {
	if m.IsUrgent {
		d.journal.Extend(journal.UrgentFormat)
	} else if m.Topic != "" || m.Signature != "" {
		d.journal.Extend(journal.ExtendedFormat)
	}
}

// flushJournal writes the appended records to the file. If forgotten or replaced records have made the file much
// larger than its live content, flushJournal rewrites it first.
func (d *driver) flushJournal() {
	const slack = 1 << 20
	size := d.journal.Size()
	content := d.core.Store().Bytes() + d.stateUsage().Total

	// Escapes can make a text larger in the file than in the store, so even a freshly rewritten file may be twice as
	// large as its content. A file therefore counts as bloated only if it has also doubled since the last rewrite.
	isBloated := size > 2*max(content, d.rewrittenSize)+slack
	if isBloated && d.clock.now >= d.nextRewrite {
		d.rewriteJournal()
	}

	wasWritable := d.diskErr == nil
	d.diskErr = d.journal.Flush()
	if d.diskErr != nil && wasWritable {
		d.cfg.Log.Error("cannot write the journal: the node refuses new messages", "err", d.diskErr)
	}
}

// tryFlushJournal writes the appended records to the file, and reports whether that succeeded. It reports true for a
// node without a journal.
func (d *driver) tryFlushJournal() bool { return d.journal == nil || d.journal.Flush() == nil }

// rewriteJournal replaces the journal with one that holds only the current shared state, messages and spares (see
// gossip.Node.KeepSpare).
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

// markVolatile marks an outgoing packet if the journal cannot be written. The peer then does not take the packet as a
// confirmation that this node holds the data.
func (d *driver) markVolatile(p gossip.Packet) {
	isState := p.Kind == gossip.Offer || p.Kind == gossip.Delta
	if !isState && p.Kind != gossip.Sync {
		return
	}
	if isFlushed := d.tryFlushJournal(); isFlushed {
		return
	}

	if isState {
		p.Control.State.Volatile = true
	} else {
		p.Control.Sync.Full = true // so a stopping peer does not count its messages as handed over
	}
}
