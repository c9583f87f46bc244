package exporter

import (
	"context"
	"errors"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"gossip/internal/cluster"
	"gossip/internal/problem"
	"gossip/internal/wire"
)

// collector asks all nodes at each scrape. It opens the network anew, because that may have been restarted.
type collector struct {
	dir     cluster.StateDir
	network string
}

// Describe implements prometheus.Collector. It may leave the metrics to Collect.
func (c collector) Describe(chan<- *prometheus.Desc) {}

// Collect implements prometheus.Collector. A node that does not reply within five seconds counts as down.
func (c collector) Collect(metrics chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second) // Prometheus itself waits for ten
	defer cancel()
	network, err := c.dir.Open(c.network)
	var nodes []cluster.NodeInfo
	if err == nil {
		nodes, err = network.Nodes(ctx)
	}
	if err != nil && !errors.Is(err, problem.TimedOut) {
		metrics <- prometheus.NewInvalidMetric(describe("node_up", ""), err)
		return
	}
	for _, node := range nodes {
		collectNode(node, metrics)
	}
}

func collectNode(n cluster.NodeInfo, metrics chan<- prometheus.Metric) {
	const counter, gauge = prometheus.CounterValue, prometheus.GaugeValue
	id := strconv.Itoa(n.ID)
	add := func(name string, kind prometheus.ValueType, value int64, help string) {
		metrics <- prometheus.MustNewConstMetric(describe(name, help), kind, float64(value), id)
	}
	if n.State != cluster.NodeRunning {
		add("node_up", gauge, 0, upHelp)
		return
	}
	arrived, buckets := int64(0), make(map[float64]uint64) // messages from peers
	for i, count := range n.Traffic.Delays {
		arrived += count
		if i < len(wire.DelayBounds) {
			buckets[wire.DelayBounds[i].Seconds()] = uint64(arrived)
		}
	}
	metrics <- prometheus.MustNewConstHistogram(
		describe("delivery_seconds", "Time from acceptance of a message at its origin to delivery here."),
		uint64(arrived), n.Traffic.DelaySum.Seconds(), buckets, id)
	add("node_up", gauge, 1, upHelp)
	add("accepted_total", counter, int64(n.Messages)-arrived, "Messages accepted from clients.")
	add("deliveries_total", counter, int64(n.Messages), "Messages held by the node, from clients and peers.")
	add("relays_total", counter, n.Traffic.RelaysSent, "Messages sent to peers, including repairs.")
	add("duplicates_total", counter, n.Traffic.RelaysReceived-arrived, "Duplicate messages received.")
	add("repairs_total", counter, n.Traffic.Repaired, "Messages received through reconciliation.")
	add("sent_bytes_total", counter, n.Traffic.BytesSent, "Bytes sent to peers.")
	add("overflows_total", counter, n.Traffic.Overflows,
		"Times a peer's send queue overflowed and dropped packets.")
	add("links_up", gauge, int64(len(n.Peers)-len(n.Down)), "Peers whose link is up.")
	add("links_down", gauge, int64(len(n.Down)), "Peers whose link is down.")
	add("members", gauge, int64(len(n.Peers)), "Other nodes known to the node.")
	add("memory_bytes", gauge, n.PSSBytes, "Proportional set size (PSS) of the node's process.")
}

const upHelp = "Whether the node responds (1) or not (0)."

func describe(name, help string) *prometheus.Desc {
	return prometheus.NewDesc("gossip_"+name, help, []string{"node"}, nil)
}
