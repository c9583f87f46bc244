package nodecmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/base/version"
	"gossip/internal/cluster/handover"
	"gossip/internal/cluster/record"
)

const usage = `Usage: gossip-node --id ID --listen HOST:PORT [--peer ID=HOST:PORT]...

Run a single node in the foreground. gossip starts this program once per node
of a network. It is equivalent to gossip node but uses less memory; see
gossip help node for details.

Example:
  gossip-node --id 2 --listen 127.0.0.1:9002 --run lab1 --membership swim \
    --peer 1=127.0.0.1:9001

Flags:
`

// Main is the program gossip-node. It returns the exit code.
func Main(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	err := parseAndRun(ctx, args, stdout, stderr)
	if err == nil {
		return 0
	}

	kind, hint := problem.KindOf(err), problem.HintOf(err)
	if kind == problem.Invalid {
		hint = cmp.Or(hint, handover.NodeProgram+" --help")
	}
	text.WriteError(stderr, err.Error(), hint, text.NoWrap)
	return kind.ExitCode()
}

func parseAndRun(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	o := NewOptions()
	flags := pflag.NewFlagSet(handover.NodeProgram, pflag.ContinueOnError)
	flags.SortFlags = false
	flags.Usage = func() {}
	o.AddFlags(flags)
	flags.StringVarP(&o.Network, "network", "N", cmp.Or(os.Getenv("GOSSIP_NETWORK"), "default"),
		"`name` of the network; can also be set with GOSSIP_NETWORK")
	showVersion := flags.Bool("version", false, "print the version")

	err := flags.Parse(args)
	switch {
	case errors.Is(err, pflag.ErrHelp):
		_, err = fmt.Fprint(stdout, usage, flags.FlagUsagesWrapped(text.Width))
		return err
	case err != nil:
		return problem.AsUsage(err)
	case *showVersion:
		_, err = fmt.Fprintln(stdout, handover.NodeProgram, version.Current())
		return err
	case flags.NArg() > 0:
		return problem.Usagef("unexpected argument %q for %s", flags.Arg(0), handover.NodeProgram)
	}

	for _, name := range RequiredFlags() {
		if !flags.Changed(name) {
			return problem.Usagef("%s needs --%s", handover.NodeProgram, name)
		}
	}
	if err := record.ValidName(o.Network); err != nil {
		return err
	}
	if err := o.Check(); err != nil {
		return err
	}
	return o.Run(ctx, stderr)
}
