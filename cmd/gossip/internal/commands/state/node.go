package state

import (
	"context"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/nodeargs"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/cluster"
	"gossip/internal/live/observe"
	"gossip/internal/real/client"
)

// nodeFlag is the flag --node.
type nodeFlag struct {
	arg string
	id  int // set by parse; 0 without the flag, as nodeargs.OpenOrFirst takes it
}

func (f *nodeFlag) addTo(c *running.Command, cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.arg, "node", "",
		"`ID` or name of the node to contact (default: the first that responds)")
	complete.Register(cmd, map[string]complete.Func{"node": complete.Nodes(c)})
}

func (f *nodeFlag) parse(c *running.Command) (err error) {
	if f.arg != "" {
		f.id, err = nodeargs.Parse(c, f.arg)
	}
	return err
}

// incompleteHelp is a paragraph of the help of the commands that call nodeargs.OpenForState.
const incompleteHelp = `A restarted node that cannot reach its peers may lack keys. The command then warns, and
its JSON has "incomplete":true. Without --node, it avoids such a node if it can.`

// fetchValues asks a node for the value of a key, or for all values if key is empty. The caller closes the reply.
func fetchValues(ctx context.Context, network *cluster.Network, id int, key string) (*client.Reply, error) {
	return observe.Ask(ctx, network, id, func(from *client.Client, ctx context.Context) (*client.Reply, error) {
		return from.FetchValues(ctx, key)
	})
}
