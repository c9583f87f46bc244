package fault

import (
	"strings"

	"gossip/internal/base/text"
)

// Help describes all kinds of fault, for the help of a command.
func Help() string {
	var b strings.Builder
	for _, k := range Kinds() {
		b.WriteString(k.help())
	}

	b.WriteString("\nNODES\n" + paragraph("Node IDs and ranges (3,7,10..20), a percentage (30%), a count "+
		"(5 nodes), or all. A percentage or a count selects at random, by the seed, among the nodes that are "+
		"live at that time."))
	b.WriteString(paragraph("In gossip simulate and gossip run, a random choice avoids the origins, the nodes that " +
		"publish messages or write keys. A single origin is never chosen. If there are several, they are chosen " +
		"only when no other nodes are left."))
	b.WriteString(paragraph("The faults drop, corrupt and lie choose among the nodes that are still honest. " +
		"--from random and --from all then publish only at the nodes that were not chosen."))
	b.WriteString(paragraph("With hubs (10% hubs, 5 hubs), a percentage or a count selects the nodes with the most " +
		"peers in the topology, and the seed breaks ties. With a membership, only the initial peers count. Such " +
		"an attack can hit any node, so --from defaults to random and uses only the other nodes. " +
		"10% random and 5 random mean the same as 10% and 5 nodes."))
	b.WriteString(paragraph("In a running network, all and rest include the nodes that are added later."))
	b.WriteString(paragraph(`The nodes of a graph file also have names (Berlin,"New York"); see gossip help ` +
		"node-names."))

	b.WriteString("TIME\n" + paragraph("A duration (2s, 150ms), counted from the start of the run or of "+
		"the gossip fault command. In the synchronous model it is a number of rounds (3). A fault without "+
		"a start time begins immediately, and one without an end time stays active."))

	b.WriteString("Repetition\n" + paragraph(`"for TIME every TIME" repeats any fault that has a duration, with the `+
		`same nodes. It ends at "to", or else as churn does.`))
	b.WriteString("    'cut 7 <-> rest for 5s every 30s from 1m to 11m'\n")

	b.WriteString("Sweeps\n" + paragraph("In gossip simulate and gossip run, every number can be a list or a "+
		"range, and becomes a column of the results and an axis of the plot. 3,7 and 3..7 select several "+
		"nodes; to sweep over a node ID, write a range with a step (3..7:1). The list random,hubs compares "+
		"failures with an attack."))
	b.WriteString("    'crash 0..50%:10%', 'crash 1,2,4 nodes', 'pause 7 at 1s for 0s..8s:2s',\n")
	b.WriteString("    'crash 0..20%:5% random,hubs'\n")
	return b.String()
}

// help returns the synopsis, the description and the examples of a kind.
func (k Kind) help() string {
	doc := k.Doc
	if (Fault{Kind: k.Name}).MayHaveEffect(DelaysPackets) {
		doc += " Not available in the synchronous model, which has no latency."
	}

	// While the examples are wrapped, their spaces are non-breaking, so that each example stays on one line.
	var examples []string
	for _, example := range k.Examples {
		examples = append(examples, "'"+strings.ReplaceAll(example, " ", text.NoBreak)+"'")
	}
	wrapped := paragraph(strings.Join(examples, ", "))

	return k.Synopsis + "\n" + paragraph(doc) + strings.ReplaceAll(wrapped, text.NoBreak, " ")
}

// paragraph wraps and indents a text.
func paragraph(prose string) string {
	const indent, width = "    ", 78
	lines := text.Wrap(prose, width-len(indent))
	return indent + strings.Join(lines, "\n"+indent) + "\n"
}
