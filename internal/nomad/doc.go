// Package nomad puts the slices of a network on the hosts of a Nomad cluster, through its official client.
//
// A network is the job gossip-<network>, with one allocation on each host. Its key is in the Nomad variable
// of that job, from which a template writes it into a file of mode 0600. Job and variable both name the start
// that has made them, so that nobody removes those of another.
//
//	c, err := nomad.NewClient() // from NOMAD_ADDR and the like
//	err = c.Check(ctx, job)
//	hosts, mayExist, err := c.Place(ctx, job)
//	err = c.Remove(ctx, job)
//
// gossip does this in a child process, see RunHelper.
package nomad
