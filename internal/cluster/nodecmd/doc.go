// Package nodecmd declares the flags of a node process, and runs the node. Two programs use it for that: `gossip node`
// and the smaller gossip-node. The package also declares the flags that other commands share with a node.
//
//	o := nodecmd.NewOptions()
//	o.AddFlags(flags)
//	err := flags.Parse(args)
//	err = o.Check()
//	err = o.Run(ctx, os.Stderr) // until ctx ends or a client says /STOP
//
// Every node pays for what this package imports, in memory and in start-up time.
package nodecmd
