package everyday

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/cluster"
	"gossip/internal/cluster/nomad"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/slice"
	"gossip/internal/model/flags"
	"gossip/internal/real/node"
)

// placementArgs are the flags that put a network on other machines.
type placementArgs struct {
	slices    []string
	keyFile   string
	scheduler string // the value of --on
	job       record.Job
	printJob  bool
}

func (p *placementArgs) addFlags(cmd *cobra.Command) {
	fs := cmd.Flags()
	fs.Func("slices", "run the nodes on these `hosts`, a comma-separated list of HOST[:PORT]; "+
		"each must be running gossip slice", p.addSlices)
	fs.StringVar(&p.keyFile, "key-file", "",
		"`file` with the network key, for --slices (default: .keys/NETWORK in the state directory)")

	fs.Func("on", "run the nodes on machines chosen by this `scheduler`; only nomad is supported, "+
		"and it requires --hosts", func(name string) error {
		p.scheduler = name
		if name != "nomad" {
			return errors.New("it must be nomad; with another scheduler, run gossip slice and use --slices")
		}
		return nil
	})
	fs.Var(flags.Int(&p.job.Hosts, 0, 1, 10_000), "hosts", "`number` of machines to use with --on nomad")
	fs.StringVar(&p.job.NodePool, "node-pool", "",
		"Nomad node `pool` to take the machines from, for --on nomad (default: the pool named default)")
	fs.StringVar(&p.job.Program, "program", "",
		"`path` of the gossip executable on the machines, for --on nomad (default: the same path as here)")
	fs.Var(flags.Size(&p.job.MemoryBytes, 0), "host-memory",
		"memory to reserve on each machine, for --on nomad, such as 2GiB; at least 10MiB "+
			"(default: an estimate)")
	fs.BoolVar(&p.printJob, "print-job", false,
		"with --on nomad, print the Nomad job as JSON instead of starting the network")

	for _, localFlag := range []string{"host", "open"} { // these apply only to a network on this machine
		syntax.MarkExclusive(cmd, "slices", "on", localFlag)
	}
	complete.Register(cmd, map[string]complete.Func{"on": complete.Words("nomad"), "key-file": complete.Files()})
}

// addSlices reads a list of HOST[:PORT].
func (p *placementArgs) addSlices(list string) error {
	for addr := range strings.SplitSeq(list, ",") {
		addr = strings.TrimSpace(addr)
		lacksPort := !strings.Contains(addr, ":") || net.ParseIP(addr) != nil // a bare IPv6 address has colons too
		if lacksPort {
			addr = net.JoinHostPort(addr, slice.DefaultPort)
		}
		if host, _, _ := net.SplitHostPort(addr); host == "" || node.CheckAddr(addr) != nil {
			return errors.New("it must be a comma-separated list of HOST[:PORT], such as hosta,hostb:7401")
		}
		if slices.Contains(p.slices, addr) {
			return fmt.Errorf("%s is listed twice", addr)
		}
		p.slices = append(p.slices, addr)
	}
	return nil
}

// parse checks that the flags fit together, and returns the placement that they describe. The zero Placement means this
// machine.
func (p *placementArgs) parse(c *running.Command, given func(flag string) bool) (cluster.Placement, error) {
	none := cluster.Placement{}
	for _, name := range []string{"hosts", "node-pool", "program", "host-memory", "print-job"} {
		if given(name) && p.scheduler == "" {
			return none, problem.Usagef("--%s requires --on nomad", name).WithHint("gossip help slice")
		}
	}

	switch {
	case given("key-file") && p.slices == nil:
		return none, problem.Usagef("--key-file requires --slices").
			WithHint("omit --key-file: without --slices, a new key is generated when one is needed")
	case p.scheduler != "" && p.job.Hosts == 0:
		return none, problem.Usagef("--on nomad requires the number of machines").
			WithHint("add --hosts 3").Lacking("--hosts", "3")
	case p.scheduler != "":
		return cluster.Placement{Job: &p.job}, nomad.CheckOptions(p.job)
	case p.slices == nil:
		return none, nil
	}

	dir, err := c.FindStateDir()
	if err != nil {
		return none, err
	}
	keyFile, err := filepath.Abs(cmp.Or(p.keyFile, dir.DefaultKeyFile(c.Network)))
	return cluster.Placement{Slices: p.slices, KeyFile: keyFile}, err
}

// printJob prints the Nomad job that would start a network, for --print-job.
func printJob(ctx context.Context, c *running.Command, dir cluster.StateDir, o cluster.StartOptions) error {
	job, err := dir.PrintJob(ctx, o)
	if err != nil {
		return err
	}
	out := json.NewEncoder(c.Out)
	out.SetIndent("", "  ")
	return out.Encode(job)
}
