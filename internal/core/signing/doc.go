// Package signing signs and verifies messages with Ed25519.
//
// Each node has a private key of its own, and knows the public keys of all IDs that its network can have. So a
// node cannot sign for another one, and nodes that are added later need no announcement. A Keyring is the
// gossip.Signer of one real node. Simulated is the gossip.Signer of all nodes of a simulation.
//
//	key := signing.NewPrivateKey()
//	public := signing.PublicKeys{{Node: 1, Key: key.Public()}}
//	keyring, err := signing.NewKeyring(1, key, public)
package signing
