package cli

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/live/observe"
	"gossip/internal/real/client"
)

// nodeFlag is the flag --node.
type nodeFlag struct {
	arg string
	id  int // set by parse; 0 without the flag, as openNodeOrFirst takes it
}

func (f *nodeFlag) addTo(c *cli, cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.arg, "node", "",
		"`ID` or name of the node to contact (default: the first that responds)")
	registerCompletions(cmd, map[string]completer{"node": c.completeNodes})
}

func (f *nodeFlag) parse(c *cli) (err error) {
	if f.arg != "" {
		f.id, err = c.parseNode(f.arg)
	}
	return err
}

// openNodeOrFirst opens the network, and returns the node to contact: id, or if that is 0, the first node that accepts
// a connection. It only dials, and leaves the request to the caller. Trying the request itself at one node after
// another could apply a write twice.
func (c *cli) openNodeOrFirst(ctx context.Context, id int) (int, *cluster.Network, error) {
	if id != 0 {
		network, err := c.open(id)
		return id, network, err
	}
	network, err := c.open()
	if err != nil {
		return 0, nil, err
	}

	var lastErr error
	for _, node := range network.Record().Nodes {
		conn, err := network.Dial(ctx, node.ID)
		if err == nil {
			return node.ID, network, conn.Close()
		}
		lastErr = err
	}
	return 0, nil, lastErr
}

// incompleteHelp is a paragraph of the help of the commands that call openNodeForState.
const incompleteHelp = `A restarted node that cannot reach its peers may lack keys. The command then warns, and
its JSON has "incomplete":true. Without --node, it avoids such a node if it can.`

// openNodeForState is like openNodeOrFirst, but prefers a node that has fetched the shared state.
func (c *cli) openNodeForState(ctx context.Context, id int) (int, *cluster.Network, error) {
	const searchTime = 10 * time.Second // a node that cannot reach its peers can take half of this time to reply
	first, network, err := c.openNodeOrFirst(ctx, id)
	if err != nil {
		return first, network, err
	}
	if id != 0 { // the user has chosen the node
		return first, network, nil
	}

	search, cancel := context.WithTimeout(ctx, searchTime)
	defer cancel()
	for _, node := range network.Record().Nodes {
		if node.ID < first { // openNodeOrFirst has tried this node, and got no connection
			continue
		}
		if search.Err() != nil {
			break
		}

		incomplete, err := observe.Ask(search, network, node.ID, (*client.Client).FetchState)
		if err == nil && !incomplete {
			return node.ID, network, nil
		}
	}
	return first, network, nil // no node is known to have the whole state
}

// noteIncomplete warns if a node has not fetched the shared state. It does so with -o json, too.
func (c *cli) noteIncomplete(node int, incomplete bool) {
	if incomplete {
		c.warn("the shared state of %s%d may be incomplete: it has reached no peer that has the "+
			"state since its start, or has no room for that state", text.NodePrefix, node)
	}
}

// allowNegative lets a command take a negative number such as -3 without a -- before it, if the command has called
// markSignedArgument. It puts a space before the number, so that the flag parser does not mistake it for a flag. It
// does the same for the arrow of a fault.
func allowNegative(root *cobra.Command, args []string) []string {
	cmd, _, _ := root.Find(args)
	index, ok := signedArgument(cmd)
	if !ok {
		return args
	}

	negative := regexp.MustCompile(`^-[\d.>]`)
	firstArgument := slices.Index(args, cmd.Name()) + 1
	earliest := firstArgument + index // flags may push the signed argument further to the right
	args = slices.Clone(args)
	for i := earliest; i < len(args); i++ {
		if slices.Contains(args[:i], "--") { // after --, the parser looks for no more flags
			break
		}
		name, followsFlag := strings.CutPrefix(args[i-1], "--")
		flag := cmd.Flag(name)
		isFlagValue := followsFlag && flag != nil && flag.NoOptDefVal == ""
		if negative.MatchString(args[i]) && !isFlagValue {
			args[i] = " " + args[i]
		}
	}
	return args
}

// fetchValues asks a node for the value of a key, or for all values if key is empty. The caller closes the reply.
func fetchValues(ctx context.Context, network *cluster.Network, id int, key string) (*client.Reply, error) {
	return observe.Ask(ctx, network, id, func(from *client.Client, ctx context.Context) (*client.Reply, error) {
		return from.FetchValues(ctx, key)
	})
}
