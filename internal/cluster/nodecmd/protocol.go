package nodecmd

import (
	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/model/flags"
	"gossip/internal/plugin/catalog"
)

// ProtocolFlags are the flags --protocol, --membership and --param. Package catalog says what they take.
type ProtocolFlags struct {
	flags      *pflag.FlagSet
	membership string
	Name       string // of the protocol
	Params     flags.Params
}

// AddFlags declares all three flags.
func (p *ProtocolFlags) AddFlags(fs *pflag.FlagSet) {
	p.AddFlagsWithoutMembership(fs, catalog.DefaultProtocol)
	fs.StringVar(&p.membership, "membership", catalog.Static,
		"`name` of the membership protocol, such as swim; gossip describe-membership lists them")
}

// AddFlagsWithoutMembership declares --protocol, with this default, and --param.
func (p *ProtocolFlags) AddFlagsWithoutMembership(fs *pflag.FlagSet, preset string) {
	p.flags = fs
	fs.StringVar(&p.Name, "protocol", preset, "`name` of the gossip protocol; gossip help protocols lists them")
	fs.Var(&p.Params, "param", "protocol parameter as `NAME=VALUE`, such as fanout=2; can be repeated")
}

// Parse returns the protocol with its parameters set, for real nodes.
func (p *ProtocolFlags) Parse() (*gossip.Protocol, error) {
	if _, err := catalog.ParseProtocol(p.Name); err != nil {
		return nil, err
	}
	if name := p.Params.Repeated(); name != "" {
		return nil, problem.Usagef("--param: %s is given twice", name).WithHint("give each parameter once")
	}
	p.Name = p.GivenName()
	protocol, err := catalog.NewProtocolOver(p.membership, p.Name, p.Params.Values())
	if err != nil {
		return nil, problem.AsUsage(err)
	}
	for i, param := range p.Params {
		p.Params[i].Name = catalog.FullParamName(protocol.Membership(), p.Name, param.Name)
	}
	return protocol, checkPairing(protocol)
}

// GivenName returns the name that Parse passes to the catalog. It is empty if the membership chooses the protocol.
func (p *ProtocolFlags) GivenName() string {
	if p.flags.Changed("membership") && !p.flags.Changed("protocol") {
		return ""
	}
	return p.Name
}

// checkPairing refuses a protocol in which somebody must choose the pairs of nodes that exchange.
func checkPairing(protocol *gossip.Protocol) error {
	pairing := protocol.Pairing()
	if pairing == gossip.NoPairing {
		return nil
	}
	return problem.Usagef("pairing=%s needs a central coordinator to pair the nodes, "+
		"and a real network has none", pairing).
		WithHint("omit the pairing parameter, or use gossip simulate --synchronous")
}
