package standalone

import (
	"cmp"
	"context"
	"log/slog"
	"net"
	"path/filepath"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/cluster/slice"
	"gossip/internal/cluster/statedir"
	"gossip/internal/real/keytls"
)

// NewSlice returns the command slice.
func NewSlice(c *running.Command) *cobra.Command {
	var addr, keyFile string
	cmd := &cobra.Command{
		Use:   "slice [--listen HOST:PORT]",
		Short: "Host part of a network that spans several machines",
		Long: `
Run a slice: a server that runs some of a network's nodes on this machine. Start a slice on each host, and
then run gossip start-network --slices with the list of hosts. All other commands then work as they do on a
single machine.

A slice serves one network, the one named by -N, and remains available for the next start when that network
is stopped. It runs until Ctrl-C or SIGTERM, and its nodes exit with it.

A slice accepts only clients that have the network's key. It generates the key if the default key file does not
exist. Unless the machines share a home directory, copy one key file, with mode 0600, to every host and to the
machine where you run the commands.

With gossip start-network --on nomad --hosts N, you do not need to start slices or copy keys. NOMAD_ADDR and
the other NOMAD_* environment variables select the Nomad cluster.

` + exit.Status(exit.Busy),
		Example: `  gossip slice
  gossip slice -N demo --listen 10.0.0.2:7400 --key-file demo.key
  gossip start-network random-regular 3 -n 600 --slices hosta:7400,hostb:7400
  gossip start-network random-regular 3 -n 3000 --on nomad --hosts 5`,
		Args:    syntax.Wants(),
		PreRunE: func(*cobra.Command, []string) error { return nodecmd.CheckListen(addr) },
		RunE:    func(cmd *cobra.Command, _ []string) error { return runSlice(cmd.Context(), c, addr, keyFile) },
	}

	cmd.Flags().StringVar(&addr, "listen", ":"+slice.DefaultPort, "`address` to listen on, as HOST:PORT")
	cmd.Flags().StringVar(&keyFile, "key-file", "",
		"`file` with the network key (default: .keys/NETWORK in the state directory)")
	complete.Register(cmd, map[string]complete.Func{"key-file": complete.Files()})
	return cmd
}

func runSlice(ctx context.Context, c *running.Command, addr, keyFile string) error {
	dir, err := c.FindStateDir()
	if err != nil {
		return err
	}
	o := slice.Options{
		Dir: statedir.NetworkDir{Root: dir.Path, Network: c.Network, Warn: c.WarnOnce},
		Log: slog.New(slog.NewTextHandler(c.Err, nil)),
	}

	keyFile = cmp.Or(keyFile, dir.DefaultKeyFile(c.Network))
	if o.KeyFile, err = filepath.Abs(keyFile); err != nil {
		return err
	}
	created, err := keytls.CreateKey(o.KeyFile)
	if err != nil {
		return problem.Wrap(err, "create the key file").WithHint("choose another file with --key-file")
	}
	if created {
		o.Log.Info("made a new key: all hosts and commands need this one", "key_file", o.KeyFile)
	}

	listener, err := nodecmd.Listen(ctx, addr)
	if err != nil {
		return err
	}
	o.Listener = listener.(*net.TCPListener)
	return slice.Run(ctx, o)
}
