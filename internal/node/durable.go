package node

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"strconv"
	"time"

	"gossip/internal/crdt"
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
func (s *state) openJournal() (err error) {
	path := journal.Path(s.cfg.DurableDir, s.cfg.ID)
	if s.journal, s.damage, err = journal.Open(path, s.restore); err != nil {
		return fmt.Errorf("open the journal: %w", err)
	}
	if s.damage != "" {
		s.cfg.Log.Warn("the journal is damaged", "file", path, "damage", s.damage,
			"messages", s.core.Store().Len())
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

// journalDelta is the record of a change of the shared state.
type journalDelta struct {
	Number int `json:"number"` // from 1
	crdt.Delta
}

func stateRecord(number int, d crdt.Delta) []byte {
	return wire.AppendJSON(nil, journalDelta{number, d})
}

// restoreState stops at the first record that is missing. Each delta builds on those before it: with a gap
// the node would take the missing entries for deleted.
func (s *state) restoreState(record []byte) error {
	var d journalDelta
	if err := cmp.Or(json.Unmarshal(record, &d), d.Check()); err != nil {
		return err
	}
	if d.Number != s.stateRecords+1 {
		return errors.New("an earlier record is missing")
	}
	s.stateRecords++
	s.core.RestoreState(s.clock.now, d.Delta)
	return nil
}

// restore gives the core the content of a journalRecord or a stateRecord.
func (s *state) restore(record []byte) error {
	if bytes.HasPrefix(record, []byte("{")) {
		return s.restoreState(record)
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
func (s *state) persist(p gossip.Packet) {
	if s.journal != nil {
		s.journal.Append(journalRecord(p.Message, p.Relays, gossip.Arrival{Path: p.Path, At: s.clock.now}))
	}
}

// flushJournal writes what was appended, and keeps the file from growing with what is forgotten or replaced.
func (s *state) flushJournal() {
	const slack = 1 << 20
	size := s.journal.Size()
	// Escapes can make a text larger in the file than in the store, so the file must have grown, too.
	if size > 2*max(s.core.Store().Bytes(), s.rewrittenSize)+slack && s.clock.now >= s.nextRewrite {
		s.rewriteJournal()
	}
	before := s.diskErr
	if s.diskErr = s.journal.Flush(); s.diskErr != nil && before == nil {
		s.cfg.Log.Error("cannot write the journal: the node refuses new messages", "err", s.diskErr)
	}
}

func (s *state) rewriteJournal() {
	stateRecords := 0
	err := s.journal.Rewrite(func(yield func([]byte) bool) {
		if replica := s.core.State(); replica != nil {
			if stateRecords++; !yield(stateRecord(1, replica.Delta(nil, math.MaxInt))) {
				return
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
	s.rewrittenSize, s.stateRecords = s.journal.Size(), stateRecords
}
