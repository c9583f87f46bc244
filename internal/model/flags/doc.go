// Package flags has the types of flag values that pflag lacks: bounded integers and numbers, sizes, choices,
// fractions, seeds and protocol parameters. Commands and scenario files share them, so both accept the same
// notations. An error says what the value must be; the caller adds the name of the flag.
//
//	var nodes int
//	fs.VarP(flags.Int(&nodes, 16, 1, 256), "num-nodes", "n", "number of nodes")
package flags
