package agentlog

// This file is the table of hints.

var (
	advertiseSettings = map[Product]string{
		Consul: "advertise_addr", Nomad: "advertise.serf", Serf: "-advertise", Swarm: "--advertise-addr",
		Dskit: "memberlist.advertise_addr", Alertmanager: "--cluster.advertise-address",
		Alloy: "--cluster.advertise-address",
	}
	joinSettings = map[Product]string{
		Consul: "retry_join", Nomad: "server_join", Serf: "-join or -retry-join",
		Dskit: "memberlist.join_members", Alertmanager: "--cluster.peer",
	}
	keySettings = map[Product]string{Consul: "encrypt", Nomad: "server.encrypt", Serf: "-encrypt"}
)

// hints has all hints. The first one that matches a line counts.
var hints = []*Hint{
	JoinSucceeded, normal,
	noAddress, noAddressOnInterfaces, portInUse,
	otherKey, noEncryption, unencrypted, otherTLS, otherLabel, otherDatacenter, SameName, sameID,
	joinNotResolved, joinRefused, joinUnreachable, joinRejected, joinFailed, Isolated,
	UnexpectedPing, SameAddress, Unreachable, NoUDP, NoReplies, NoTCP, cannotSend,
	cannotStart, largeState, overload, foreignHTTP, foreignTraffic, UnknownError,
}

// These hints are about an agent that does not start.
var (
	noAddress = &Hint{
		Name: "no address", Class: OfSetup, isFatal: true,
		Meaning:  "the agent finds no address to advertise",
		Remedy:   "Set the advertised address to one at which the other members can reach this agent.",
		Settings: advertiseSettings,
		phrases: []string{
			`final advertise address`, `no private ip(v[46])? address`, `multiple private ip`,
			`failed to parse advertise address`, `defaulting advertise to localhost`, `advertise address cannot be`,
			`error running .*no useable address found`,
		},
	}

	// noAddressOnInterfaces is for the lines after which an agent may go on with another address.
	noAddressOnInterfaces = &Hint{
		Name: noAddress.Name, Class: OfStart,
		Meaning:  "the agent cannot choose an address from its network interfaces",
		Remedy:   noAddress.Remedy,
		Settings: advertiseSettings,
		phrases:  []string{`no useable address found`, `deduce an advertise address`},
	}
	portInUse = &Hint{
		Name: "cannot listen", Class: OfSetup, isFatal: true,
		Meaning: "the agent cannot listen on its gossip port",
		Remedy:  "Check that no other process uses the port, and that the bind address belongs to this host.",
		phrases: []string{
			`failed to start tcp listener`, `failed to start tls tcp listener`, `failed to start udp listener`,
		},
	}

	// cannotStart is for the reasons that no other hint has.
	cannotStart = &Hint{
		Name: "cannot start", Class: OfAgent, isFatal: true,
		Meaning: "the agent cannot start memberlist or Serf",
		Remedy:  "Correct what the end of the quoted line reports.",
		phrases: []string{
			`failed to create memberlist`, `failed to start (the |lan |wan )?serf`, `unable to initialize gossip mesh`,
		},
	}
)

