package signing

import (
	"crypto/ed25519"
	"encoding/binary"
	"fmt"

	"gossip/internal/core/gossip"
)

// Keyring is the gossip.Signer of one node.
type Keyring struct {
	private ed25519.PrivateKey
	public  PublicKeys
}

// NewKeyring returns the Signer of a node. It fails unless the node's entry in the public keys matches the private key,
// because all peers would otherwise reject the node's messages.
func NewKeyring(node gossip.NodeID, key PrivateKey, public PublicKeys) (*Keyring, error) {
	private := key.expand()
	switch listed := public.of(node); {
	case listed == nil:
		return nil, fmt.Errorf("the public keys have none for node %d", node)
	case !listed.Equal(private.Public()):
		return nil, fmt.Errorf("the private key does not match the public key of node %d", node)
	}
	return &Keyring{private, public}, nil
}

// Sign implements gossip.Signer.
func (k *Keyring) Sign(m *gossip.Message) string { return sign(k.private, m) }

// Verify implements gossip.Signer. It returns false for an origin without a public key.
func (k *Keyring) Verify(m *gossip.Message) bool { return verify(k.public.of(m.Origin), m) }

// Simulated is the gossip.Signer of all nodes of a simulation. It derives the key of an origin at its first use,
// and verifies each distinct message once, however many nodes receive it.
type Simulated struct {
	secret []byte
	keys   map[gossip.NodeID]ed25519.PrivateKey

	// verdicts caches the results of Verify. It is indexed by a message's origin and time, so that a lookup need not
	// hash a long text. A forged message can have the same origin and time as another one, so each entry is a list.
	verdicts map[gossip.Key][]verdict
}

type verdict struct {
	message     *gossip.Message
	isAuthentic bool
}

// NewSimulated returns a Signer whose keys depend only on the seed. It uses no random numbers.
func NewSimulated(seed uint64) *Simulated {
	return &Simulated{
		secret:   binary.BigEndian.AppendUint64(nil, seed),
		keys:     make(map[gossip.NodeID]ed25519.PrivateKey),
		verdicts: make(map[gossip.Key][]verdict),
	}
}

// Sign implements gossip.Signer.
func (s *Simulated) Sign(m *gossip.Message) string { return sign(s.keyOf(m.Origin), m) }

// Verify implements gossip.Signer.
func (s *Simulated) Verify(m *gossip.Message) bool {
	for _, v := range s.verdicts[m.Key] {
		if *v.message == *m {
			return v.isAuthentic
		}
	}

	public := s.keyOf(m.Origin).Public().(ed25519.PublicKey)
	isAuthentic := verify(public, m)
	s.verdicts[m.Key] = append(s.verdicts[m.Key], verdict{m, isAuthentic})
	return isAuthentic
}

func (s *Simulated) keyOf(node gossip.NodeID) ed25519.PrivateKey {
	if s.keys[node] == nil {
		s.keys[node] = DeriveKey(s.secret, node).expand()
	}
	return s.keys[node]
}

func sign(key ed25519.PrivateKey, m *gossip.Message) string {
	return string(ed25519.Sign(key, signedBytes(m)))
}

func verify(key ed25519.PublicKey, m *gossip.Message) bool {
	return key != nil && len(m.Signature) == gossip.SignatureSize &&
		ed25519.Verify(key, signedBytes(m), []byte(m.Signature))
}

// signedBytes returns what the origin signs. Only the text can contain a newline, and it comes last, so two
// different messages never have the same bytes.
func signedBytes(m *gossip.Message) []byte {
	title := "gossip message"
	if m.IsUrgent {
		title = "gossip urgent message"
	}

	const maxHeaderSize = 64 // the title, the origin, the time and the newlines, in bytes
	b := make([]byte, 0, maxHeaderSize+len(m.Topic)+len(m.Text))
	b = fmt.Appendf(b, "%s\n%d\n%d\n%s\n", title, m.Origin, m.Time, m.Topic)
	return append(b, m.Text...)
}
