package main

import (
	"bytes"
	"context"
	"math/rand/v2"
	"time"

	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"
)

const leastLatency, mostLatency = 20 * time.Millisecond, 100 * time.Millisecond

// randomRegular returns the edges of a random graph with an even degree, each in a random direction. It swaps the
// ends of the edges of a ring lattice until they are mixed.
func randomRegular(nodes, degree int) (edges [][2]int) {
	linked := make(map[[2]int]bool)
	link := func(a, b int, is bool) { linked[[2]int{a, b}], linked[[2]int{b, a}] = is, is }
	for a := range nodes {
		for step := 1; step <= degree/2; step++ {
			edges = append(edges, [2]int{a, (a + step) % nodes})
			link(a, (a+step)%nodes, true)
		}
	}
	for range 50 * len(edges) {
		i, j := rand.N(len(edges)), rand.N(len(edges))
		edges[i] = [2]int{edges[i][1], edges[i][0]}
		a, b, c, d := edges[i][0], edges[i][1], edges[j][0], edges[j][1]
		if a == d || c == b || linked[[2]int{a, d}] || linked[[2]int{c, b}] {
			continue
		}
		link(a, b, false)
		link(c, d, false)
		link(a, d, true)
		link(c, b, true)
		edges[i], edges[j] = [2]int{a, d}, [2]int{c, b}
	}
	return edges
}

// distantHost gives each stream that it opens a random latency. The library opens one for each direction of a link.
type distantHost struct {
	host.Host
	stopped <-chan struct{}
}

func (h distantHost) NewStream(ctx context.Context, to peer.ID, ids ...protocol.ID) (network.Stream, error) {
	stream, err := h.Host.NewStream(ctx, to, ids...)
	if err != nil {
		return nil, err
	}
	s := &delayedStream{stream, leastLatency + rand.N(mostLatency-leastLatency), make(chan segment, 64)}
	go s.deliver(h.stopped)
	return s, nil
}

type delayedStream struct {
	network.Stream
	latency  time.Duration
	inFlight chan segment
}

type segment struct {
	data    []byte
	arrival time.Time
}

func (s *delayedStream) Write(b []byte) (int, error) {
	s.inFlight <- segment{bytes.Clone(b), time.Now().Add(s.latency)}
	return len(b), nil
}

// SetWriteDeadline does nothing. The streams of mocknet refuse deadlines.
func (*delayedStream) SetWriteDeadline(time.Time) error { return nil }

func (s *delayedStream) deliver(stopped <-chan struct{}) {
	for {
		select {
		case <-stopped:
			return
		case next := <-s.inFlight:
			time.Sleep(time.Until(next.arrival))
			s.Stream.Write(next.data)
		}
	}
}
