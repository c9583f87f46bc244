package nodecmd

import (
	"fmt"
	"net"
	"os"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/statedir"
	"gossip/internal/real/keytls"
	"gossip/internal/real/node"
	"gossip/internal/real/peercred"
)

// readOpen decides whether the node serves all callers. GOSSIP_OPEN applies only to a node that is run by hand. A
// spawned node must keep the setting of its network, even if a command with another environment restarts the node.
func (o *Options) readOpen() (err error) {
	o.Open = o.open.IsSet()
	if o.isByHandOnPlainLoopback() {
		o.Open, err = o.open.OnLoopback(os.Getenv)
	}
	return err
}

// useKeyIfCallersAreUnknown turns on TLS if the node relies on the kernel to identify its callers, but the kernel
// cannot do that. It applies only to a node that is run by hand. Without --key-file, the nodes of a network share a key
// in the state directory. The note is for the user; it is empty if nothing has changed.
func (o *Options) useKeyIfCallersAreUnknown() (note string, err error) {
	asksKernel := o.isByHandOnPlainLoopback() && !o.Open
	if !asksKernel || peercred.CheckSystem() == nil {
		return "", nil
	}

	if o.keyFile == "" {
		if o.keyFile, err = o.createSharedKey(); err != nil {
			return "", err
		}
	}
	o.tls = true
	return fmt.Sprintf("this system cannot identify callers, so the node requires TLS with the key in %s; "+
		"with --open it serves anyone, including nc", text.Printable(o.keyFile)), nil
}

// createSharedKey returns the path of the network's default key, which it creates if there is none.
func (o *Options) createSharedKey() (path string, err error) {
	dir := statedir.NetworkDir{Root: o.StateDir, Network: o.Network}
	if dir.Root == "" {
		if dir.Root, err = statedir.DefaultRoot(os.Getenv); err != nil {
			return "", err
		}
	}

	_, err = keytls.CreateKey(dir.SharedKeyPath())
	return dir.SharedKeyPath(), statedir.WrapError(err, "create the key of network %q", o.Network)
}

// readKey reads the file of --key-file: into o.TLS if the node needs TLS, and otherwise into o.Key, for datagrams.
func (o *Options) readKey() (err error) {
	needsTLS := o.tls || (!o.Open && !o.isOnLoopback())
	switch {
	case o.keyFile == "":
		return nil
	case needsTLS:
		o.TLS, err = keytls.ReadKey(o.keyFile)
	default:
		o.Key, err = ReadInput(o.keyFile, maxKeyFileSize)
	}
	if err != nil {
		return problem.Usagef("--key-file: %v", err).
			WithHint("create a key with: (umask 77; head -c 32 /dev/urandom > key)")
	}
	return nil
}

// isByHandOnPlainLoopback reports whether the user runs the node directly, on loopback and without --tls.
func (o *Options) isByHandOnPlainLoopback() bool { return !o.inherit && !o.tls && o.isOnLoopback() }

func (o *Options) isOnLoopback() bool {
	host, _, _ := net.SplitHostPort(o.Addr)
	return node.IsLoopback(host)
}