// These hints are about settings on which the members must agree, or in which they must differ.
var (
	otherKey = &Hint{
		Name: "other key", Class: OfSetup, HasTwoEnds: true,
		Meaning: "the members have different encryption keys",
		Remedy: "Give all agents the same key. If the data directory has a file *.keyring, that overrides the " +
			"configuration, so delete it too.",
		Settings: keySettings,
		phrases:  []string{`decrypt packet failed: no installed`, `could decrypt`},
	}
	noEncryption = &Hint{
		Name: "no encryption", Class: OfSetup, HasTwoEnds: true,
		Meaning:  "only one side encrypts its gossip",
		Remedy:   "Give all agents the same encryption key.",
		Settings: keySettings,
		phrases:  []string{`encryption is not configured`, `failed to join \S+: .*remote state is not encrypted`},
	}

	// unencrypted is for the receiver of plain text, which cannot tell an agent from another program.
	unencrypted = &Hint{
		Name: noEncryption.Name, Class: OfAgent,
		Meaning: "a scraper, or an agent without the key, connects without encryption",
		Remedy: "A scraper or a health check does no harm, and belongs on the HTTP port. An agent needs the key of " +
			"the pool.",
		Settings: keySettings,
		phrases:  []string{`remote state is not encrypted`, `decrypt packet failed`},
	}
	otherTLS = &Hint{
		Name: "other TLS", Class: OfSetup,
		Meaning: "the members do not agree on TLS",
		Remedy:  "Enable TLS for gossip on all agents or on none, and check their certificates and server names.",
		phrases: []string{
			`failed to read message type.*tls: `, `writeto failed.*(tls|x509): `, `failed to join \S+: .*(tls|x509): `,
		},
	}
	otherLabel = &Hint{
		Name: "other label", Class: OfSetup,
		Meaning: "packets of another cluster arrive, or the labels differ",
		Remedy: "If the sender belongs to another cluster, this pool is safe, because it refuses the packets. Correct " +
			"the sender's join addresses then, or restart it if it remembers an address that has been reused. " +
			"Otherwise give it the same label.",
		Settings: map[Product]string{Dskit: "memberlist.cluster_label", Alertmanager: "--cluster.label"},
		phrases:  []string{`unacceptable label`, `unexpected double \w+ label`, `invalid msgtype \(244\)`},
	}
	otherDatacenter = &Hint{
		Name: "other datacenter", Class: OfSetup,
		Meaning:  "an agent of another datacenter tries to join",
		Remedy:   "Correct the datacenter of that agent, or its join addresses. Datacenters join over the WAN port.",
		Settings: map[Product]string{Consul: "datacenter"},
		phrases:  []string{`part of wrong datacenter`},
	}

	// SameName does not count if the pool later accepts the second address.
	SameName = &Hint{
		Name: "same name", Class: OfLink,
		Meaning: "two members have the same name, or one has a new address",
		Remedy: "If the member has returned with a new address, remove its old entry, or wait until it expires. " +
			"If both addresses are in use, rename one of the agents.",
		Settings: map[Product]string{Consul: "node_name", Nomad: "name", Serf: "-node", Dskit: "memberlist.node_name"},
		phrases: []string{
			`conflicting address\sfor `, `name conflict for '`, `node name conflicts with`,
			`minority in name conflict`,
		},
	}
	sameID = &Hint{
		Name: "same ID", Class: OfSetup,
		Meaning: "two members have the same node ID",
		Remedy: "If one has a copy of the other's data directory, delete the file node-id there. If an agent has " +
			"returned under a new name, remove its old entry.",
		Settings: map[Product]string{Consul: "node_id"},
		phrases:  []string{`conflicting node id`},
	}
)

