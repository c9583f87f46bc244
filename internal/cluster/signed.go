package cluster

import (
	"fmt"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/core/signing"
)

// MaxSignedIDs is the highest node ID of a signed network. Each node holds the public keys of all possible IDs.
const MaxSignedIDs = 1 << 16

// checkSignedIDs refuses a signed network whose IDs could grow beyond MaxSignedIDs when nodes are added.
func checkSignedIDs(lastID int) error {
	if maxNodes(lastID) > MaxSignedIDs {
		return problem.Usagef("a signed network can start with node IDs up to %d, but this one has the ID %d",
			MaxSignedIDs/idGrowthFactor, lastID).WithHint("use fewer nodes or smaller IDs, or omit --signed")
	}
	return nil
}

// keySource derives the keys of the nodes of a signed network. Only commands have one; nodes and slices never do.
type keySource struct {
	secret []byte
	public []byte // see host.SigningKeys
}

// readKeySource reads the signing secret, and derives the public keys. It returns nil for a network that is not signed.
func (n *Network) readKeySource(rec *record.Network) (*keySource, error) {
	if !rec.NodeSettings().Signed {
		return nil, nil
	}
	secret, err := n.dir.ReadSigningSecret()
	if err != nil {
		return nil, err
	}

	// The file with the secret may outlast a network, so the creation time is added to give each network its own keys.
	s := &keySource{secret: fmt.Appendf(secret, "\n%d", rec.CreatedNS)}

	keyCount := min(max(rec.MaxNodes, 0), MaxSignedIDs)
	public := make(signing.PublicKeys, keyCount)
	for i := range public {
		node := gossip.NodeID(i + 1)
		public[i] = signing.PublicKey{Node: node, Key: signing.DeriveKey(s.secret, node).Public()}
	}
	s.public = public.Encode()
	return s, nil
}

// keysFor returns the keys that a host needs to start the given nodes. It returns nil if s is nil.
func (s *keySource) keysFor(nodes []record.Node) *host.SigningKeys {
	if s == nil {
		return nil
	}
	keys := &host.SigningKeys{Public: s.public, Private: make(map[int][]byte)}
	for _, node := range nodes {
		keys.Private[node.ID] = signing.DeriveKey(s.secret, gossip.NodeID(node.ID)).Encode()
	}
	return keys
}
