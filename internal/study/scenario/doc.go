// Package scenario turns a user's flags, scenario files, presets and input files into networks. It also adds the
// settings of the topology to the table of package settings.
//
// A scenario is a set of flags. The command line, the scenario file and the preset set these flags, in that order, and
// the first source of a value wins. Scenario.Sweep then checks the values, and makes a Point for each combination of
// them. The Setup of a point and a seed give one run:
//
//	sweep, err := scenario.Parse("random", "3", "-n", "100,1000", "--protocol", "dedup")
//	cfg, err := sweep.Points[0].Setup.Config(seed)
//
// A command that starts one network gets a sweep with one point.
package scenario
