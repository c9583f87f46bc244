package main

import (
	"math/rand/v2"
	"time"
)

const degree = 3

// graph lists the neighbors of each node.
type graph [][degree]int32

// randomGraph gives each node three stubs, and pairs all stubs at random (the pairing model). At any size, about two
// of the pairs are loops or double edges. They are kept, because they do not change the work of flooding, and removing
// them would take extra work.
func randomGraph(nodes int, random *rand.Rand) graph {
	stubs := make([]int32, nodes*degree)
	for i := range stubs {
		stubs[i] = int32(i)
	}
	shuffle(stubs, random)

	g := make(graph, nodes)
	for i := 0; i < len(stubs); i += 2 {
		// Stub s is link number s%degree of node s/degree.
		a, b := stubs[i], stubs[i+1]
		nodeA, nodeB := a/degree, b/degree
		g[nodeA][a%degree] = nodeB
		g[nodeB][b%degree] = nodeA
	}
	return g
}

// Times are in microseconds. Relays in flight wait in a timing wheel, a circular array with a slot for each
// microsecond. One turn of the wheel is longer than any latency, so the relays in a slot are all due at the same time.
const (
	minLatency = 5_000
	maxLatency = 20_000
	wheelSlots = 1 << 15
)

type relay struct{ from, to int32 }

// spread is the result of flooding one message.
type spread struct {
	reached      int
	relays       int
	lastDelivery time.Duration
}

// flood spreads a message from node 0. When a node first receives the message, it relays the message over all its
// links except the one on which it arrived.
func flood(g graph, random *rand.Rand) spread {
	const nobody = -1
	var s spread
	hasMessage := make([]bool, len(g))
	wheel := make([][]relay, wheelSlots)
	wheel[0] = []relay{{from: nobody, to: 0}}

	for now, inFlight := 0, 1; inFlight > 0; now++ {
		due := wheel[now%wheelSlots]
		wheel[now%wheelSlots] = due[:0]
		inFlight -= len(due)

		for _, r := range due {
			if hasMessage[r.to] {
				continue
			}
			hasMessage[r.to] = true
			s.reached++
			s.lastDelivery = time.Duration(now) * time.Microsecond

			toSkip := r.from
			for _, peer := range g[r.to] {
				if peer == toSkip {
					toSkip = nobody // if a double edge leads to the sender, skip only one of its links
					continue
				}
				latency := minLatency + random.IntN(maxLatency-minLatency+1)
				slot := (now + latency) % wheelSlots
				wheel[slot] = append(wheel[slot], relay{from: r.to, to: peer})
				inFlight++
				s.relays++
			}
		}
	}
	return s
}
