// Package exporter reports the counters of a running network in the format of Prometheus.
//
//	mux.Handle("GET /metrics", exporter.Handler(dir, "default"))
//
// Each request asks all nodes. doc/monitoring.md lists the metrics.
package exporter

import (
	"io"
	"net/http"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"github.com/prometheus/common/expfmt"

	"gossip/internal/cluster"
)

// Handler serves the metrics of a network. While that is not running, it replies with an error.
func Handler(dir cluster.StateDir, network string) http.Handler {
	return promhttp.HandlerFor(newRegistry(dir, network), promhttp.HandlerOpts{})
}

// Write writes the metrics of a network once.
func Write(w io.Writer, dir cluster.StateDir, network string) error {
	families, err := newRegistry(dir, network).Gather()
	for _, family := range families {
		if _, err := expfmt.MetricFamilyToText(w, family); err != nil {
			return err
		}
	}
	return err
}

func newRegistry(dir cluster.StateDir, network string) *prometheus.Registry {
	registry := prometheus.NewRegistry()
	registry.MustRegister(collector{dir, network})
	return registry
}
