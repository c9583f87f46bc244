package inspect

import (
	"context"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/nodeargs"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/ring"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/model/flags"
	"gossip/internal/plugin/catalog"
)

// locateOptions are the arguments and flags of locate.
type locateOptions struct {
	query   wire.LocateRequest
	nodes   string // the nodes to ask, from --node; empty for all nodes
	ownedBy string // the node of --owned-by; empty without that flag
	waits   bool
	timeout time.Duration

	// parse sets these fields.
	asked      []int // the IDs in nodes; nil for all nodes
	owner      int   // the ID of ownedBy; 0 without that flag
	hasTimeout bool  // the user has given --timeout, so it is not extended
}

// NewLocate returns the command locate.
func NewLocate(c *running.Command) *cobra.Command {
	var opts locateOptions
	cmd := &cobra.Command{
		Use:   "locate [KEY]... [--owned-by NODE] [--wait]",
		Short: "Show where each node places a key on the ring",
		Long: `
Show which nodes are responsible for each KEY under consistent hashing, as in Dynamo. The command asks all nodes,
groups them by their answers, and names those that do not answer. It stores and reads no values. The network must
have been started with --membership ` + text.Or(catalog.MembershipsWithTokens()) + `.

Each node owns some tokens, which are positions on a ring of hash values, and gossips them. A key belongs to the
node with the next token clockwise from the key's hash. That node and the next different ones, --replicas in all,
are the key's preference list.

A node that is down keeps its tokens and stays in the list; the next live node after the list stands in for it. Only
add-node and remove-node move keys, and nodes disagree until the change has reached them all.

Without a KEY, the command compares the whole ring. For each node it shows the fraction of all keys that it owns,
the fraction that it stores as any of the replicas, and a key that it owns. --owned-by finds such a key and
locates it, for example one that moves to a new node.

With --wait, the command asks until all nodes that answer agree, also on which nodes are down. It prints each change:
"split 8:3" means that 8 nodes give the answer that appeared first, and 3 give a newer one. Without --wait,
disagreement is no error.

` + exit.StatusWith(map[int]string{
			exit.GoalMissed: "goal not met: with --wait, the nodes did not agree in time",
			exit.TimedOut:   "timeout: none of the nodes responded",
		}, exit.NotRunning, exit.NoSuchNode),
		Example: `  gossip locate cart:17 cart:18
  gossip locate cart:17 --node 4 --replicas 5 -o json
  gossip locate
  gossip add-node && gossip locate --owned-by 17 --wait`,
		Args: cobra.ArbitraryArgs,
		PreRunE: func(cmd *cobra.Command, args []string) error {
			return opts.parse(c, cmd.Flags(), args)
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runLocate(cmd.Context(), c, opts)
		},
	}

	fs := cmd.Flags()
	fs.Var(flags.Int(&opts.query.Replicas, ring.DefaultReplicas, 1, gossip.MaxNodeID), "replicas",
		"`number` of nodes in a preference list")
	fs.Var(flags.Text(&opts.nodes, "", "a list of nodes"), "node",
		"ask only these `nodes`, such as 4 or 1..5,9 (default: all)")
	fs.Var(flags.Text(&opts.ownedBy, "", "a node"), "owned-by", "find a key that this `node` owns, and locate it")
	fs.BoolVar(&opts.waits, "wait", false, "ask until the nodes agree")
	fs.DurationVar(&opts.timeout, "timeout", time.Minute, "with --wait, the maximum time to wait")

	completeOwner := func(cmd *cobra.Command, _ []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
		return complete.Nodes(c)(cmd, nil, word) // pass no arguments: those of locate are keys, not nodes
	}
	complete.Register(cmd, map[string]complete.Func{"node": complete.NodeList(c), "owned-by": completeOwner})
	return cmd
}

