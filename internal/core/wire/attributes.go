package wire

import (
	"encoding/base64"
	"errors"
	"fmt"

	"gossip/internal/core/gossip"
)

// attributes are the optional parts of a message.
type attributes struct {
	topic, signature string
	isUrgent         bool
}

func attributesOf(m *gossip.Message) attributes {
	return attributes{topic: m.Topic, signature: m.Signature, isUrgent: m.IsUrgent}
}

// belongTo reports whether the attributes of m are exactly these.
func (a *attributes) belongTo(m *gossip.Message) bool {
	return a.topic == m.Topic && a.signature == m.Signature && a.isUrgent == m.IsUrgent
}

// appendAttributes appends the attributes of a message to the list in a relay, where they follow the ID and the path.
// It appends nothing if the message has no attributes. Otherwise it appends a comma and an object:
//
//	, {"topic": "blocks", "signature": "<base64>", "urgent": true}
func appendAttributes(b []byte, m *gossip.Message) []byte {
	if attributesOf(m) == (attributes{}) {
		return b
	}

	b = append(b, ", {"...)
	if m.Topic != "" {
		b = append(b, `"topic": `...)
		b = AppendString(b, m.Topic)
	}

	if m.Signature != "" {
		if m.Topic != "" {
			b = append(b, ", "...)
		}
		b = append(b, `"signature": "`...)
		b = base64.StdEncoding.AppendEncode(b, []byte(m.Signature))
		b = append(b, '"')
	}

	if m.IsUrgent {
		if m.Topic != "" || m.Signature != "" {
			b = append(b, ", "...)
		}
		b = append(b, `"urgent": true`...)
	}
	return append(b, '}')
}

// attributesSize returns the length of what appendAttributes writes.
func attributesSize(m *gossip.Message) (n int) {
	// Each attribute is counted with a leading comma. The first attribute has none, so its comma stands for the one
	// before the object.
	if m.Topic != "" {
		n += len(`, "topic": ""`) + stringSize(m.Topic)
	}
	if m.Signature != "" {
		n += len(`, "signature": ""`) + base64.StdEncoding.EncodedLen(len(m.Signature))
	}
	if m.IsUrgent {
		n += len(`, "urgent": true`)
	}

	if n > 0 {
		n += len("{}")
	}
	return n
}

// attributes reads the object that appendAttributes writes.
func (s *scanner) attributes() (a attributes, err error) {
	if !s.take('{') {
		return a, errors.New("expected the end of the list after the path, or an object with attributes")
	}

	for {
		if err := s.attribute(&a); err != nil {
			return a, err
		}
		if s.take('}') {
			return a, nil
		}
		if !s.take(',') {
			return a, errors.New("unterminated attributes")
		}
	}
}

// attribute reads one attribute into a. An attribute has the form "<name>": "<value>", or is "urgent": true. It is an
// error if a has that attribute already.
func (s *scanner) attribute(a *attributes) error {
	name, err := s.str()
	if err != nil {
		return err
	}
	if !s.take(':') {
		return errors.New("missing colon after the name of an attribute")
	}

	if string(name) == "urgent" && !a.isUrgent {
		if !s.takeWord("true") {
			return errors.New(`the attribute "urgent" must be true or absent`)
		}
		a.isUrgent = true
		return nil
	}

	value, err := s.str()
	if err != nil {
		return err
	}
	switch {
	case string(name) == "topic" && a.topic == "":
		a.topic = string(value)
		return gossip.CheckTopic(a.topic)
	case string(name) == "signature" && a.signature == "":
		signature, err := base64.StdEncoding.Strict().AppendDecode(nil, value)
		if err != nil || len(signature) != gossip.SignatureSize {
			return fmt.Errorf("the signature is not %d bytes in base64", gossip.SignatureSize)
		}
		a.signature = string(signature)
		return nil
	}
	return fmt.Errorf("unknown or repeated attribute %.40q", name)
}
