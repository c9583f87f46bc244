package phi

import "gossip/internal/core/gossip"

// otherNames returns what the parameters are called in cassandra.yaml and in chitchat's configuration.
func otherNames() gossip.NameTable {
	const (
		maxGap     = "use phi_max_gap, which counts cycles of phi_interval"
		initialGap = "use phi_initial_gap, which counts cycles of phi_interval"
		maxPause   = "use phi_max_pause, which needs a unit, as in 5000ms"
	)
	return gossip.NameTable{
		Systems: []string{"Cassandra", "chitchat"},
		Names: map[string][]string{
			"interval":  {"", "gossip_interval"},
			"threshold": {"phi_convict_threshold", "phi_threshold"},
			"window":    {"", "sampling_window_size"},
			"tokens":    {"num_tokens", ""},
		},
		Advice: map[string]string{
			"cassandra.fd_max_interval_ms": maxGap,
			"fd_max_interval_ms":           maxGap,
			"max_interval":                 maxGap,

			"cassandra.fd_initial_value_ms": initialGap,
			"fd_initial_value_ms":           initialGap,
			"initial_interval":              initialGap,

			"cassandra.max_local_pause_in_ms": maxPause,
			"max_local_pause_in_ms":           maxPause,

			"seed_nodes":         "phi_seeds is the number of seed nodes; they are the contacts with the lowest IDs",
			"replication_factor": "the ring stores no values; locate --replicas sets the length of its lists",
		},
	}
}
