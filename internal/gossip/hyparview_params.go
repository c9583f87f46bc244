package gossip

import "time"

// hyParViewConfig holds the parameters; all nodes share it.
type hyParViewConfig struct {
	active, passive, shuffleActive, shufflePassive, quickStart int
	activeWalk, passiveWalk, silence                           uint32
	interval, reconnect                                        time.Duration
}

func hyParViewMembership() MembershipInfo {
	const paper = "Leitão et al. 2007, for 10,000 nodes"
	return MembershipInfo{
		Name: "hyparview", Summary: "a small active view of peers, and a passive " +
			"view to replace them",
		Doc: `
Each node has a small active view and a larger passive view. The members of the active view are its
peers, to which it keeps persistent links. The passive view is refreshed by shuffles with other nodes.
When the link to a peer breaks, a member of the passive view replaces that peer immediately. Nodes
also detect a split overlay, and link its parts. Every protocol runs over HyParView, and plumtree was
designed for it.`[1:],
		Source: "Leitão, Pereira, Rodrigues, DSN 2007",
		Params: []Param{
			countParam("active", "5", 3, 64, "size of the active view, which holds a node's peers", paper),
			countParam("passive", "30", 4, maxViewSize,
				"size of the passive view, which holds replacements for failed peers", paper),
			countParam("active_walk", "6", 0, 16,
				"length in hops of the random walks of joins and shuffles (ARWL in the paper)",
				paper),
			countParam("passive_walk", "3", 0, 16,
				"number of hops left in a join's random walk at which the new node is added to a passive "+
					"view (PRWL in the paper)", paper),
			countParam("shuffle_active", "3", 0, 64,
				"number of members of the active view sent in a shuffle", paper),
			countParam("shuffle_passive", "4", 0, 64,
				"number of members of the passive view sent in a shuffle", paper),
			timeParam("interval", "5s",
				"time between a node's cycles of shuffles and heartbeats",
				"our choice: keeps an idle network cheap"),
			countParam("silence", "3", 2, 1000, "number of cycles after which a silent peer is declared dead",
				"our choice; the paper detects only broken links"),
			reconnectParam(), quickStartParam(),
		},
		prepare: func(v values) (func(Peers) membership, bool) {
			cfg := &hyParViewConfig{
				active: v.count("active"), passive: v.count("passive"), quickStart: v.count("quick_start"),
				shuffleActive: v.count("shuffle_active"), shufflePassive: v.count("shuffle_passive"),
				activeWalk: uint32(v["active_walk"]), passiveWalk: uint32(v["passive_walk"]),
				silence: uint32(v["silence"]), interval: v.duration("interval"),
				reconnect: v.duration("reconnect"),
			}
			return func(contacts Peers) membership {
				return &hyParView{cfg: cfg, partialView: partialView{contacts: contacts}}
			}, true
		},
	}
}