// parse reads the arguments, and checks the flags.
func (o *locateOptions) parse(c *running.Command, given *pflag.FlagSet, keys []string) (err error) {
	o.query.Keys = keys
	o.hasTimeout = given.Changed("timeout")
	if err := syntax.CheckWait(given, o.waits, o.timeout); err != nil {
		return err
	}

	if o.ownedBy != "" {
		// --owned-by adds a key later. It counts toward the limit on the number of keys, so check a placeholder for it.
		keys = append(slices.Clone(keys), "key")
	}
	if err := wire.CheckRingKeys(keys); err != nil {
		return problem.AsUsage(err)
	}

	if o.nodes != "" && o.nodes != "all" {
		if o.asked, err = nodeargs.ParseList(c, o.nodes); err != nil {
			return err
		}
	}
	if o.ownedBy != "" {
		o.owner, err = nodeargs.Parse(c, o.ownedBy)
	}
	return err
}

func runLocate(ctx context.Context, c *running.Command, opts locateOptions) error {
	network, err := openRing(c, opts.asked)
	if err != nil {
		return err
	}
	if opts.owner != 0 {
		key, err := findOwnedKey(ctx, network, opts.owner)
		if err != nil {
			return err
		}
		opts.query.Keys = append(opts.query.Keys, key)
	}

	ask := observe.CompareRings(opts.asked, opts.query.Replicas)
	if len(opts.query.Keys) > 0 {
		ask = observe.Locate(opts.asked, opts.query)
	}

	if opts.waits {
		if !opts.hasTimeout {
			rec := network.Record()
			opts.timeout += observe.LatencyAllowance(rec, rec.Nodes[0].ID)
		}
		return awaitAgreement(ctx, c, network, ask, opts.timeout)
	}
	answers, err := ask(ctx, network)
	if err != nil {
		return err
	}
	return c.PrintFor(network.Record(), answers)
}

// openRing opens the network, which must have the given nodes, and a membership with tokens.
func openRing(c *running.Command, nodes []int) (*cluster.Network, error) {
	network, err := c.Open(nodes...)
	if err != nil {
		return nil, err
	}

	if rec := network.Record(); !rec.HasTokens() {
		return nil, problem.Usagef("network %q has no ring: its membership has no tokens", rec.Network).
			WithHint("start a network that has them, such as one with --membership " +
				catalog.MembershipsWithTokens()[0])
	}
	return network, nil
}

// findOwnedKey returns a key that belongs to a node.
func findOwnedKey(ctx context.Context, network *cluster.Network, owner int) (string, error) {
	if err := network.CheckNode(owner); err != nil {
		return "", err
	}
	return observe.KeyOwnedBy(ctx, network, owner)
}

// awaitAgreement repeats a question until the nodes agree, and prints their last answers. In text output, it first
// prints their initial answers if these disagree, and then each change as it happens.
func awaitAgreement(ctx context.Context, c *running.Command, network *cluster.Network, ask observe.Question,
	timeout time.Duration) error {
	page := c.PageFor(network.Record())
	showAtOnce := func(write func(text.Page) error, suffix string) {
		if !c.WantsJSON() {
			_ = write(page) // the last flush returns the error again
			c.Printf("%s", suffix)
			_ = c.Flush()
		}
	}

	hasChanged := false
	answers, waitErr := observe.Await(ctx, network, ask, observe.AwaitOptions{
		Timeout:  timeout,
		Disagree: func(first observe.Answers) { showAtOnce(first.WriteGroups, "\n") },
		Changed: func(change observe.Change) {
			showAtOnce(change.WriteText, "")
			hasChanged = true
		},
	})
	if answers == nil {
		return waitErr
	}

	// If the wait has failed and no answer has changed, the text output already shows the current answers.
	isAlreadyPrinted := !c.WantsJSON() && waitErr != nil && !hasChanged
	if isAlreadyPrinted {
		return waitErr
	}

	if !c.WantsJSON() && hasChanged {
		c.Printf("\n") // separate the last answers from the list of changes
	}
	if err := c.PrintFor(network.Record(), answers); err != nil {
		return err
	}
	return waitErr
}
