package swim

import (
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/plugin/membership/view"
)

// This file has the rules that Grafana's library dskit adds to those of memberlist, for Loki and Mimir. The parameter
// rules=dskit selects them.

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

// transportNotes warns of a run whose results depend on dskit's transport, which the model leaves out.
func transportNotes(v param.Values, w gossip.Workload) []string {
	dependsOnTransport := w.LosesPackets || w.CutsUDP
	if v.Choice("rules") != "dskit" || !dependsOnTransport {
		return nil
	}
	return []string{"probes and gossip use UDP, but Loki and Mimir send them over TCP, so these results of packet " +
		"loss or blocked UDP do not carry over to them"}
}
