package signing

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"gossip/internal/core/gossip"
)

// PrivateKey is the seed of an Ed25519 key pair (RFC 8032).
type PrivateKey [ed25519.SeedSize]byte

// NewPrivateKey returns a random key.
func NewPrivateKey() (key PrivateKey) {
	_, _ = rand.Read(key[:]) // it never fails
	return key
}

// DeriveKey returns the key of a node from the secret of a network. The key reveals nothing about the secret, or
// about the keys of other nodes.
func DeriveKey(secret []byte, node gossip.NodeID) PrivateKey {
	mac := hmac.New(sha256.New, secret)
	mac.Write(binary.BigEndian.AppendUint32([]byte("gossip signing key\n"), uint32(node)))
	return PrivateKey(mac.Sum(nil))
}

// privateLabel distinguishes the file of a private key from other files with 32 bytes in base64.
const privateLabel = "ed25519-private-key"

// ParsePrivateKey reads what PrivateKey.Encode writes. Its error does not quote the text.
func ParsePrivateKey(text []byte) (PrivateKey, error) {
	if words := bytes.Fields(text); len(words) == 2 && string(words[0]) == privateLabel {
		if key, ok := decodeKey(words[1]); ok {
			return key, nil
		}
	}
	return PrivateKey{}, errors.New("it is not a private key: expected " + privateLabel + " and 32 bytes in base64")
}

// Encode returns the content of a file with the key.
func (k PrivateKey) Encode() []byte {
	text := base64.StdEncoding.AppendEncode([]byte(privateLabel+" "), k[:])
	return append(text, '\n')
}

// Public returns the public half of the key pair.
func (k PrivateKey) Public() [ed25519.PublicKeySize]byte {
	public := k.expand().Public().(ed25519.PublicKey)
	return [ed25519.PublicKeySize]byte(public)
}

func (k PrivateKey) expand() ed25519.PrivateKey { return ed25519.NewKeyFromSeed(k[:]) }

// PublicKey verifies the signatures of one node.
type PublicKey struct {
	Node gossip.NodeID
	Key  [ed25519.PublicKeySize]byte
}

// PublicKeys lists the keys of the nodes of a network, ascending by node.
type PublicKeys []PublicKey

// ParsePublicKeys reads what PublicKeys.Encode writes. The lines may be in any order. It skips blank lines, and lines
// that begin with #.
func ParsePublicKeys(text []byte) (PublicKeys, error) {
	keys := make(PublicKeys, 0, bytes.Count(text, []byte("\n")))
	number := 0
	for line := range bytes.Lines(text) {
		number++
		line = bytes.TrimSpace(line)
		if len(line) == 0 || line[0] == '#' {
			continue
		}

		key, ok := parsePublicKey(line)
		if !ok {
			return nil, fmt.Errorf("line %d is not a node ID followed by 32 bytes in base64", number)
		}
		keys = append(keys, key)
	}

	slices.SortFunc(keys, func(a, b PublicKey) int { return cmp.Compare(a.Node, b.Node) })
	for i := 1; i < len(keys); i++ {
		if keys[i].Node == keys[i-1].Node {
			return nil, fmt.Errorf("node %d is listed twice", keys[i].Node)
		}
	}
	return keys, nil
}

func parsePublicKey(line []byte) (_ PublicKey, ok bool) {
	words := bytes.Fields(line)
	if len(words) != 2 {
		return PublicKey{}, false
	}

	id, err := strconv.ParseUint(string(words[0]), 10, 32)
	isValidID := err == nil && id >= 1 && id <= gossip.MaxNodeID
	key, isValidKey := decodeKey(words[1])
	return PublicKey{Node: gossip.NodeID(id), Key: key}, isValidID && isValidKey
}

// Encode returns one line for each key: the ID of the node, a space, and the key in base64.
func (p PublicKeys) Encode() (text []byte) {
	for _, k := range p {
		text = strconv.AppendUint(text, uint64(k.Node), 10)
		text = append(text, ' ')
		text = base64.StdEncoding.AppendEncode(text, k.Key[:])
		text = append(text, '\n')
	}
	return text
}

// of returns the key of a node, or nil.
func (p PublicKeys) of(node gossip.NodeID) ed25519.PublicKey {
	i, found := slices.BinarySearchFunc(p, node, func(k PublicKey, node gossip.NodeID) int {
		return cmp.Compare(k.Node, node)
	})
	if !found {
		return nil
	}
	return p[i].Key[:]
}

func decodeKey(word []byte) (key [32]byte, ok bool) {
	decoded, err := base64.StdEncoding.Strict().AppendDecode(nil, word)
	copy(key[:], decoded)
	return key, err == nil && len(decoded) == len(key)
}
