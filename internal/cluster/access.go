package cluster

import (
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/model/fault"
	"gossip/internal/real/keytls"
	"gossip/internal/real/node"
)

// Key returns the key that clients of the nodes need; nil without TLS.
func (n *Network) Key() *keytls.Key { return n.key }

// requireKey makes the nodes use TLS, and serve only the callers that have a key.
func (n *Network) requireKey(keyFile string) {
	n.record.Format = max(n.record.Format, record.TLSFormat)
	n.record.KeyFile = keyFile
}

// makeKey creates the secrets that the network needs, and reads its TLS key, if it has one, into n.key.
func (n *Network) makeKey() error {
	// The file at KeyPath holds the key for datagrams or the key for TLS. A network on slices that the user has started
	// uses the TLS key of those slices, so its KeyFile is another file.
	hasOwnTLSKey := n.record.KeyFile == n.dir.KeyPath()
	if n.record.HasDatagrams() || hasOwnTLSKey {
		if err := n.dir.WriteNewKey(); err != nil {
			return err
		}
	}

	if n.record.NodeSettings().Signed && !n.record.Resumed {
		if err := n.dir.EnsureSigningSecret(); err != nil {
			return err
		}
	}
	return n.readKey()
}

func (n *Network) readKey() (err error) {
	n.key, err = statedir.KeyOf(&n.record)
	return err
}

// hasTLSOnLoopback reports whether the network has TLS only because the kernel cannot identify callers.
func (n *Network) hasTLSOnLoopback() bool {
	return n.record.KeyFile != "" && len(n.record.Hosts) == 0 && node.IsLoopback(n.record.Host)
}

// resumeAccess decides which callers the nodes of a resumed network serve. See ResumeOptions.SetAccess.
func (n *Network) resumeAccess(o ResumeOptions) {
	rec := &n.record
	if o.SetAccess && n.hasTLSOnLoopback() {
		rec.KeyFile = "" // the code below sets it again if the nodes need a key
	}

	// CheckCallers fails if the saved setting relies on the kernel to identify callers, and this kernel cannot do that.
	userReplacesSetting := o.SetAccess && rec.KeyFile == ""
	if userReplacesSetting || host.CheckCallers(rec) != nil {
		rec.SetOpen(o.Open)
	}

	// Check again, with the new setting: nodes that are not open need a key if the kernel cannot identify callers.
	if host.CheckCallers(rec) != nil {
		n.requireKey(n.dir.KeyPath())
	}
}

// checkDatagramFaults refuses a fault on UDP if the network has TLS only because the kernel cannot identify callers.
// Nodes with TLS send no datagrams, so the fault would have no effect.
func (n *Network) checkDatagramFaults(line fault.Timeline) error {
	isOnUDP := slices.ContainsFunc(line, func(c fault.Change) bool { return c.IsOnUDP })
	if !isOnUDP || !n.record.HasMembership() || !n.hasTLSOnLoopback() {
		return nil
	}
	return problem.Usagef(
		"a fault on udp would have no effect: on this system nodes use TLS, and so send no datagrams").
		WithHint("start the nodes with --open; every user of this machine can then use and stop them")
}
