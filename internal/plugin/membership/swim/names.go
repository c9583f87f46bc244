package swim

import "gossip/internal/core/gossip"

// SettingName says what a parameter is called in the systems that use memberlist.
type SettingName struct {
	Param      string // the short name
	Memberlist string // a field of memberlist.Config; "" if it has none
	Consul     string // a key of gossip_lan and gossip_wan; "" if Consul has none
	Loki       string // a key of the block memberlist in the YAML of Loki and Mimir; "" if they have none
}

// SettingNames returns the parameters that have a setting with the same value in memberlist, Consul or Loki.
func SettingNames() []SettingName {
	return []SettingName{
		{"interval", "ProbeInterval", "probe_interval", ""},
		{"timeout", "ProbeTimeout", "probe_timeout", ""},
		{"indirect", "IndirectChecks", "", ""},
		{"suspicion", "SuspicionMult", "suspicion_mult", ""},
		{"suspicion_max", "SuspicionMaxTimeoutMult", "", ""},
		{"retransmit", "RetransmitMult", "retransmit_mult", "retransmit_factor"},
		{"fanout", "GossipNodes", "gossip_nodes", "gossip_nodes"},
		{"gossip_interval", "GossipInterval", "gossip_interval", "gossip_interval"},
		{"sync", "PushPullInterval", "", "pull_push_interval"},
		{"tcp_timeout", "TCPTimeout", "", "stream_timeout"},
		{"reconnect", "", "", "rejoin_interval"}, // memberlist itself never reconnects
	}
}

func otherNames() gossip.NameTable {
	table := gossip.NameTable{
		Systems: []string{"memberlist", "Consul", "Loki"},
		Names:   make(map[string][]string),
		Advice:  adviceForOtherNames(),
	}
	for _, name := range SettingNames() {
		table.Names[name.Param] = []string{name.Memberlist, name.Consul, name.Loki}
	}
	return table
}

// adviceForOtherNames returns the advice for the settings of memberlist and Loki that have no parameter.
func adviceForOtherNames() map[string]string {
	const (
		deadTime  = "it equals swim_sync with swim_rules=memberlist, and is always 30s with swim_rules=dskit"
		transport = "the model leaves out the TCP transport of Loki and Mimir; omit this setting"
		seeds     = "in the model, all members are seeds; omit this setting"
		startup   = "the model's nodes know each other from the start; omit this setting"
		ring      = "the model leaves out the hash rings of Loki and Mimir; omit this setting"
	)
	return map[string]string{
		"disabletcppings":        "use swim_tcp=false for DisableTcpPings",
		"awarenessmaxmultiplier": "it is 8 with swim_rules=memberlist, and 1 with swim_health=false",
		"gossiptothedeadtime":    deadTime,

		"gossip_to_dead_nodes_time": deadTime,
		"dead_node_reclaim_time":    "the model's nodes keep their names and addresses; omit this setting",

		"join_members":      seeds,
		"rejoin_seed_nodes": seeds,

		"max_concurrent_writes":  transport,
		"acquire_writer_timeout": transport,
		"packet_dial_timeout":    transport,
		"packet_write_timeout":   transport,

		"min_join_backoff":            startup,
		"max_join_backoff":            startup,
		"max_join_retries":            startup,
		"abort_if_cluster_join_fails": startup,

		"left_ingesters_timeout":   ring,
		"obsolete_entries_timeout": ring,
		"notify_interval":          ring,
	}
}
