package swim

import "gossip/internal/core/gossip"

// SettingName says what a parameter is called in the systems that use memberlist.
type SettingName struct {
	Param      string // the short name
	Memberlist string // a field of memberlist.Config
	Consul     string // a key of gossip_lan and gossip_wan; "" if Consul has none
}

// SettingNames returns the parameters that have a setting with the same value in memberlist.
func SettingNames() []SettingName {
	return []SettingName{
		{"interval", "ProbeInterval", "probe_interval"},
		{"timeout", "ProbeTimeout", "probe_timeout"},
		{"indirect", "IndirectChecks", ""},
		{"suspicion", "SuspicionMult", "suspicion_mult"},
		{"suspicion_max", "SuspicionMaxTimeoutMult", ""},
		{"retransmit", "RetransmitMult", "retransmit_mult"},
		{"fanout", "GossipNodes", "gossip_nodes"},
		{"gossip_interval", "GossipInterval", "gossip_interval"},
		{"sync", "PushPullInterval", ""},
		{"tcp_timeout", "TCPTimeout", ""},
	}
}

func otherNames() gossip.NameTable {
	table := gossip.NameTable{Systems: []string{"memberlist", "Consul"}, Names: make(map[string][]string)}
	for _, name := range SettingNames() {
		table.Names[name.Param] = []string{name.Memberlist, name.Consul}
	}

	table.Advice = map[string]string{
		"disabletcppings":        "use swim_tcp=false for DisableTcpPings",
		"awarenessmaxmultiplier": "it is 8 with swim_rules=memberlist, and 1 with swim_health=false",
		"gossiptothedeadtime":    "it equals swim_sync with swim_rules=memberlist",
	}
	return table
}
