package statedir

import (
	"path/filepath"

	"gossip/internal/cluster/record"
	"gossip/internal/keytls"
	"gossip/internal/problem"
)

// KeyFile is the file with the key that a start makes for a network: for TLS, or to sign datagrams.
const KeyFile = "key"

// ReadKey reads the key of a network.
func ReadKey(path string) (*keytls.Key, error) {
	key, err := keytls.ReadKey(path)
	if err != nil {
		return nil, problem.Usagef("read the key: %v", err).
			WithHint("copy the key file from another host, with mode 0600; gossip slice creates a new key")
	}
	return key, nil
}

// KeyOf reads the key that all connections of a network prove. It returns nil for a network without TLS.
func KeyOf(rec *record.Network) (*keytls.Key, error) {
	if rec.KeyFile == "" {
		return nil, nil
	}
	return ReadKey(rec.KeyFile)
}

// KeyPath returns the path of the key that WriteNewKey makes.
func (d NetworkDir) KeyPath() string { return filepath.Join(d.Path(), KeyFile) }

// WriteNewKey makes a new key for the network.
func (d NetworkDir) WriteNewKey() error {
	return WrapError(replaceFile(d.KeyPath(), keytls.NewSecret()), "write the key of the network")
}
