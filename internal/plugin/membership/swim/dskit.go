package swim

import (
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/plugin/membership/view"
)

// This file has the rules that Grafana's library dskit adds to those of memberlist, for Loki and Mimir. The parameter
// rules=dskit selects them.
//
// Both products build with Grafana's fork of memberlist, which by default probes and suspects as the original does.
// dskit turns rejoining off by default, because it is expensive with many seed nodes; see
// https://github.com/grafana/mimir/issues/16254.

// dskitDeadTime is the default of gossip_to_dead_nodes_time, which does not depend on pull_push_interval.
const dskitDeadTime = 30 * time.Second

// rejoin takes the place of Serf's attempts to reconnect. It is called once in each period while members are gone.
//
// In each rejoin_interval, dskit makes a round in which it joins all of its seeds. These usually are all members,
// because join_members names a headless service of Kubernetes. The round waits for each seed that is unreachable, so
// the model contacts one of the gone members per period. It omits the live members, which take no time.
func (s *swim) rejoin(e gossip.MemberEnv) {
	if s.cfg.reconnect == 0 {
		return
	}
	view.TakeTurn(e, &s.nextReconnect, s.cfg.reconnect) // begins a round, if one is due

	gone := s.list.gone
	roundBegan := s.nextReconnect - s.cfg.reconnect
	roundLength := time.Duration(len(gone)) * s.cfg.interval
	if e.Now() >= roundBegan+roundLength {
		return
	}

	s.reconnectTurn++
	turn := s.reconnectTurn + int(s.self.ID) // the ID makes the nodes start at different members
	position := gone[turn%len(gone)]
	s.compareLists(e, s.list.idAt(int(position)))
}

// dskitNotes warns of a run with dskit's rules whose results do not apply to Loki and Mimir.
func dskitNotes(v param.Values, w gossip.Workload) (notes []string) {
	if v.Choice("rules") != "dskit" {
		return nil
	}

	// The model leaves out dskit's transport.
	const overTCP = "probes and gossip use UDP, but Loki and Mimir send them over TCP, so "
	if w.LosesPackets {
		notes = append(notes, overTCP+"these results of packet loss do not carry over to them")
	}
	if w.CutsUDP {
		notes = append(notes, overTCP+"a cut on udp cannot affect them, and these results do not apply")
	}

	hasFixedProbes := v.Duration("interval") == 5*time.Second && v.Duration("timeout") == 2*time.Second &&
		v.Int("indirect") == 3 && !v.Bool("tcp")
	hasFixedSuspicions := v.Int("suspicion") == 4 && v.Int("suspicion_max") == 6
	if !hasFixedProbes || !hasFixedSuspicions {
		notes = append(notes, "Loki and Mimir have no settings for probes and suspicions, so they cannot be "+
			"configured like this run")
	}
	return notes
}
