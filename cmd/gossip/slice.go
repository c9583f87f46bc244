package main

import (
	"cmp"
	"log/slog"
	"net"
	"path/filepath"

	"github.com/spf13/cobra"

	"gossip/internal/cluster"
	"gossip/internal/nodecmd"
	"gossip/internal/problem"
	"gossip/internal/secure"
)

func newSliceCommand(c *cli) *cobra.Command {
	var addr, keyFile string
	cmd := &cobra.Command{
		Use:   "slice [--listen HOST:PORT]",
		Short: "Run some nodes of a network on several machines",
		Long: `
Run a share of the nodes of a network for gossip start-network on another machine. A slice stays until
Ctrl-C or SIGTERM, and its nodes end with it. It serves one network, that of -N, and stays for its next start.

It obeys only those who prove the key of that network, by TLS 1.3. The key is the file .keys/NETWORK in the
state directory (~/.local/state/gossip), which is made if it is missing. Unless the machines share their home
directories, copy one such file to all hosts and to where you give the commands, with mode 0600.

These flags of gossip start-network put a network on other machines:

` + placementHelp() + `
With --on nomad there is no need to start slices or to copy keys. NOMAD_ADDR and the other NOMAD_* variables
say which Nomad it is. The nodes get free ports, unless --ports-origin is given. All other commands work as
they do on one machine.

` + exitStatus(exitBusy),
		Example: `  gossip slice
  gossip slice -N demo --listen 10.0.0.2:7400 --key-file demo.key
  gossip start-network random 3 -n 600 --slices hosta:7400,hostb:7400
  gossip start-network random 3 -n 3000 --on nomad --hosts 5`,
		Args: wants(),
		RunE: func(cmd *cobra.Command, _ []string) error {
			dir, err := c.findStateDir()
			if err != nil {
				return err
			}
			o := cluster.SliceOptions{Network: c.network, Log: slog.New(slog.NewTextHandler(c.err, nil))}
			if o.KeyFile, err = filepath.Abs(cmp.Or(keyFile, dir.DefaultKeyFile(c.network))); err != nil {
				return err
			}
			if created, err := secure.CreateKey(o.KeyFile); err != nil {
				return problem.Wrap(err, "make a key").WithHint("--key-file names another file")
			} else if created {
				o.Log.Info("made a new key: all hosts and commands need this one", "key_file", o.KeyFile)
			}
			listener, err := nodecmd.Listen(cmd.Context(), addr)
			if err != nil {
				return err
			}
			o.Listener = listener.(*net.TCPListener)
			return dir.RunSlice(cmd.Context(), o)
		},
	}
	cmd.Flags().StringVar(&addr, "listen", ":"+slicePort, "`address` to listen on, as host:port")
	cmd.Flags().StringVar(&keyFile, "key-file", "", "another `file` with the key")
	registerCompletions(cmd, map[string]completer{"key-file": completeFiles()})
	return cmd
}
