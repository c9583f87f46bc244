package inspect

import (
	"context"
	"slices"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/plotfile"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/flags"
	"gossip/internal/study/render"
)

type plotResult struct {
	Network string `json:"network"`
	File    string `json:"file"`
	Nodes   int    `json:"nodes"`
	Edges   int    `json:"edges"`
}

// plotOptions are the flags of plot.
type plotOptions struct {
	message string // the ID or text of the message whose spread is drawn; empty for the topology alone
	header  plotfile.Headings
}

// NewPlot returns the command plot.
func NewPlot(c *running.Command) *cobra.Command {
	var opts plotOptions
	var file plotfile.Graph
	cmd := &cobra.Command{
		Use:   "plot [FILE]",
		Short: "Plot the network, or how a message spread",
		Long: `
Plot the current topology of the network: the nodes and the links between them. The plot is written to FILE, by
default <network>.svg in the current directory.

Nodes with many peers are drawn larger. A node that has crashed or does not respond is drawn hollow, and its links
are faint and dashed.

With --message, the plot shows how one message spread. A node's color shows the number of hops that the
message took to reach it, and nodes that do not have the message are hollow. A node that has forwarded the message,
and has since been removed, crashed, paused or restarted, is dashed. Its link is colored only if the first copy of
another node came through it.

The extension of FILE selects an image, or an export of the graph:

  .svg .png .pdf              image
  .csv .tsv .txt              edge list
  .dot .gexf .gml .graphml    graph data for other tools
  .json                       node-link JSON of NetworkX and D3

[details]
An export has only the live nodes, labeled with their names if they have any. Add .gz to the extension to compress
it. gossip start-network file FILE starts a network from any export.

If FILE exists, it is kept as FILE~, unless it is an image or an unedited export. The flags --plot and --trace of other
commands follow the same rule.

` + exit.Status(exit.TimedOut, exit.NotRunning, exit.NoSuchNode),
		Example: `  gossip plot
  gossip plot --message "Hello World" spread.pdf
  gossip plot -N demo demo.gexf`,
		Args: syntax.Wants("[file]"),
		PreRunE: func(_ *cobra.Command, args []string) (err error) {
			file, err = opts.parse(c, args)
			return err
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runPlot(cmd.Context(), c, opts, file)
		},
		ValidArgsFunction: complete.ByPosition(complete.Files(plotfile.GraphEndings()...)),
	}

	cmd.Flags().Var(flags.Text(&opts.message, "", "a message ID or text"), "message",
		"plot how this `message` spread, given by its ID or its text")
	opts.header.AddFlags(cmd.Flags())
	return cmd
}

// parse returns the file that the arguments name, and checks that the flags fit its format.
func (o plotOptions) parse(c *running.Command, args []string) (plotfile.Graph, error) {
	target := plotfile.GraphFlag(plotfile.DefaultName)
	if len(args) > 0 {
		if err := target.Set(args[0]); err != nil {
			return plotfile.Graph{}, problem.Usagef("FILE is empty: %v", err).
				WithHint("omit FILE to write <network>.svg")
		}
	}
	file, err := target.File(c.Network)
	if err != nil {
		return file, err
	}

	isExport := file.Export != ""
	if isExport && o.message != "" {
		return file, problem.Usagef("--message requires an image format, but %q is graph data", file.Path).
			WithHint("use .svg, .png or .pdf").
			WithCommand(problem.NewCommand("to print the tree as data", "trace", "-o", "dot").WithText(o.message))
	}
	if isExport && o.header != (plotfile.Headings{}) {
		return file, problem.Usagef("--title and --subtitle require an image format, but %q is graph data", file.Path).
			WithHint("use .svg, .png or .pdf")
	}
	return file, nil
}

func runPlot(ctx context.Context, c *running.Command, opts plotOptions, file plotfile.Graph) error {
	network, err := c.Open()
	if err != nil {
		return err
	}
	graph, stalled, err := network.Graph(ctx)
	if err != nil {
		return err
	}

	var dead []int
	if file.Export == "" {
		graph, dead, err = withDeadNodes(graph, network.Current(ctx).Record())
		if err != nil {
			return err
		}
	}

	var drawing render.Options
	if opts.message != "" {
		drawing, graph, err = drawSpread(ctx, network, opts.message, graph)
		if err != nil {
			return err
		}
	}
	drawing.Hollow = slices.Concat(stalled, dead)
	drawing.Title = opts.header.Title.Or(drawing.Title)
	drawing.Subtitle = opts.header.Subtitle.Or(drawing.Subtitle)
	drawing.Warn = c.WarnOnce
	if err := file.Save(c, network.Record(), graph, drawing); err != nil {
		return err
	}

	if c.WantsJSON() {
		result := plotResult{Network: c.Network, File: file.Path, Nodes: graph.Len(), Edges: graph.EdgeCount()}
		return c.PrintJSON(result)
	}
	c.Printf("Gossip network plotted to %s (%s, %s)\n", text.Printable(file.Path),
		text.Amount(graph.Len(), "node"), text.Amount(graph.EdgeCount(), "edge"))
	return nil
}
