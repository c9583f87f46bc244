package everyday

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/study/render"
)

// NewStartNetwork returns the command start-network.
func NewStartNetwork(c *running.Command) *cobra.Command {
	var opts startNetworkOptions
	cmd := &cobra.Command{
		Use:   "start-network [TOPOLOGY [PARAM]]",
		Short: "Start a network",
		Long: `
Start a network in which each node is a separate process. TOPOLOGY and PARAM choose the graph, by default
random-regular with up to 3 peers per node. These are the main kinds; gossip help topologies has all:

  circular                 a ring
  random-regular [DEGREE]  every node has DEGREE random peers
  power-law [EDGES]        a few hubs, and many nodes with few peers
  turan [PARTITIONS]       every node is linked to all outside its partition
  file PATH                your own graph

[details]
The command returns when every node responds and is linked to its peers. If the start fails, no process is left running.

With gossipsub, the command then waits for the meshes. If Ctrl-C, --timeout or the death of a node disturbs that wait,
the command fails, but the network keeps running.

If the protocol is designed for more than 3 peers, the default topology has that many. --preset NAME chooses the
topology, protocol and parameters of a real system; see gossip presets.

This command cannot know the sizes of later messages, so rumor and hybrid keep the default of their parameter backoff,
whereas gossip simulate sets it to 0 unless copies can wait.

--scenario FILE starts the network that a scenario file describes, but does not run the file's workload, such as its
messages.

With --durable, the nodes keep their messages, shared state, peers and subscriptions on disk. After a stop or a reboot,
--resume restarts the network with that data and its saved settings. You can then raise --store-limit, and change
--retain and --grace. With --ports-origin 0, the nodes keep their ports while these are free. If no network of that name
is saved or set aside, --durable --resume starts a new one, so a system service needs only one command.

To run the nodes on several machines, use --slices or --on nomad; see gossip help slice.

` + exit.StatusWith(map[int]string{exit.NotRunning: "with --resume: there is no network to resume"},
			exit.TimedOut, exit.Busy),
		Example: `  gossip start-network
  gossip start-network power-law -n 32 --plot network.png
  gossip start-network random-regular 5 --latency 20ms --loss 2%
  gossip start-network circular -N second --ports-origin 0
  gossip start-network file edges.txt --protocol rumor --param fanout=2`,
		Args: cobra.ArbitraryArgs,
		PreRunE: func(cmd *cobra.Command, args []string) error {
			return opts.parse(cmd.Context(), c, args)
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			if opts.resumesSaved {
				return runResume(cmd.Context(), c, &opts)
			}
			return runStartNetwork(cmd.Context(), c, &opts)
		},
		ValidArgsFunction: complete.Topology,
	}
	opts.addFlags(cmd, c)
	return cmd
}

// parse reads the arguments, and checks the flags. If --resume finds nothing saved, the command starts the network that
// its command line describes.
func (o *startNetworkOptions) parse(ctx context.Context, c *running.Command, args []string) error {
	o.started = time.Now()
	o.Network = c.Network
	o.Progress = readyProgress(c)
	if o.ReadyTimeout < 0 {
		return problem.Usagef("--timeout cannot be negative: %v", o.ReadyTimeout).
			WithHint("omit it to use a timeout that grows with the size of the network")
	}
	if !o.resume {
		return o.parseNew(ctx, c, args)
	}

	stateDir, err := c.FindStateDir()
	if err != nil {
		return err
	}
	o.resumesSaved = stateDir.MayHaveSaved(c.Network) || !o.describesNetwork(args)
	if o.resumesSaved {
		return o.parseResume(ctx, c, args)
	}

	if !o.network.IsGiven("durable") {
		o.Durable = true // so that the same command line can resume it
	}
	return o.parseNew(ctx, c, args)
}

func runStartNetwork(ctx context.Context, c *running.Command, opts *startNetworkOptions) error {
	if opts.Durable {
		opts.StartSettings = opts.startSettings()
	}

	stateDir, err := c.FindStateDir()
	if err != nil {
		return err
	}
	if opts.placement.printJob {
		return printJob(ctx, c, stateDir, opts.StartOptions)
	}

	network, err := stateDir.Start(ctx, opts.StartOptions)
	c.EraseProgress()
	if err != nil {
		return err
	}

	if opts.resume {
		c.UnlessJSON().Note("there was no network %q to resume, so this is a new one", c.Network)
	}
	opts.network.PrintNotes(c)
	result := startNetworkResult{FileIDs: opts.Graph.FileIDs(), Preset: opts.network.Preset.Name}
	return awaitAndAnnounce(ctx, c, opts, network, result)
}

