package signing

import (
	"crypto/ed25519"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

func keyringOf(t *testing.T, node gossip.NodeID) *Keyring {
	secret := []byte("secret")
	public := PublicKeys{{1, DeriveKey(secret, 1).Public()}, {2, DeriveKey(secret, 2).Public()}}
	k, err := NewKeyring(node, DeriveKey(secret, node), public)
	require.NoError(t, err)
	return k
}

func TestEveryFieldIsSigned(t *testing.T) {
	for _, signer := range []gossip.Signer{keyringOf(t, 1), NewSimulated(7)} {
		original := gossip.Message{Key: gossip.Key{Origin: 1, Time: 5}, Topic: "ab", Text: "text"}
		original.Signature = signer.Sign(&original)
		for name, change := range map[string]func(*gossip.Message){
			"origin":          func(m *gossip.Message) { m.Origin = 2 },
			"unknown origin":  func(m *gossip.Message) { m.Origin = 3 },
			"time":            func(m *gossip.Message) { m.Time++ },
			"topic":           func(m *gossip.Message) { m.Topic = "" },
			"text":            func(m *gossip.Message) { m.Text = "tex" },
			"urgency":         func(m *gossip.Message) { m.IsUrgent = true },
			"boundary":        func(m *gossip.Message) { m.Topic, m.Text = "a", "btext" },
			"no signature":    func(m *gossip.Message) { m.Signature = "" },
			"other signature": func(m *gossip.Message) { m.Signature = strings.Repeat("x", gossip.SignatureSize) },
		} {
			changed := original
			change(&changed)
			assert.False(t, signer.Verify(&changed), name)
			assert.True(t, signer.Verify(&original), name)
			assert.False(t, signer.Verify(&changed), name)
		}
	}
}

func TestTheSignedBytesAreThoseOfTheWireProtocol(t *testing.T) {
	k := keyringOf(t, 2)
	m := &gossip.Message{Key: gossip.Key{Origin: 2, Time: 1026}, Topic: "blocks", Text: "a\nb"}
	assert.True(t, ed25519.Verify(k.public.of(2), []byte("gossip message\n2\n1026\nblocks\na\nb"), []byte(k.Sign(m))))
	m.IsUrgent = true
	signed := []byte("gossip urgent message\n2\n1026\nblocks\na\nb")
	assert.True(t, ed25519.Verify(k.public.of(2), signed, []byte(k.Sign(m))))
}

func TestANodeCannotSignForAnother(t *testing.T) {
	m := &gossip.Message{Key: gossip.Key{Origin: 1, Time: 5}, Text: "text"}
	m.Signature = keyringOf(t, 2).Sign(m)
	assert.False(t, keyringOf(t, 1).Verify(m))
}

func TestASimulationVerifiesEachMessageOnce(t *testing.T) {
	s := NewSimulated(1)
	m := gossip.Message{Key: gossip.Key{Origin: 9, Time: 5}, Text: "text"}
	m.Signature = s.Sign(&m)
	assert.Equal(t, m.Signature, NewSimulated(1).Sign(&m))
	assert.NotEqual(t, m.Signature, NewSimulated(2).Sign(&m))
	for range 3 {
		same, forged := m, m
		forged.Text = "tex"
		assert.True(t, s.Verify(&same))
		assert.False(t, s.Verify(&forged))
	}
	assert.Len(t, s.verdicts[m.Key], 2)
	assert.Len(t, s.keys, 1)
}

func TestKeyFiles(t *testing.T) {
	key := NewPrivateKey()
	read, err := ParsePrivateKey(key.Encode())
	require.NoError(t, err)
	assert.Equal(t, key, read)
	public := PublicKeys{{1, key.Public()}, {7, NewPrivateKey().Public()}}
	first, second, _ := strings.Cut(string(public.Encode()), "\n")
	list, err := ParsePublicKeys([]byte("# comment\r\n" + second + "\n" + first + "\r\n"))
	require.NoError(t, err)
	assert.Equal(t, public, list)

	_, err = ParsePrivateKey([]byte(first))
	assert.ErrorContains(t, err, "not a private key")
	for text, want := range map[string]string{
		first + "\n" + first: "node 1 is listed twice", "\n1 AAAA": "line 2 is not", "0" + first[1:]: "line 1 is not",
		string(key.Encode()): "line 1 is not",
	} {
		_, err = ParsePublicKeys([]byte(text))
		assert.ErrorContains(t, err, want)
	}
	_, err = NewKeyring(7, key, public)
	assert.ErrorContains(t, err, "does not match")
	_, err = NewKeyring(2, key, public)
	assert.ErrorContains(t, err, "none for node 2")
}
