// Package nomad puts the slices of a network on the hosts of a Nomad cluster, through its official client.
//
// A network is the job gossip-<network>, with one allocation on each host. The TLS key of the network is in the Nomad
// variable of that job, and a template copies the key into a file of mode 0600. Each start of a network has an ID, and
// marks its job and its variable with this ID, so that no command removes what belongs to another start.
//
//	c, err := nomad.NewClient() // from NOMAD_ADDR and the like
//	err = c.Check(ctx, job)
//	hosts, mayExist, err := c.Place(ctx, job)
//	err = c.Remove(ctx, job)
//
// A command makes these calls through a Helper, which starts gossip again as a child process that calls RunHelper. The
// child removes the job if the command is killed before the network is recorded.
package nomad
