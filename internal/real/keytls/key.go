package keytls

import (
	"bytes"
	"cmp"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"sync"
)

// The least and the largest size of a secret, in bytes.
const minSecret, maxSecret = 16, 4 << 10

// ErrOtherKey means that the other end of a connection belongs to another network.
var ErrOtherKey = errors.New("the other side uses a different key")

// Key is the key of a network.
type Key struct {
	Secret []byte
	config func() *tls.Config // made at its first use: not every reader of a state dials

	mu       sync.Mutex
	unproven []net.Conn // callers in their handshake, the oldest first
}

// ReadKey reads a key from a file to which no other user has access.
func ReadKey(path string) (*Key, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() || info.Mode()&0o077 != 0 {
		return nil, fmt.Errorf("%s must be a regular file with mode 0600, but has mode %v", path, info.Mode())
	}
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	secret, err := io.ReadAll(io.LimitReader(file, 2*maxSecret))
	secret = bytes.TrimSpace(secret) // editors and templates add a newline
	if err != nil || len(secret) < minSecret || len(secret) > maxSecret {
		return nil, cmp.Or(err, fmt.Errorf("%s must contain %d to %d bytes", path, minSecret, maxSecret))
	}
	return &Key{Secret: secret, config: sync.OnceValue(func() *tls.Config { return configOf(secret) })}, nil
}

// CreateKey writes a random key, unless the file exists. If several hosts do so at once in a shared
// directory, all get the same key.
func CreateKey(path string) (created bool, err error) {
	if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
		return false, err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return false, err
	}
	aside := path + "." + rand.Text()
	defer os.Remove(aside)
	if err = os.WriteFile(aside, NewSecret(), 0o600); err == nil {
		err = os.Link(aside, path)
	}
	if errors.Is(err, fs.ErrExist) {
		return false, nil
	}
	return err == nil, err
}

// NewSecret returns the content for a new key file.
func NewSecret() []byte { return []byte(rand.Text() + rand.Text()) }

// configOf returns the configuration of both ends.
func configOf(secret []byte) *tls.Config {
	seed := sha256.Sum256(append([]byte("gossip certificate\n"), secret...))
	seed[0] >>= 1 // below the order of the curve
	// P-256 is the cheapest for a new process: for Ed25519 it would first compute tables.
	private, err := ecdsa.ParseRawPrivateKey(elliptic.P256(), seed[:])
	if err != nil {
		panic(err) // only a seed of 0 makes no key
	}
	public, template := &private.PublicKey, &x509.Certificate{SerialNumber: big.NewInt(1)}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		panic(err) // key and template are valid
	}
	return &tls.Config{
		MinVersion:             tls.VersionTLS13,
		CurvePreferences:       []tls.CurveID{tls.CurveP256}, // a start makes thousands of links
		Certificates:           []tls.Certificate{{Certificate: [][]byte{certificate}, PrivateKey: private}},
		ClientAuth:             tls.RequireAnyClientCert,
		SessionTicketsDisabled: true,
		InsecureSkipVerify:     true, // VerifyConnection takes the place of authorities
		VerifyConnection: func(state tls.ConnectionState) error {
			if len(state.PeerCertificates) == 0 || !public.Equal(state.PeerCertificates[0].PublicKey) {
				return ErrOtherKey
			}
			return nil
		},
	}
}
