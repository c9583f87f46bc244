// Package swim is the membership SWIM (Das, Gupta, Motivala, DSN 2002) with Lifeguard (Dadgar, Phillips, Currey,
// DSN 2018): every node knows all members, and detects failures by probing them.
//
//   - swim.go handles events, probe.go has the probes, and suspicion.go the suspicions.
//   - sync.go compares member lists with other nodes, including nodes that are gone.
//   - news.go receives and sends updates, and queue.go chooses the updates to send.
//   - list.go has the list of members, and records.go their states, in one table for all simulated nodes.
//   - contacts.go tracks which contacts of a node that has joined late are not yet known to be alive.
//   - roster.go has the part of the list that simulated nodes share.
//   - rings.go, bridges.go and direct.go choose the peers.
//   - reach.go and watch.go find the members that the node cannot reach directly.
//   - memberlist.go has the rules of hashicorp/memberlist, size.go its packet sizes, and names.go its settings.
package swim
