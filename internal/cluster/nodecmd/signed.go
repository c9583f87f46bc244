package nodecmd

import (
	"fmt"
	"os"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/handover"
	"gossip/internal/core/gossip"
	"gossip/internal/core/signing"
)

// signingFlags are the flags of a node that signs its messages.
type signingFlags struct {
	isSigned                bool
	privatePath, publicPath string
}

// The largest files with keys that a node reads, in bytes.
const (
	maxKeyFileSize        = 4 << 10
	maxPublicKeysFileSize = 64 << 20
)

const createKeysHint = "gossip create-keys DIR makes the files for --signing-key and --public-keys"

func (s *signingFlags) addTo(fs *pflag.FlagSet) {
	fs.StringVar(&s.privatePath, "signing-key", "", "`file` with this node's private key, for --signed")
	fs.StringVar(&s.publicPath, "public-keys", "", "`file` with the public keys of all nodes, for --signed")
}

// checkSigningFlags checks that --signed and the flags for its keys are given together.
func (o *Options) checkSigningFlags() error {
	s := o.signing
	hasKeyFlag := s.privatePath != "" || s.publicPath != ""
	lacksKeyFlag := s.privatePath == "" || s.publicPath == ""
	switch {
	case !s.isSigned && hasKeyFlag:
		return problem.Usagef("--signing-key and --public-keys apply only with --signed").
			WithHint("add --signed").Lacking("--signed")
	case s.isSigned && !o.inherit && lacksKeyFlag:
		return problem.Usagef("--signed requires --signing-key and --public-keys").WithHint(createKeysHint)
	}
	return nil
}

// readSigner reads the keys of a node that is run by hand. A spawned node inherits its keys instead.
func (o *Options) readSigner() error {
	s := o.signing
	if !s.isSigned || o.inherit {
		return nil
	}

	private, err := ReadPrivateKey(s.privatePath)
	if err != nil {
		return problem.Usagef("--signing-key: %v", err).WithHint(createKeysHint)
	}
	public, err := ReadPublicKeys(s.publicPath)
	if err != nil {
		return problem.Usagef("--public-keys: %v", err).WithHint(createKeysHint)
	}

	if o.Signer, err = signing.NewKeyring(gossip.NodeID(o.ID), private, public); err != nil {
		return problem.Usagef("--signed: %v", err).WithHint("check that --id, --signing-key and --public-keys " +
			"belong together")
	}
	return nil
}

// ReadPrivateKey reads the key of a node from a pipe, or from a file to which no other user has access.
func ReadPrivateKey(path string) (key signing.PrivateKey, err error) {
	if info, err := os.Stat(path); err == nil {
		othersHaveAccess := info.Mode()&0o077 != 0
		if info.Mode().IsRegular() && othersHaveAccess {
			return key, fmt.Errorf("%s must have mode 0600, but has mode %v", path, info.Mode())
		}
	}

	content, err := ReadInput(path, maxKeyFileSize)
	if err != nil {
		return key, err
	}
	if key, err = signing.ParsePrivateKey(content); err != nil {
		return key, fmt.Errorf("%s: %w", path, err)
	}
	return key, nil
}

// ReadPublicKeys reads a list of public keys from a file or a pipe.
func ReadPublicKeys(path string) (signing.PublicKeys, error) {
	content, err := ReadInput(path, maxPublicKeysFileSize)
	if err != nil {
		return nil, err
	}
	keys, err := signing.ParsePublicKeys(content)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return keys, nil
}

// inheritSigner takes the keys of a spawned node from its starter.
func (o *Options) inheritSigner(in *handover.Handover) error {
	if !o.signing.isSigned {
		return nil
	}
	keyring, err := in.Keyring()
	if err != nil {
		return fmt.Errorf("read the signing keys: %w", err)
	}
	o.Signer = keyring
	return nil
}
