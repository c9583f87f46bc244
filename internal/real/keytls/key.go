package keytls

import (
	"bytes"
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

// The minimum and the maximum size of a secret, in bytes.
const minSecret, maxSecret = 16, 4 << 10

// ErrOtherKey means that the other end of a connection belongs to another network.
var ErrOtherKey = errors.New("the other side uses a different key")

// Key is the key of a network.
type Key struct {
	Secret []byte
	config func() *tls.Config // builds the configuration on first use, since not every user of a Key dials

	mu       sync.Mutex // guards unproven
	unproven []net.Conn // the connections whose handshake is in progress, oldest first
}

// ReadKey reads a key from a file to which no other user has access.
func ReadKey(path string) (*Key, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	const groupAndOthers = 0o077
	if !info.Mode().IsRegular() || info.Mode()&groupAndOthers != 0 {
		return nil, fmt.Errorf("%s must be a regular file with mode 0600, but has mode %v", path, info.Mode())
	}

	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	secret, err := io.ReadAll(io.LimitReader(file, 2*maxSecret)) // leaves room for white space around the secret
	if err != nil {
		return nil, err
	}

	secret = bytes.TrimSpace(secret) // editors and templates add a newline
	if len(secret) < minSecret || len(secret) > maxSecret {
		return nil, fmt.Errorf("%s must contain %d to %d bytes", path, minSecret, maxSecret)
	}
	config := sync.OnceValue(func() *tls.Config { return configOf(secret) })
	return &Key{Secret: secret, config: config}, nil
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

	tempPath := path + "." + rand.Text()
	defer os.Remove(tempPath)
	err = os.WriteFile(tempPath, NewSecret(), 0o600)
	if err == nil {
		err = os.Link(tempPath, path) // unlike a rename, this fails if another host was first
	}
	switch {
	case errors.Is(err, fs.ErrExist):
		return false, nil
	case err != nil:
		return false, err
	}
	return true, nil
}

// NewSecret returns the content for a new key file.
func NewSecret() []byte { return []byte(rand.Text() + rand.Text()) }

// configOf returns the TLS configuration for a secret. Clients and servers use the same configuration.
func configOf(secret []byte) *tls.Config {
	seed := sha256.Sum256(append([]byte("gossip certificate\n"), secret...))
	seed[0] >>= 1 // a private key must be below the order of the curve, which a zero top bit guarantees

	// P-256 is the cheapest choice for a new process, because Ed25519 would first compute tables.
	private, err := ecdsa.ParseRawPrivateKey(elliptic.P256(), seed[:])
	if err != nil {
		panic(err) // only a seed of 0 is invalid
	}

	public := &private.PublicKey
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		panic(err) // key and template are valid
	}

	return &tls.Config{
		MinVersion:             tls.VersionTLS13,
		CurvePreferences:       []tls.CurveID{tls.CurveP256}, // for speed: a network opens thousands of links
		Certificates:           []tls.Certificate{{Certificate: [][]byte{certificate}, PrivateKey: private}},
		ClientAuth:             tls.RequireAnyClientCert,
		SessionTicketsDisabled: true,
		InsecureSkipVerify:     true, // VerifyConnection checks the certificate instead
		VerifyConnection: func(state tls.ConnectionState) error {
			if len(state.PeerCertificates) == 0 || !public.Equal(state.PeerCertificates[0].PublicKey) {
				return ErrOtherKey
			}
			return nil
		},
	}
}