// These hints are about the addresses that an agent joins.
var (
	joinNotResolved = &Hint{
		Name: "join not resolved", Class: OfStart,
		Meaning: "a join address does not resolve",
		Remedy: "Check the spelling of the name, and look it up on the agent's host. In Kubernetes, the headless " +
			"service must select the pods, and have publishNotReadyAddresses.",
		Settings: joinSettings,
		phrases: []string{
			`failed to resolve \S*: (lookup |address |no such host)`, `failed to resolve \S+:\d+: `,
			`failed to resolve members`, `join failed: lookup `,
		},
	}
	joinRefused = &Hint{
		Name: "join refused", Class: OfStart,
		Meaning:  "the connection to a join address is refused",
		Remedy:   "Check that an agent listens on this address and port, and that no firewall rejects TCP.",
		Settings: joinSettings,
		phrases: []string{
			`failed to join \S+: .*(connection|actively) refused`, `join failed: dial tcp .*refused`,
			`error joining( the cluster)?: dial tcp .*refused`,
		},
	}
	joinUnreachable = &Hint{
		Name: "join unreachable", Class: OfStart,
		Meaning: "a join address cannot be reached over TCP",
		Remedy: "Open the gossip port for TCP and UDP in the firewall. Check that the join address is right, and that " +
			"the agent has a route to it.",
		Settings: joinSettings,
		phrases:  []string{`failed to join \S+: dial tcp`, `join failed: dial tcp`, `error joining( the cluster)?: dial tcp`},
	}
	joinRejected = &Hint{
		Name: "join rejected", Class: OfStart, IsVague: true,
		Meaning: "a join address accepts the connection, but the join fails",
		Remedy: "Check that this is the gossip port, and not that of HTTP or RPC. If it is, the log of the agent at " +
			"that address has the reason, such as another key or label.",
		Settings: joinSettings,
		phrases:  []string{`failed to join \S*[\d.\]]\S*: `},
	}
	joinFailed = &Hint{
		Name: "join failed", Class: OfStart, IsVague: true,
		Meaning:  "the agent cannot join the pool",
		Remedy:   "Check that the join addresses lead to running agents, and that the gossip port is open for TCP.",
		Settings: joinSettings,
		phrases: []string{
			`join cluster failed`, `joining memberlist cluster failed`, `failed to join memberlist`,
			`unable to join gossip`, `couldn't join["':]`, `found no nodes to join`, `no servers to join`,
			`fast-join failed`, `failed to fast-join`, `joining memberlist cluster.* err=`,
		},
	}

	// JoinSucceeded ends the complaints that have IsOfStart.
	JoinSucceeded = &Hint{
		Class: Normal,
		phrases: []string{
			`joining memberlist cluster succeeded`, `joined memberlist cluster`, `join cluster completed`,
			`join completed`, `join lan completed`, `gossip not settled.* now=([2-9]|\d\d)`,
		},
	}

	// Isolated has no lines. It is for an agent whose log has no other member.
	Isolated = &Hint{
		Name: "isolated", Class: OfStart, IsVague: true,
		Meaning: "an agent has never seen another member",
		Remedy: "Check that it has a join address other than its own, and that the gossip port is open for TCP. At the " +
			"level DEBUG, it logs each join address that fails.",
		Settings: joinSettings,
	}
)

// These hints are about members that have joined, but cannot be reached.
var (
	// UnexpectedPing becomes SameAddress if the writer has sent the ping itself.
	UnexpectedPing = &Hint{
		Name: "unexpected ping", Class: OfLink,
		Meaning: "the pings for one member arrive at another",
		Remedy: "If the named member has ended, a new one has its address, and the lines stop once it is declared " +
			"failed. If it runs, it advertises an address that is not its own, so correct that.",
		Settings: advertiseSettings,
		phrases:  []string{`got ping for unexpected node`},
	}
	SameAddress = &Hint{
		Name: "same address", Class: OfSetup,
		Meaning: "an agent receives its own pings, because another member advertises the same address or loopback",
		Remedy: "Let each agent advertise an address at which the others can reach it. For a container behind NAT, " +
			"that is the address of its host.",
		Settings: advertiseSettings,
	}

	// Unreachable has no lines. It is for a member that joins, but answers no probe.
	Unreachable = &Hint{
		Name: "unreachable", Class: OfSetup,
		Meaning: "a member has joined, but the others cannot reach it at the address that it advertises",
		Remedy: "If the address is right, open its gossip port for UDP and TCP. Otherwise advertise an address that " +
			"all members can reach. For a container behind NAT, that is the address of its host.",
		Settings: advertiseSettings,
	}

	// NoUDP does not count if many probes fail over TCP too.
	NoUDP = &Hint{
		Name: "no UDP", Class: OfLink, HasTwoEnds: true,
		Meaning: "probes are answered over TCP, but not over UDP",
		Remedy: "Open the gossip port for UDP, in both directions. A container must publish it for UDP too. If it is " +
			"open, check the advertised addresses, and whether a link, NAT or a full buffer drops packets.",
		phrases: []string{`was able to connect to .* (over tcp|but other)`, `was able to reach .* via tcp but`},
	}

	// NoReplies replaces NoUDP for a product that sends its packets over TCP.
	NoReplies = &Hint{
		Name: "no replies", Class: OfLink, HasTwoEnds: true,
		Meaning: "an agent can connect to the others, but their replies to its probes do not arrive",
		Remedy: "The replies need a new TCP connection to the agent. Check that its gossip port accepts these, and the " +
			"address that it advertises.",
		Settings: advertiseSettings,
	}

	// NoTCP does not count if probes fail too.
	NoTCP = &Hint{
		Name: "no TCP", Class: OfLink, HasTwoEnds: true,
		Meaning: "the gossip port of a member cannot be reached over TCP",
		Remedy: "If that member runs, open its gossip port for TCP in the firewall, and check the address that it " +
			"advertises.",
		phrases: []string{`push/pull with .* failed: dial tcp`, `writeto failed.*dial tcp`},
	}
	cannotSend = &Hint{
		Name: "cannot send", Class: OfLink,
		Meaning: "the agent's own host does not send its UDP packets",
		Remedy: "Check that the two addresses are right, and that the bind address has a route to the target. If so, " +
			"check the host's firewall, and whether its conntrack table or its ARP table is full.",
		phrases: []string{`failed to send .*write udp.*(not permitted|invalid argument|no route|is unreachable)`},
	}
)

