package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/files/nodename"
	"gossip/internal/live/observe"
	"gossip/internal/model/flags"
	"gossip/internal/study/render"
)

type plotResult struct {
	Network string `json:"network"`
	File    string `json:"file"`
	Nodes   int    `json:"nodes"`
	Edges   int    `json:"edges"`
}

func newPlotCommand(c *cli) *cobra.Command {
	var message string
	var header headings
	cmd := &cobra.Command{
		Use:        "plot [FILE]",
		Short:      "Plot the network, or how a message spread",
		SuggestFor: []string{"draw", "topology"},
		Long: `
Plot the current topology of the network: the live nodes and the links between them. A node that does not
respond is drawn hollow. Names from a graph file are written beside the nodes where they fit, and are the
labels of exported nodes.

With --message, the plot shows how one message spread. A node's color shows the number of hops that the
message took to reach it, and nodes that do not have the message are hollow.

The plot is written to FILE, by default <network>.svg in the current directory. The file extension selects
the format:

  .svg .png .pdf              image
  .csv .tsv .txt              edge list
  .dot .gexf .gml .graphml    graph data for other tools
  .json                       node-link JSON of NetworkX and D3

[details]
"start-network file" can read every edge list and graph data file again. Add .gz to the extension to compress
such a file.

` + exitStatus(exitTimedOut, exitNotRunning, exitNoSuchNode),
		Example: `  gossip plot
  gossip plot --message "Hello World" spread.pdf
  gossip plot -N demo demo.gexf`,
		Args: wants("[file]"),
		RunE: func(cmd *cobra.Command, args []string) error {
			target := plotFlag(plotDefault)
			if len(args) > 0 {
				if err := target.Set(args[0]); err != nil {
					return problem.Usagef("FILE is empty: %v", err).
						WithHint("omit FILE to write <network>.svg")
				}
			}
			file, err := target.graphFile(c.network)
			if err != nil {
				return err
			}
			if message != "" && file.export != "" {
				return problem.Usagef("--message requires an image format, but %q is graph data", file.path).
					WithHint("use .svg, .png or .pdf, or export the tree with gossip trace MESSAGE -o dot")
			}
			if header != (headings{}) && file.export != "" {
				return problem.Usagef("--title and --subtitle require an image format, but %q is graph data",
					file.path).WithHint("use .svg, .png or .pdf")
			}
			network, err := c.open()
			if err != nil {
				return err
			}
			graph, stalled, err := network.Graph(cmd.Context())
			if err != nil {
				return err
			}
			options := render.Options{Hollow: stalled}
			if message != "" {
				traced, err := observe.Trace(cmd.Context(), network, message)
				if err != nil {
					return err
				}
				options = spreadOptions(traced, network.Record().Names())
			}
			options.Title, options.Subtitle = header.title.or(options.Title), header.subtitle.or(options.Subtitle)
			options.Warn = c.warnOnce
			if err := file.save(network.Record(), graph, options); err != nil {
				return err
			}
			if c.wantsJSON() {
				return c.printJSON(plotResult{c.network, file.path, graph.Len(), graph.EdgeCount()})
			}
			c.printf("Gossip network plotted to %s (%s, %s)\n", text.Printable(file.path),
				text.Amount(graph.Len(), "node"), text.Amount(graph.EdgeCount(), "edge"))
			return nil
		},
		ValidArgsFunction: completeFirst(completeFiles(graphFileEndings()...)),
	}
	cmd.Flags().Var(flags.Text(&message, "", "a message ID or text"), "message",
		"plot how this `message` spread, given by its ID or its text")
	header.addFlags(cmd.Flags())
	return cmd
}

// spreadOptions say how to draw the way of a message.
func spreadOptions(t observe.Traced, names nodename.Table) render.Options {
	o, last := render.Options{Deliveries: make(map[int]render.Delivery), LastHop: t.LDH}, observe.Moment{}
	for _, d := range t.Deliveries {
		o.Deliveries[d.Node], last = render.Delivery{From: d.From, Hop: d.Hop}, d.Moment
	}
	o.Title = fmt.Sprintf(`"%s" from node %s`, text.Printable(text.Excerpt(t.Text, 200)),
		text.Page{Label: names.Label}.Node(t.Origin))
	o.Subtitle = fmt.Sprintf("Reached %d of %s in %s, %s", t.Reached, text.Amount(t.Nodes, "node"),
		text.Amount(t.LDH, "hop"), text.ShortTime(last.At()))
	return o
}
