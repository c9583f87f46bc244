package wire

import (
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"gossip/internal/core/crdt"
	"gossip/internal/core/gossip"
)

func appendState(b []byte, p gossip.Packet) []byte {
	b = AppendJSON(b, p.Control.State)
	return b[:len(b)-1] // without the newline
}

func stateSize(p gossip.Packet) int { return len(appendState(nil, p)) }

func parseState(_ *Parser, _ *gossip.PacketKind, payload []byte) (gossip.Packet, error) {
	state := new(gossip.StatePacket)
	err := ParseLists(payload, state)
	return gossip.Packet{Control: &gossip.Control{State: state}}, err
}

// WriteRequest is the payload of /WRITE.
type WriteRequest struct {
	Writes []crdt.Write `json:"writes"`
}

// ParseWrites parses the payload of /WRITE, and checks each write.
func ParseWrites(payload []byte, r *WriteRequest) error {
	if err := ParseLists(payload, r); err != nil {
		return err
	}
	if len(r.Writes) == 0 {
		return errors.New(`the request has no "writes"`)
	}

	// The JSON decoder silently replaces an unpaired surrogate by U+FFFD. texts collects the keys and values of the
	// writes that contain this character, so that lostSurrogate can tell whether the payload had it too.
	var texts strings.Builder
	for _, w := range r.Writes {
		if err := w.Check(); err != nil {
			return err
		}
		if strings.ContainsRune(w.Key, utf8.RuneError) || strings.ContainsRune(w.Value, utf8.RuneError) {
			texts.WriteString(w.Key + w.Value)
		}
	}
	if lostSurrogate(texts.String(), payload) {
		return fmt.Errorf("the key or value is %w", errLoneSurrogate)
	}
	return nil
}

// WriteReply is the reply to /WRITE.
type WriteReply struct {
	Node    int `json:"node"`
	Writes  int `json:"writes"`  // the number of writes
	Holders int `json:"holders"` // see PostReply.Holders

	Incomplete bool `json:"incomplete,omitempty"` // see ReadReply.Incomplete
}

// ReadRequest is the payload of /READ.
type ReadRequest struct {
	Key string `json:"key,omitempty"` // "" means all keys
}

// ReadReply is the reply to /READ.
type ReadReply struct {
	Node       int          `json:"node"`
	Incomplete bool         `json:"incomplete,omitempty"` // the node may lack state from before its start
	Values     []crdt.Value `json:"values"`               // the keys that have a value, ascending by key
}

// InputRequest is the payload of /INPUT. The reply is a ChangeReply.
type InputRequest struct {
	Input *float64 `json:"input"`
}
