package record

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
)

// ProtocolInfo returns the protocol of the network; the zero value if this version does not know it.
func (r Network) ProtocolInfo() gossip.ProtocolInfo {
	row, _ := catalog.LookupProtocol(r.Protocol)
	return row
}

// HasUsersCode reports whether a user has added the network's protocol or membership to this program.
func (r Network) HasUsersCode() bool {
	membership, _ := catalog.LookupMembership(r.Membership)
	return r.ProtocolInfo().IsAdded || membership.IsAdded
}

// CheckKnown returns an error if this program lacks the network's protocol or membership, and so cannot run its nodes.
func (r Network) CheckKnown() error {
	_, protocolErr := catalog.LookupProtocol(r.Protocol)
	_, membershipErr := catalog.LookupMembership(r.Membership)

	var missing string
	switch {
	case protocolErr != nil:
		missing = "protocol " + r.Protocol
	case membershipErr != nil:
		missing = "membership " + r.Membership
	default:
		return nil
	}
	return &problem.Error{
		Text: fmt.Sprintf("network %q uses the %s, which this program lacks", r.Network, missing),
		Hint: "use the program that has the " + missing + ", on every host"}
}

// SpreadsMessages returns nil if the protocol spreads messages. Any other protocol computes something, and its nodes
// refuse messages. SpreadsMessages then returns an error that says so to the user.
func (r Network) SpreadsMessages() error {
	row := r.ProtocolInfo()
	if row.SpreadsMessages() {
		return nil
	}
	return problem.Newf(problem.Failed, "network %q spreads no messages: its protocol, %s, %s",
		r.Network, row.Name, row.Task.Work).
		WithHint("to send messages, start a network with another --protocol").
		Offer("to see the "+row.Task.Progress+"s", "list-nodes")
}

// Settings returns the name of the protocol and all its parameters, including the defaults. If this version does not
// accept the protocol or its parameters, Settings returns them as they are recorded.
func (r Network) Settings() (protocol string, params map[string]string) {
	p, err := catalog.NewProtocolOver(r.Membership, r.Protocol, r.Params)
	if err != nil {
		return r.Protocol, maps.Collect(maps.All(r.Params)) // a copy that is never nil: JSON shows an object
	}

	params = make(map[string]string)
	for _, setting := range p.Settings() {
		params[setting.Name] = setting.Value
	}
	return p.Info().Name, params
}

// KeepEarlierDefaults adds to the parameters of a network that an earlier release has started the defaults that it had
// there.
func (r *Network) KeepEarlierDefaults() {
	r.Params = catalog.WithEarlierDefaults(r.Membership, r.Protocol, r.Params)
}

// RepairInterval returns how long a node that has missed a message may wait for the repair: the longest time between
// two cycles. It returns 0 if the protocol does not repair losses in cycles.
func (r Network) RepairInterval() time.Duration {
	p, err := catalog.NewProtocolOver(r.Membership, r.Protocol, r.Params)
	if err != nil || !p.Info().RepairsLoss() {
		return 0
	}
	return p.MaxInterval()
}

// MeshTime returns the time in which the nodes form their meshes, or 0 if the protocol has none.
func (r Network) MeshTime() time.Duration {
	p, err := catalog.NewProtocolOver(r.Membership, r.Protocol, r.Params)
	if err != nil || !p.KeepsMesh() {
		return 0
	}
	return p.Settle()
}

// DelaysCopies reports whether the nodes may hold a copy back until a cycle, a timer or a request.
func (r Network) DelaysCopies() bool {
	p, err := catalog.NewProtocolOver(r.Membership, r.Protocol, r.Params)
	if err != nil {
		return true
	}

	_, hasCycles := p.Interval()
	hasControlPackets := len(p.Info().Packets) > 0
	return hasCycles || hasControlPackets || p.Info().Waits || p.Linger() > 0
}

// CatchesUpOnNewLinks is gossip.Protocol.CatchesUpOnNewLinks for the network's protocol.
func (r Network) CatchesUpOnNewLinks() bool {
	p, err := catalog.NewProtocolOver(r.Membership, r.Protocol, r.Params)
	return err == nil && p.CatchesUpOnNewLinks()
}

// HasMembership reports whether the nodes find their peers themselves. The recorded peers of a node are then
// only its first contacts.
func (r Network) HasMembership() bool { return r.Membership != "" && r.Membership != catalog.Static }

// HasTokens reports whether the membership gives each node tokens, which are positions on a hash ring.
func (r Network) HasTokens() bool {
	membership, err := catalog.LookupMembership(r.Membership)
	return err == nil && membership.KeepsTokens()
}

// HasDatagrams reports whether the nodes use UDP. With TLS they do not: datagrams are not encrypted.
func (r *Network) HasDatagrams() bool { return r.HasMembership() && r.KeyFile == "" }

const openFlag = "--open"

// IsOpen reports whether the nodes serve every caller.
func (r *Network) IsOpen() bool { return slices.Contains(r.NodeArgs, openFlag) }

// SetOpen sets whether the nodes that start from now on serve every caller.
func (r *Network) SetOpen(isOpen bool) {
	r.NodeArgs = slices.DeleteFunc(slices.Clone(r.NodeArgs), func(arg string) bool { return arg == openFlag })
	if isOpen {
		r.NodeArgs = append(r.NodeArgs, openFlag)
	}
}

// NodeSettings returns the settings that all nodes have. The record stores them in NodeArgs instead of fields, in case
// an older version of gossip adds a node. That version would ignore an unknown field, and start the node without the
// setting. An unknown argument, in contrast, makes the node refuse to start.
func (r Network) NodeSettings() settings.Node { return settings.ParseNode(r.NodeArgs) }

// SetNodeSettings replaces the settings of the nodes that start from now on. It keeps their other arguments.
func (r *Network) SetNodeSettings(s settings.Node) {
	replaced := r.NodeSettings().Args()
	args := s.Args()

	isReplaced := false // applies to a flag and to the value that follows it
	for _, arg := range r.NodeArgs {
		if strings.HasPrefix(arg, "--") {
			isReplaced = slices.Contains(replaced, arg)
		}
		if !isReplaced {
			args = append(args, arg)
		}
	}
	r.NodeArgs = args
}

// Scenario returns the settings of the nodes and the links, see settings.Network.Texts.
func (r Network) Scenario() map[string]string {
	network := &settings.Network{Node: r.NodeSettings(), Links: r.Links()}
	return network.Texts()
}

// DataFlag is among the NodeArgs of a network whose nodes inherit training data from the process that starts them.
const DataFlag = "--inherit-data"

// HasData reports whether the directory of the network has the file DataName.
func (r *Network) HasData() bool { return slices.Contains(r.NodeArgs, DataFlag) }

// DataName returns the name of the file with the data from which the nodes learn.
func (r *Network) DataName() string { return fmt.Sprintf("dataset-%d", r.CreatedNS) }
