package main

import (
	"context"
	"encoding/binary"
	"flag"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	pubsub "github.com/libp2p/go-libp2p-pubsub"
	pb "github.com/libp2p/go-libp2p-pubsub/pb"
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/peer"
	mocknet "github.com/libp2p/go-libp2p/p2p/net/mock"
)

var (
	graphs   = flag.Int("graphs", 0, "number of random graphs to measure")
	nodes    = flag.Int("n", 100, "number of nodes, each with 20 peers")
	droppers = flag.Int("droppers", 70, "number of nodes that neither forward nor announce")
	messages = flag.Int("messages", 20, "number of messages, each from a random honest node")
	warmup   = flag.Int("warmup", 0, "number of these messages that are not measured")
	gap      = flag.Duration("gap", 500*time.Millisecond, "time between two messages")
	ihave    = flag.Bool("ihave", true, "announce messages")
	scoring  = flag.Bool("scoring", false, "score peers, with the defaults of the protocol gossipsub")
)

const measuredTopic = "measured"

// TestMeasure runs networks of the real library in memory and virtual time, and prints the targets of gossip
// reproduce droppers with their standard errors. The library seeds its own random numbers, so the results vary:
//
//	go test -run Measure -timeout 0 -graphs 200 -scoring -messages 180 -warmup 160
func TestMeasure(t *testing.T) {
	if *graphs == 0 {
		t.Skip("this is a measurement, not a check; give a number of -graphs to run it")
	}
	values := make(map[string][]float64)
	for range *graphs {
		synctest.Test(t, func(t *testing.T) {
			figures := measureGraph(t)
			t.Log(figures)
			for name, value := range figures {
				if !math.IsNaN(value) {
					values[name] = append(values[name], value)
				}
			}
		})
	}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		count, average, squares := float64(len(values[name])), mean(values[name]), 0.0
		for _, x := range values[name] {
			squares += (x - average) * (x - average)
		}
		fmt.Printf("%-29s %.4g ±%.2g (%v)\n", name, average, math.Sqrt(squares/count/max(count-1, 1)), count)
	}
}

