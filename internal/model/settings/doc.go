// Package settings has the table of the settings of a network. All commands, scenario files, presets and the web form
// use this table.
//
// A Row describes one setting: its name, help and values, the commands that support it, its preconditions (see Need),
// and the field of a Network that it sets. The rows are in rows_nodes.go, rows_links.go and rows_load.go. Package
// scenario adds the rows for topologies and input files, whose code must not be linked into a node process.
//
//	given := settings.Bind(flagSet, settings.NodeProcess)
//	err := flagSet.Parse(args)
//	network.Protocol, err = given.Protocol()
//	given.Apply(network, nil)
//	notes, err := given.Check(network)
//
// No setting is ignored silently: it has an effect, or Check returns a note or an error.
package settings
