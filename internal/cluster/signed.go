package cluster

import (
	"fmt"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/core/signing"
)

// MaxSignedIDs bounds the IDs of a signed network. Each node holds the public keys of all of them.
const MaxSignedIDs = 1 << 16

func checkSignedIDs(lastID int) error {
	if maxNodes(lastID) > MaxSignedIDs {
		return problem.Usagef("a signed network can start with node IDs up to %d, but this one has the ID %d",
			MaxSignedIDs/4, lastID).WithHint("use fewer nodes or smaller IDs, or omit --signed")
	}
	return nil
}

// keySource derives the keys of the nodes of a signed network. Only commands have it, and never nodes or slices.
type keySource struct {
	secret []byte
	public []byte // see host.SigningKeys
}

// readKeySource returns nil for a network that is not signed.
func (n *Network) readKeySource(rec *record.Network) (*keySource, error) {
	if !rec.NodeSettings().Signed {
		return nil, nil
	}
	secret, err := n.dir.ReadSigningSecret()
	if err != nil {
		return nil, err
	}
	s := &keySource{secret: fmt.Appendf(secret, "\n%d", rec.CreatedNS)} // the file may outlast a network
	public := make(signing.PublicKeys, min(max(rec.MaxNodes, 0), MaxSignedIDs))
	for i := range public {
		node := gossip.NodeID(i + 1)
		public[i] = signing.PublicKey{Node: node, Key: signing.DeriveKey(s.secret, node).Public()}
	}
	s.public = public.Encode()
	return s, nil
}

// keysFor returns the keys for the host of some nodes. s may be nil.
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
