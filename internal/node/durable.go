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

	"gossip/internal/gossip"
	"gossip/internal/journal"
	"gossip/internal/wire"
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
func (s *driver) openJournal() (err error) {
	path := journal.Path(s.cfg.DurableDir, s.cfg.ID)
	var format1 format1Reader
	restore := func(record []byte) error { return s.restore(record, &format1) }
	if s.journal, s.damage, err = journal.Open(path, restore); err != nil {
		return fmt.Errorf("open the journal: %w", err)
	}
	switch replica := s.core.State(); {
	case replica == nil:
	case s.damage == "":
		replica.MarkOwnWritesComplete()
	case len(s.cfg.Peers) > 0:
		replica.TrimDigest()
	}
	if s.damage != "" {
		kept, err := s.journal.KeepCopy()
		if err != nil {
			return errors.Join(fmt.Errorf("the journal %s is damaged (%s), and keeping a copy failed: %w; "+
				"make room in its directory, or move the file away", path, s.damage, err), s.journal.Close())
		}
		s.cfg.Log.Warn("the journal is damaged", "file", path, "damage", s.damage,
			"messages", s.core.Store().Len(), "copy", kept)
		s.damage += "; the damaged file is kept as " + kept
	}
	if s.damage != "" || s.journal.IsOutdated() {
		s.rewriteJournal()
	}
	return nil
}

// journalRecord returns the time of the first arrival of a message, a blank, and a /RELAY line with its path.
func journalRecord(m *gossip.Message, relays uint8, first gossip.Arrival) []byte {
	b := strconv.AppendInt(make([]byte, 0, 128+len(m.Text)), int64(first.At), 10)
	p := gossip.Packet{Kind: gossip.Relay, Message: m, Relays: relays, Path: first.Path}
	return wire.AppendPacket(append(b, ' '), p)
}

// restore gives the core the content of a record.
func (s *driver) restore(record []byte, format1 *format1Reader) error {
	if bytes.HasPrefix(record, []byte("{")) {
		parse := parseStateRecord
		if bytes.HasPrefix(record, []byte(format1Prefix)) {
			parse = format1.parse
		}
		delta, err := parse(record)
		if err == nil {
			s.core.RestoreState(s.clock.now, delta)
			s.noteStateSize()
		}
		return err
	}
	digits, payload, _ := bytes.Cut(record, []byte(" "+wire.VerbRelay+":"))
	at, err := strconv.ParseInt(string(digits), 10, 64)
	if err != nil {
		return err
	}
	p, err := (&wire.Parser{Paths: s.core.Paths()}).Relay(payload)
	if err == nil {
		s.core.Restore(p.Message, p.Relays, gossip.Arrival{Path: p.Path, At: time.Duration(at)})
	}
	return err
}

// persist appends a message to the journal, if the node has one. The path of the packet ends at this node.
func (s *driver) persist(p gossip.Packet) {
	if s.journal != nil {
		s.journal.Append(journalRecord(p.Message, p.Relays, gossip.Arrival{Path: p.Path, At: s.clock.now}))
	}
}

// flushJournal writes what was appended, and keeps the file from growing with what is forgotten or replaced.
func (s *driver) flushJournal() {
	const slack = 1 << 20
	size, content := s.journal.Size(), s.core.Store().Bytes()+s.stateUsage().Total
	// Escapes can make a text larger in the file than in the store, so the file must have grown, too.
	if size > 2*max(content, s.rewrittenSize)+slack && s.clock.now >= s.nextRewrite {
		s.rewriteJournal()
	}
	before := s.diskErr
	if s.diskErr = s.journal.Flush(); s.diskErr != nil && before == nil {
		s.cfg.Log.Error("cannot write the journal: the node refuses new messages", "err", s.diskErr)
	}
}

func (s *driver) rewriteJournal() {
	err := s.journal.Rewrite(func(yield func([]byte) bool) {
		if replica := s.core.State(); replica != nil {
			for record := range stateRecords(replica.Delta(nil, math.MaxInt)) {
				if !yield(record) {
					return
				}
			}
		}
		for _, r := range s.core.Store().From(0) {
			if !yield(journalRecord(r.Message, r.Relays, r.Arrivals[0])) {
				return
			}
		}
		for p := range s.core.Spares() {
			here := gossip.Arrival{Path: p.Path.Append(s.core.ID()), At: s.clock.now}
			if !yield(journalRecord(p.Message, p.Relays, here)) {
				return
			}
		}
	})
	if err != nil {
		s.cfg.Log.Error("cannot rewrite the journal", "err", err)
		s.nextRewrite = s.clock.now + 10*time.Second
		return
	}
	s.rewrittenSize = s.journal.Size()
}

// markVolatile keeps a packet from confirming what the node holds while its journal lacks some of it.
func (s *driver) markVolatile(p gossip.Packet) {
	isState := p.Kind == gossip.Offer || p.Kind == gossip.Delta
	if s.journal == nil || !isState && p.Kind != gossip.Sync || s.journal.Flush() == nil {
		return
	}
	if isState {
		p.Control.State.Volatile = true
	} else {
		p.Control.Sync.Full = true // so a stopping peer does not count its messages as handed over
	}
}
