package statedir

import (
	"path/filepath"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/real/keytls"
)

// KeyFile names the file with the key that is made when a network starts. The key serves for TLS, or to sign datagrams.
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

// KeyOf reads the TLS key of a network. It returns nil for a network without TLS.
func KeyOf(rec *record.Network) (*keytls.Key, error) {
	if rec.KeyFile == "" {
		return nil, nil
	}
	return ReadKey(rec.KeyFile)
}

// KeyPath returns the path of the key that WriteNewKey makes.
func (d NetworkDir) KeyPath() string { return filepath.Join(d.Path(), KeyFile) }

// SharedKeyPath returns the default path of the key for slices, and for nodes that are run by hand. Unlike the key at
// KeyPath, this key is not replaced when a network starts.
func (d NetworkDir) SharedKeyPath() string { return filepath.Join(d.Root, ".keys", d.Network) }

// WriteNewKey makes a new key for the network.
func (d NetworkDir) WriteNewKey() error {
	return WrapError(replaceFile(d.KeyPath(), keytls.NewSecret()), "write the key of the network")
}

// SigningSecretFile has the secret from which commands derive the keys of the nodes of a signed network.
const SigningSecretFile = "signing-secret"

func (d NetworkDir) signingSecretPath() string { return filepath.Join(d.Path(), SigningSecretFile) }

// EnsureSigningSecret creates the secret unless it exists. An existing secret is kept, because a durable network that
// ran under the same name may still need it.
func (d NetworkDir) EnsureSigningSecret() error {
	if _, err := d.ReadSigningSecret(); err == nil {
		return nil
	}
	return WrapError(replaceFile(d.signingSecretPath(), keytls.NewSecret()), "write the signing secret")
}

// ReadSigningSecret returns the secret of a signed network.
func (d NetworkDir) ReadSigningSecret() ([]byte, error) {
	key, err := keytls.ReadKey(d.signingSecretPath())
	if err != nil {
		return nil, problem.Wrap(err, "read the signing secret of network %q", d.Network).
			WithHint("restore the file with mode 0600; without it, no node of this network can start")
	}
	return key.Secret, nil
}
