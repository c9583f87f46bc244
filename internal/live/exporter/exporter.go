// Package exporter reports the counters of a running network in the format of Prometheus.
//
//	mux.Handle("GET /metrics", exporter.Handler(dir, "default"))
//
// Each request queries all nodes. doc/guides/monitoring.md lists the metrics.
package exporter

import (
	"context"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"github.com/prometheus/common/expfmt"

	"gossip/internal/base/problem"
	"gossip/internal/cluster"
)

// maxWait is the longest time that a scrape waits for the nodes. By default, Prometheus waits twice as long.
const maxWait = 5 * time.Second

// Handler serves the metrics of a network. While the network is not running, it replies with an error.
func Handler(dir cluster.StateDir, network string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		wait := waitFor(r.Header.Get("X-Prometheus-Scrape-Timeout-Seconds"))
		registry, err := scrape(r.Context(), dir, network, wait)
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		promhttp.HandlerFor(registry, promhttp.HandlerOpts{}).ServeHTTP(w, r)
	})
}

// Write writes the metrics of a network once.
func Write(ctx context.Context, w io.Writer, dir cluster.StateDir, network string) error {
	registry, err := scrape(ctx, dir, network, maxWait)
	if err != nil {
		return err
	}

	families, gatherErr := registry.Gather() // may return some families despite an error
	for _, family := range families {
		if _, err := expfmt.MetricFamilyToText(w, family); err != nil {
			return err
		}
	}
	return gatherErr
}

// waitFor returns how long to wait for the nodes, given the scraper's timeout in seconds. A quarter of the
// timeout is left for sending the reply. A timeout that is not a positive number is ignored.
func waitFor(timeout string) time.Duration {
	seconds, err := strconv.ParseFloat(strings.TrimSpace(timeout), 64)
	isPositive := seconds > 0 // false for NaN
	if err != nil || !isPositive {
		return maxWait
	}

	waitSeconds := min(seconds*3/4, maxWait.Seconds())
	return time.Duration(waitSeconds * float64(time.Second))
}

// scrape queries all nodes. A node that does not reply within the wait counts as down.
func scrape(ctx context.Context, dir cluster.StateDir, name string, wait time.Duration) (
	*prometheus.Registry, error) {
	bounded, cancel := context.WithTimeout(ctx, wait)
	defer cancel()

	// Each scrape opens the network, because it may have been restarted since the last scrape. Open runs in a
	// goroutine, because it may wait for a silent host and cannot be interrupted.
	var network *cluster.Network
	opened := make(chan error, 1)
	go func() {
		var err error
		network, err = dir.Open(name)
		opened <- err
	}()

	select {
	case err := <-opened:
		if err != nil {
			return nil, err
		}
	case <-bounded.Done():
		return nil, problem.Wrap(bounded.Err(), "find the nodes of network %q within %v", name, wait)
	}

	registry := prometheus.NewRegistry()
	nodes := network.Survey(bounded)
	registry.MustRegister(collector{nodes: nodes, durable: network.Record().Durable})
	return registry, ctx.Err() // the end of the wait is not an error, but the end of the caller's context is
}