// runResume restarts a durable network.
func runResume(ctx context.Context, c *running.Command, opts *startNetworkOptions) error {
	stateDir, err := c.FindStateDir()
	if err != nil {
		return err
	}

	var before record.Network
	network, damaged, err := stateDir.Resume(ctx, cluster.ResumeOptions{
		StartOptions: opts.StartOptions,
		MovePorts:    opts.network.IsGiven("ports-origin"),
		SetAccess:    opts.network.IsGiven("open"),
		Adjust: func(saved *record.Network) error {
			before = saved.Clone()
			for _, name := range stateDir.SetAsideFrom(c.Network) {
				c.PrintNotes(note.Unusedf(
					"an earlier network %q was set aside with its data; to resume that one, use -N %s",
					c.Network, name))
			}
			if err := opts.checkUnchanged(c, *saved); err != nil {
				return err
			}
			return opts.adjustStorage(c, saved)
		},
	})
	c.EraseProgress()
	if err != nil {
		return err
	}

	if opts.open.IsSet() && network.Record().KeyFile != "" {
		c.PrintNotes(note.Unusedf("--open is ignored: the network uses TLS, and serves callers that have its key"))
	}
	hasSameAddr := func(a, b record.Node) bool { return a.Addr == b.Addr }
	if opts.PortsOrigin == 0 && !slices.EqualFunc(before.Nodes, network.Record().Nodes, hasSameAddr) {
		c.PrintNotes(note.Unusedf("the saved ports are not all free, so the nodes have new ones; list-nodes shows them"))
	}
	noteResumedFaults(c, before.Faults)
	for _, d := range damaged {
		netprint.NoteDamage(c, d.Node, d.What)
	}

	return awaitAndAnnounce(ctx, c, opts, network, startNetworkResult{Damaged: damaged})
}

// awaitAndAnnounce waits for the meshes, prints the result, and finishes the start.
func awaitAndAnnounce(ctx context.Context, c *running.Command, opts *startNetworkOptions, network *cluster.Network,
	result startNetworkResult) error {
	timeoutErr := awaitMeshes(ctx, network, opts.ReadyTimeout)
	result.ReadyMS = time.Since(opts.started).Milliseconds()
	readyErr := cmp.Or(network.Confirm(ctx, nil), timeoutErr)
	if errors.Is(readyErr, problem.NotRunning) {
		return readyErr
	}

	if err := announceStart(ctx, c, network, result, opts.foreground); err != nil {
		return err
	}
	if opts.foreground {
		if readyErr != nil && ctx.Err() == nil { // Ctrl-C stops such a network, as it does later
			c.Warn("%s", readyErr.Error())
		}
		return finishStart(ctx, c, opts, network)
	}

	finishErr := finishStart(ctx, c, opts, network)
	return cmp.Or(readyErr, finishErr)
}

// awaitMeshes waits for the meshes of a new network. It fails if that takes longer than timeout, unless timeout is 0.
func awaitMeshes(ctx context.Context, network *cluster.Network, timeout time.Duration) error {
	if timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, timeout)
		defer cancel()
	}

	network.AwaitMeshes(ctx)
	if ctx.Err() != context.DeadlineExceeded {
		return nil
	}
	return problem.Newf(problem.TimedOut, "the network is running, but its meshes have not formed within %v", timeout).
		WithHint("they keep forming; a message that is sent now may miss nodes").
		WithCommand(cluster.StopCommand("to stop the network", network.Record().Network))
}

// finishStart carries out --plot and --foreground.
func finishStart(ctx context.Context, c *running.Command, opts *startNetworkOptions, network *cluster.Network) error {
	var plotErr error
	if opts.Graph == nil && opts.plotFile.Path != "" { // a resume generates no graph
		opts.Graph, _, plotErr = network.Graph(ctx)
	}
	if plotErr == nil {
		plotErr = opts.plotFile.Save(c, network.Record(), opts.Graph, render.Options{Warn: c.WarnOnce})
	}

	if plotErr != nil {
		plotErr = fmt.Errorf("the network is running, but the plot could not be written: %w", plotErr)
		plotErr = problem.WithHint(plotErr, "the command plot draws the running network")
	} else if opts.plotFile.Path != "" {
		c.NoteWritten("the graph", opts.plotFile.Path)
	}

	if opts.foreground {
		if plotErr != nil {
			c.Warn("%s", plotErr.Error())
		}
		return stayInForeground(ctx, c, network)
	}
	return plotErr
}

// readyProgress returns a function that shows how many nodes are ready.
func readyProgress(c *running.Command) func(ready, total int) {
	show := c.Progress()
	return func(ready, total int) {
		const minNodes = 100 // a smaller network starts too fast for its progress to be seen
		if total >= minNodes && !c.WantsJSON() && !c.Quiet {
			show("%d of %s are ready", ready, text.Amount(total, "node"))
		}
	}
}
