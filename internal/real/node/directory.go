package node

import (
	"cmp"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"unique"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// directory holds the addresses of members. The core knows only their IDs.
type directory struct {
	entries []address // ascending by ID
	swept   int       // the number of entries after the last sweep
}

// address is an entry of the directory. It is kept to 16 bytes, since a node may know thousands of members.
type address struct {
	id   gossip.NodeID
	port uint16
	host unique.Handle[string]
}

func (d *directory) find(id gossip.NodeID) (int, bool) {
	return slices.BinarySearchFunc(d.entries, id, func(a address, id gossip.NodeID) int {
		return cmp.Compare(a.id, id)
	})
}

// addr returns host:port, or "" if it is not known.
func (d *directory) addr(id gossip.NodeID) string {
	i, known := d.find(id)
	if !known {
		return ""
	}
	return net.JoinHostPort(d.entries[i].host.Value(), strconv.Itoa(int(d.entries[i].port)))
}

// set stores an address that has passed CheckAddr.
func (d *directory) set(id gossip.NodeID, addr string) {
	host, digits, _ := net.SplitHostPort(addr)
	port, _ := strconv.Atoi(digits)

	i, known := d.find(id)
	if !known {
		d.entries = slices.Insert(d.entries, i, address{})
	}
	d.entries[i] = address{id: id, port: uint16(port), host: unique.Make(host)}
}

// sweep forgets the addresses that are not needed. It does nothing unless entries were added since the last sweep.
func (d *directory) sweep(isNeeded func(gossip.NodeID) bool) {
	if len(d.entries) > d.swept {
		needed := slices.DeleteFunc(d.entries, func(a address) bool { return !isNeeded(a.id) })
		d.entries = slices.Clone(needed) // frees the unused capacity
		d.swept = len(d.entries)
	}
}

// appendAddresses appends the /AT line that precedes a packet of the membership. The line has the address of this
// node, and the known addresses of the nodes that the packet names.
func (d *driver) appendAddresses(b []byte, p *gossip.Packet) []byte {
	b = fmt.Appendf(b, "%s:%d=%s", wire.VerbAt, d.cfg.ID, d.cfg.Addr)
	for _, m := range p.Control.Members.List {
		if !m.State.Gone() {
			b = d.overlay.directory.appendEntry(b, m.ID)
		}
	}
	for _, id := range p.NamedInBody() {
		b = d.overlay.directory.appendEntry(b, id)
	}
	return append(b, '\n')
}

// appendEntry appends " ID=HOST:PORT", or nothing if the address is not known.
func (d *directory) appendEntry(b []byte, id gossip.NodeID) []byte {
	addr := d.addr(id)
	if addr == "" {
		return b
	}
	return fmt.Appendf(b, " %d=%s", id, addr)
}

// warnIfUnheardOf logs that a user's membership sends a packet to a node whose address is not known.
func (d *driver) warnIfUnheardOf(to gossip.NodeID, kind *gossip.PacketKind) {
	if _, isKnown := d.overlay.directory.find(to); !isKnown {
		d.cfg.Log.Warn("the membership sends to a node without a known address; see go doc gossip/protocol Viewer",
			"peer", to, "kind", kind.Name)
	}
}

// learnAddresses handles the payload of an /AT line. Any node can supply an address that is not known yet, but only a
// member itself can change its known address.
func (d *driver) learnAddresses(from gossip.NodeID, payload []byte) error {
	for word := range strings.FieldsSeq(string(payload)) {
		digits, addr, _ := strings.Cut(word, "=")
		id, err := wire.ParseNodeID([]byte(digits))
		if err != nil || int(id) > d.cfg.largestID() || CheckAddr(addr) != nil {
			return fmt.Errorf("invalid address %.40q; expected ID=HOST:PORT with an ID of this network", word)
		}
		host, _, _ := net.SplitHostPort(addr)
		if d.cfg.asksKernel() && !IsLoopback(host) {
			return fmt.Errorf("%.40q is not a loopback address, and this node runs without --open", word)
		}

		_, known := d.overlay.directory.find(id)
		isWildcard := net.ParseIP(host).IsUnspecified() // dialing 0.0.0.0 would reach this machine, not the sender
		mayChange := id == from && !isWildcard
		if int(id) != d.cfg.ID && (!known || mayChange) {
			d.overlay.directory.set(id, addr)
		}
	}
	return nil
}

// IsLoopback reports whether only this machine can reach a host.
func IsLoopback(host string) bool { return host == "localhost" || net.ParseIP(host).IsLoopback() }
