package handover

import (
	"errors"
	"io"
	"math"
	"os"

	"gossip/internal/core/gossip"
	"gossip/internal/core/signing"
)

// Keyring returns the keys of a node of a signed network.
func (in *Handover) Keyring() (*signing.Keyring, error) {
	if !in.info.HasKeys {
		return nil, errors.New("the starter has passed none, because it is an older version of gossip")
	}

	privateFile := os.NewFile(privateKeyFD, "private key")
	publicFile := os.NewFile(publicKeysFD, "public keys")
	defer privateFile.Close()
	defer publicFile.Close()

	privateText, err := io.ReadAll(privateFile)
	if err != nil {
		return nil, err
	}
	// All nodes share the offset of this file, so read it without moving that offset.
	publicText, err := io.ReadAll(io.NewSectionReader(publicFile, 0, math.MaxInt64))
	if err != nil {
		return nil, err
	}

	private, privateErr := signing.ParsePrivateKey(privateText)
	public, publicErr := signing.ParsePublicKeys(publicText)
	if err := errors.Join(privateErr, publicErr); err != nil {
		return nil, err
	}
	return signing.NewKeyring(gossip.NodeID(in.info.Before.ID), private, public)
}
