package settings

import (
	"math"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/plugin/catalog"
)

// protocolRows returns the settings that choose what the nodes run. Given.Protocol reads them.
func protocolRows() []Row {
	return []Row{
		{
			Name:     "protocol",
			Help:     "`name` of the gossip protocol; see gossip help protocols",
			Domain:   unchecked(catalog.SpellProtocol),
			Default:  catalog.DefaultProtocol,
			Example:  "rumor",
			For:      Starting | NodeProcess | Maelstrom,
			WhyNot:   []Reason{{Advise, "it compares the protocols itself, and recommends one"}},
			Everyday: Starting | NodeProcess | Maelstrom,
			In:       []Override{{For: Maelstrom, Default: "dedup"}},
		},
		{
			Name:     paramFlag,
			Help:     "protocol or membership parameter as `NAME=VALUE`, like fanout=2; can be repeated",
			Example:  "linger=5ms",
			For:      Starting | NodeProcess | Maelstrom | Advise,
			Everyday: Starting | NodeProcess | Maelstrom,
			In: []Override{
				{
					For: Advise,
					Help: "a setting in which your cluster differs from the preset, as `NAME=VALUE`; can be " +
						"repeated\n" +
						"the names that memberlist, Consul and Loki use work too, like suspicion_mult=6",
				},
			},
		},
		{
			Name:     "membership",
			Help:     "`name` of the membership protocol; see gossip describe-membership (default static)",
			Domain:   Domain{noun: "a membership", spell: catalog.SpellMembership, canonical: canonicalMembership},
			Example:  "swim",
			For:      Starting | NodeProcess,
			Everyday: Simulate | StartNetwork | NodeProcess,
			In: []Override{
				{
					For:     ^Sweeps, // all commands that do not sweep
					Domain:  new(unchecked(catalog.SpellMembership)),
					Default: catalog.Static,
					Help:    "`name` of the membership protocol; see gossip describe-membership",
				},
			},
			Set: func(n *Network, _ Value) { n.NamesMembership = true },
		},
	}
}

// protocolOptionRows returns the settings of signatures, compression and the warm-up.
func protocolOptionRows() []Row {
	const (
		signedHelp   = "sign each message at its origin (Ed25519), and reject copies without a valid signature"
		compressHelp = "compress each batch of packets between nodes with DEFLATE, if that makes it shorter"
	)

	return []Row{
		{
			Name:    "signed",
			Help:    signedHelp,
			Domain:  DomainOf(BoolValue),
			Neutral: "false",
			Example: "true",
			For:     Starting | NodeProcess,
			Needs:   []*Need{Spreading},
			Wants:   []*Need{Messages},
			In: []Override{
				{For: Sweeps, Help: signedHelp + "; --signed=false,true compares both"},
				{For: StartNetwork, Help: signedHelp + "; the shared state is not signed"},
				{For: NodeProcess, Help: signedHelp + "; requires --signing-key and --public-keys"},
			},
			Set: func(n *Network, v Value) { n.Node.Signed = v.isTrue() },
			Get: func(n *Network) string { return switchText(n.Node.Signed) },
		},
		{
			Name:    "compress",
			Help:    compressHelp,
			Domain:  DomainOf(BoolValue),
			Neutral: "false",
			Example: "true",
			For:     Starting | NodeProcess,
			In: []Override{
				{For: Sweeps, Help: compressHelp + "; --compress=false,true compares both"},
				{For: NodeProcess, Help: compressHelp + "; peers without this flag get plain lines"},
			},
			Set: func(n *Network, v Value) { n.Node.Compress = v.isTrue() },
			Get: func(n *Network) string { return switchText(n.Node.Compress) },
		},
		{
			Name: "settle",
			Help: "`time` to let the membership or the protocol's mesh form before the run starts, like 30s " +
				"(default: at least 10 membership periods, plus what the protocol or your own membership needs)\n" +
				"to exclude the first messages from the metrics instead, use --warmup",
			Domain:  Between(DurationValue, "0s", "24h"),
			Example: "3s",
			For:     Sweeps,
			WhyNot: []Reason{
				{Compare | Advise, "it chooses the warm-up time of its runs itself"},
				{StartNetwork, "it returns as soon as the nodes are ready"},
			},
			Needs: []*Need{settlingOrStatic},
			Wants: []*Need{settling},
			In: []Override{
				{
					For: Run,
					Help: "`time` to wait between the start of the nodes and the first message or fault " +
						"(default: what the protocol needs)",
				},
			},
			Set: func(n *Network, v Value) { n.Settle = new(time.Duration(v.Number * float64(time.Second))) },
		},
	}
}

// storageRows returns the settings for what real nodes keep.
func storageRows() []Row {
	return []Row{
		{
			Name:    "store-limit",
			Help:    "maximum total `size` of the messages that a node stores",
			Form:    Single,
			Domain:  DomainOf(Size),
			Default: text.FormatSize(gossip.DefaultStoreLimit),
			Example: "1MiB",
			For:     StartNetwork | NodeProcess,
			Set:     func(n *Network, v Value) { n.Node.StoreLimit, _ = text.ParseSize(v.Text) },
			Get:     func(n *Network) string { return unlessZero(n.Node.StoreLimit, text.FormatSize) },
		},
		{
			Name:    "retain",
			Help:    "discard messages older than this `duration`, such as 10m (default: keep all messages)",
			Form:    Single,
			Domain:  Domain{noun: "a duration", canonical: canonicalRetention},
			Example: "10m",
			For:     StartNetwork | NodeProcess,
			Wants:   []*Need{Spreading},
			Set:     func(n *Network, v Value) { n.Node.Retain = v.duration() },
			Get:     func(n *Network) string { return unlessZero(n.Node.Retain, time.Duration.String) },
		},
		{
			Name:    "grace",
			Help:    "`duration` for which tombstones of deleted keys and set elements are kept (default 1h)",
			Form:    Single,
			Example: "10m",
			For:     StartNetwork | NodeProcess,
			Domain: Domain{
				kind: DurationValue,
				low:  1, // in seconds
				high: math.Inf(1),
				noun: "a duration of at least 1s, such as 10m",
			},
			Set: func(n *Network, v Value) { n.Node.Grace = v.duration() },
			Get: func(n *Network) string { return unlessZero(n.Node.Grace, time.Duration.String) },
		},
		{
			Name: "no-spares",
			Help: "acknowledge a message without a spare copy at a peer, so that it is lost if " +
				"this node crashes first",
			Form:    Single,
			Domain:  DomainOf(BoolValue),
			Neutral: "false",
			Example: "true",
			For:     NodeProcess,
			Set:     func(n *Network, v Value) { n.Node.NoSpares = v.isTrue() },
			Get:     func(n *Network) string { return switchText(n.Node.NoSpares) },
		},
	}
}