func mean(values []float64) (sum float64) {
	for _, x := range values {
		sum += x
	}
	return sum / float64(len(values))
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// observer records what happens at the honest nodes.
type observer struct {
	drops map[peer.ID]bool

	mu     sync.Mutex
	delays map[int64][]float64 // of the deliveries in seconds, by the time of publication
	mesh   map[[2]peer.ID]bool // a node and one of its mesh peers
}

// measureGraph returns figures with the names of gossip's metrics.
func measureGraph(t *testing.T) map[string]float64 {
	net, err := mocknet.WithNPeers(*nodes)
	check(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	defer func() {
		cancel()
		time.Sleep(time.Second) // until nothing is in flight
		net.Close()
		time.Sleep(time.Hour) // until all timeouts have passed
	}()
	hosts := net.Hosts()
	o := &observer{drops: map[peer.ID]bool{}, delays: map[int64][]float64{}, mesh: map[[2]peer.ID]bool{}}
	for _, h := range hosts[*nodes-*droppers:] {
		o.drops[h.ID()] = true
	}
	var topics []*pubsub.Topic
	for _, h := range hosts {
		topics = append(topics, o.start(ctx, t, distantHost{h, ctx.Done()}))
	}
	for _, edge := range randomRegular(*nodes, 20) {
		_, err := net.LinkPeers(hosts[edge[0]].ID(), hosts[edge[1]].ID())
		check(t, err)
		_, err = net.ConnectPeers(hosts[edge[0]].ID(), hosts[edge[1]].ID())
		check(t, err)
	}
	time.Sleep(startDelay + 3*time.Second) // the simulator also waits for 3 heartbeats
	var published []int64
	for range *messages {
		now, data := time.Now().UnixNano(), make([]byte, 200)
		binary.BigEndian.PutUint64(data, uint64(now))
		check(t, topics[rand.N(*nodes-*droppers)].Publish(ctx, data))
		published = append(published, now)
		time.Sleep(*gap)
	}
	time.Sleep(6 * time.Second) // until no node announces a message
	return o.figures(published[*warmup:])
}

// startDelay is the time in which the nodes learn each other's topics, before the first heartbeats.
const startDelay = 2 * mostLatency

// start starts the library on a host, and subscribes.
func (o *observer) start(ctx context.Context, t *testing.T, h host.Host) *pubsub.Topic {
	params := pubsub.DefaultGossipSubParams()
	params.HeartbeatInitialDelay = startDelay + rand.N(params.HeartbeatInterval)
	if !*ihave {
		params.HistoryGossip = 0
	}
	options := []pubsub.Option{
		pubsub.WithGossipSubParams(params),
		pubsub.WithMessageSignaturePolicy(pubsub.StrictNoSign),
		pubsub.WithNoAuthor(),
		pubsub.WithMessageIdFn(func(m *pb.Message) string { return string(m.Data[:8]) }),
		pubsub.WithAppSpecificRpcInspector(o.silenceDroppers),
	}
	if !o.drops[h.ID()] {
		options = append(options, pubsub.WithRawTracer(&nodeTracer{observer: o, id: h.ID()}))
	}
	if *scoring {
		options = append(options, peerScore())
	}
	router, err := pubsub.NewGossipSub(ctx, h, options...)
	check(t, err)
	topic, err := router.Join(measuredTopic)
	check(t, err)
	_, err = topic.Relay()
	check(t, err)
	return topic
}

// peerScore has P2, P3 and P3b, and thresholds that no score reaches.
func peerScore() pubsub.Option {
	topic := &pubsub.TopicScoreParams{
		SkipAtomicValidation: true, TopicWeight: 1, TimeInMeshQuantum: time.Second,
		FirstMessageDeliveriesWeight: 1, FirstMessageDeliveriesDecay: 0.9, FirstMessageDeliveriesCap: 10,
		MeshMessageDeliveriesWeight: -1, MeshMessageDeliveriesDecay: 0.9, MeshMessageDeliveriesCap: 10,
		MeshMessageDeliveriesThreshold: 1, MeshMessageDeliveriesWindow: 500 * time.Millisecond,
		MeshMessageDeliveriesActivation: 10 * time.Second,
		MeshFailurePenaltyWeight:        -1, MeshFailurePenaltyDecay: 0.99,
	}
	return pubsub.WithPeerScore(&pubsub.PeerScoreParams{
		SkipAtomicValidation: true, DecayInterval: time.Second, DecayToZero: 0.01,
		AppSpecificScore: func(peer.ID) float64 { return 0 },
		Topics:           map[string]*pubsub.TopicScoreParams{measuredTopic: topic},
	}, &pubsub.PeerScoreThresholds{GossipThreshold: -1e9, PublishThreshold: -1e9, GraylistThreshold: -1e9})
}

// silenceDroppers removes messages and announcements from what a dropper has sent. As with the fault drop, the
// dropper itself runs the honest code.
func (o *observer) silenceDroppers(from peer.ID, rpc *pubsub.RPC) error {
	if o.drops[from] {
		rpc.Publish = nil
		if rpc.Control != nil {
			rpc.Control.Ihave = nil
		}
	}
	return nil
}

func (o *observer) figures(published []int64) map[string]float64 {
	o.mu.Lock()
	defer o.mu.Unlock()
	honest := float64(*nodes - *droppers)
	var coverages, averages []float64
	for _, at := range published {
		coverages = append(coverages, float64(1+len(o.delays[at]))/honest)
		if len(o.delays[at]) > 0 {
			averages = append(averages, mean(o.delays[at]))
		}
	}
	byzantine := 0.0
	for link := range o.mesh {
		if o.drops[link[1]] {
			byzantine++
		}
	}
	return map[string]float64{
		"coverage": mean(coverages), "t_avg": mean(averages), "gossipsub_mesh": float64(len(o.mesh)) / honest,
		"gossipsub_byzantine_fraction": byzantine / float64(len(o.mesh)),
	}
}

// nodeTracer reports the events of one node to the observer.
type nodeTracer struct {
	traffic
	*observer
	id peer.ID
}

func (n *nodeTracer) Graft(p peer.ID, _ string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.mesh[[2]peer.ID{n.id, p}] = true
}

func (n *nodeTracer) Prune(p peer.ID, _ string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	delete(n.mesh, [2]peer.ID{n.id, p})
}

func (n *nodeTracer) DeliverMessage(m *pubsub.Message) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if at := int64(binary.BigEndian.Uint64(m.Data)); m.ReceivedFrom != n.id {
		n.delays[at] = append(n.delays[at], time.Since(time.Unix(0, at)).Seconds())
	}
}
