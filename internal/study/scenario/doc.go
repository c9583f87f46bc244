// Package scenario turns what a user writes into networks: flags, scenario files, presets, and the input files that
// these name. It adds the topology to the table of package settings.
//
// A Scenario holds the words. Sweep checks them, and makes a Point for each combination of values. The Setup of a
// point and a seed give one run:
//
//	sweep, err := scenario.Parse("random", "3", "-n", "100,1000", "--protocol", "dedup")
//	cfg, err := sweep.Points[0].Setup.Config(seed)
//
// A command that starts one network gets a sweep with one point. Flags take precedence over the file, and the
// file over its preset.
package scenario
