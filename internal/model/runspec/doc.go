// Package runspec describes one run: its graph, protocol, links, messages and faults, and what it measures. Package sim
// executes a Config in virtual time, and package realrun in real processes. The methods of Config tell both how long
// the run lasts, and which nodes its metrics count.
//
//	cfg := runspec.Config{Graph: graph, Protocol: protocol, Seed: 7, Messages: []runspec.Message{{Origin: 1}}}
//	err := cfg.Validate()
package runspec