// These hints are not about the setup.
var (
	largeState = &Hint{
		Name: "large state", Class: OfAgent,
		Meaning: "the state of the pool is too large for a push/pull",
		Remedy:  "Check whether members that have left or failed are still listed, and remove them.",
		phrases: []string{`state is larger than limit`, `remote node state size is`},
	}
	overload = &Hint{
		Name: "overload", Class: OfAgent,
		Meaning: "the agent is overloaded",
		Remedy:  "Give it more CPU, and look for what sends so many messages.",
		phrases: []string{`handler queue full`, `too many pending push/pull`, `notify queue full`, `queue depth[: (]+\d`},
	}

	// UnknownError is for all other warnings and errors of the libraries.
	UnknownError = &Hint{
		Name: "unknown", Class: OfAgent, IsVague: true,
		Meaning: "the cause of these lines is unknown",
		Remedy:  "Search the issues of your program for the words of this line.",
	}
	foreignHTTP = &Hint{
		Name: "foreign HTTP", Class: Harmless,
		Meaning: "another program sends HTTP to the gossip port, such as a scraper or a health check",
		Remedy:  "To stop these lines, point it at the HTTP port.",
		phrases: []string{`unknown message type.*msgtype=(g|h|p|71|72|80)\b`, `invalid msgtype \((71|72|80)\)`},
	}
	foreignTraffic = &Hint{
		Name: "foreign traffic", Class: Harmless,
		Meaning: "connections to the gossip port bring no valid message, as from a health check or a port scan",
		Remedy: "To stop these lines, point that program at another port. If the sender is a member, check why its " +
			"connections break.",
		phrases: []string{
			`unknown message type.*msgtype`, `invalid msgtype \(`, `failed to read message type.*(eof|reset by peer)`,
			`failed to receive( and remove the stream label header)?: (eof|read tcp .*reset by peer).* from=`,
			`udp packet too short`,
		},
	}

	// normal has the warnings of an ordinary start or shutdown.
	normal = &Hint{
		Class: Normal,
		phrases: []string{
			`binding to public address`, `failed to re-join any previously known`, `refuting an alive message`,
			`leave but we're not`, `timeout waiting for leave`, `waiting for graceful leave`,
			`use of closed network connection`, `transport is shutting down`, `kv is shutting down`,
			`messages left the queue`,
		},
	}
)
