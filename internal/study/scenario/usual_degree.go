package scenario

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"gossip/internal/core/gossip"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// UsualTopology returns the arguments TOPOLOGY [PARAM] that give n nodes as many peers as a protocol is designed
// for, and a note that says so. It returns nil for a protocol that works with any number.
func UsualTopology(info gossip.ProtocolInfo, n int) (args []string, note string) {
	if info.Multicasts {
		return []string{topology.Full}, fmt.Sprintf("using the topology %s, because with protocol %s the origin "+
			"sends to all nodes", topology.Full, info.Name)
	}
	if info.Degree == 0 {
		return nil, ""
	}
	degree := info.Degree + info.Degree%2 // an even degree is possible for any number of nodes
	args, name := []string{topology.Random, strconv.Itoa(degree)}, fmt.Sprintf("random %d", degree)
	if n <= degree {
		args, name = []string{topology.Full}, topology.Full
	}
	return args, fmt.Sprintf("using the topology %s, because protocol %s is designed for about %d peers",
		name, info.Name, info.Degree)
}

// useUsualDegree chooses the topology if none is given and a protocol has a Degree. It applies to all points,
// so that they remain comparable. It returns a note if it did.
func (s *Scenario) useUsualDegree() (note string) {
	protocols := s.protocols()
	if len(s.Topology) > 0 || len(protocols) == 0 || s.IsGiven("membership") {
		return ""
	}
	densest := slices.MaxFunc(protocols, func(a, b gossip.ProtocolInfo) int { return a.Degree - b.Degree })
	if len(protocols) == 1 && densest.Multicasts { // most others would send over all links of a complete graph
		s.Topology, note = UsualTopology(densest, 0)
		return note
	}
	if densest.Degree == 0 {
		return ""
	}
	fewest := slices.MinFunc(s.sizes(), func(a, b settings.Value) int { return cmp.Compare(a.Number, b.Number) })
	most := slices.MaxFunc(s.sizes(), func(a, b settings.Value) int { return cmp.Compare(a.Number, b.Number) })
	if fewest.Int() <= densest.Degree && most.Int() > 2*densest.Degree {
		return "" // no one topology suits these sizes
	}
	s.Topology, note = UsualTopology(densest, fewest.Int())
	return note
}

// noteFewPeers says if a graph has far fewer links than the protocol is designed for.
func (w *Sweep) noteFewPeers(s *Setup, edges float64) {
	info, n := s.Protocol.Info(), float64(s.Topology.N)
	hasAllPeers := !s.Protocol.HasOverlay() && (s.Protocol.HasMembership() || 2*edges >= n*(n-1))
	if info.Multicasts && !hasAllPeers {
		w.addNote("with protocol " + info.Name + ", the first copies reach only the origin's peers, and the other " +
			"nodes wait for the repair; the protocol is designed for networks in which all nodes are peers")
	}
	if degree := 2 * edges / n; !s.Protocol.HasMembership() && degree < min(float64(info.Degree), n-1)/2 {
		w.addNote(fmt.Sprintf("protocol %s is designed for about %d peers; with less than half as many on "+
			"average, most nodes forward to all their peers, while a hub can skip peers that have no other "+
			"source", info.Name, info.Degree))
	}
}
