// Package settings has the one table of the settings of a network. Every command, scenario files, presets and the
// web form read it.
//
// A Row has the name, the help and the values of a setting, the commands that can carry it out, what it needs, and
// the field of a Network that it sets. The rows are in rows_nodes.go, rows_links.go and rows_load.go. Package
// scenario adds those of topologies and input files, which a node process must not link.
//
//	given := settings.Bind(flagSet, settings.NodeProcess)
//	err := flagSet.Parse(args)
//	network.Protocol, err = given.Protocol()
//	given.Apply(network, nil)
//	notes, err := given.Check(network)
//
// No setting is ignored silently: it has an effect, or Check returns a note or an error.
package settings
