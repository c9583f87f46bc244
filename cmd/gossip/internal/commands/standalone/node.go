package standalone

import (
	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/netspec"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/model/settings"
	"gossip/internal/study/scenario"
)

// NewNode returns the command node.
func NewNode(c *running.Command) *cobra.Command {
	o := nodecmd.NewOptions()
	var preset scenario.PresetUse
	cmd := &cobra.Command{
		Use:   "node --id ID --listen HOST:PORT [--peer ID=HOST:PORT]...",
		Short: "Run one node in the foreground",
		Long: `
Run a single node in the foreground, by hand or under a process manager. The node logs to standard error. On
SIGTERM, Ctrl-C or a /STOP request, it forwards the messages that it has accepted and then exits.

Each node needs its own ID. Two nodes are linked when each lists the other with --peer, and both must use the
same protocol. A peer's weight defaults to 1, and matters only with the parameter peers=weighted.

With a --membership protocol, one running --peer is enough as a seed node to join the network. Nodes that
share a --key-file also use UDP.

Give each network its own --run token, and pass it to all of its nodes. Nodes link only if their tokens are equal.
Without tokens, two networks that use a membership can merge by accident, with their messages and shared state: it
is enough that a node of one reuses an address of the other.

With --signed, the node signs its messages and rejects all copies without a valid signature. All nodes of the
network need the flag; gossip create-keys makes their keys.

On a loopback address, the node accepts only the user who runs it, and root. On any other address, callers must
authenticate over TLS with the key in --key-file, and the node does not use UDP. It also requires TLS if the
system cannot identify callers, as on macOS.

With --open, the node accepts any caller. GOSSIP_OPEN=1 has the same effect, but only on a loopback address.

` + exit.StatusWith(map[int]string{exit.Busy: "busy: the port or the node ID is in use"}),
		Example: `  gossip node --id 1 --listen 127.0.0.1:9001 --run lab1 --peer 2=127.0.0.1:9002
  gossip node --id 2 --listen 127.0.0.1:9002 --run lab1 --peer 1=127.0.0.1:9001
  gossip node --id 3 --listen 127.0.0.1:9003 --run lab2 --membership swim
  gossip node --id 4 --listen 127.0.0.1:9004 --run lab2 --membership swim \
    --peer 3=127.0.0.1:9003
  gossip node --id 5 --listen 127.0.0.1:9005 --run lab3 --protocol averaging \
    --value 36.6`,
		Args: syntax.Wants(),
		PreRunE: func(*cobra.Command, []string) error {
			if err := preset.SetFlags(o.Settings); err != nil {
				return err
			}
			preset.SetParams()
			netspec.NotePreset(c, &preset, nil)
			return o.Check()
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			o.Network = c.Network
			o.StateDir = c.StateDir
			return o.Run(cmd.Context(), c.Err)
		},
	}

	o.AddFlags(cmd.Flags())
	cmd.Flags().Var(scenario.PresetVar(&preset.Preset), "preset",
		"`name` of a real system whose protocol, membership and parameters to use; "+
			"other flags override it; see gossip presets")
	complete.Register(cmd, map[string]complete.Func{"preset": complete.Presets})
	complete.RegisterProtocolFlags(cmd)

	for _, name := range nodecmd.RequiredFlags() {
		_ = cmd.MarkFlagRequired(name) // it fails only if the flag does not exist
	}
	settings.MarkEveryday(cmd.Flags(), "id", "listen", "peer")
	return cmd
}
