// Package live groups the packages that measure and display running networks.
//
//	observe   querying all nodes
//	load      the load generator of gossip bench
//	exporter  the Prometheus exporter
//	realrun   gossip run and gossip compare
//	ui        the part of the web UI that needs real processes
package live
