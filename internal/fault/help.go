package fault

import (
	"strings"

	"gossip/internal/text"
)

// Help describes all kinds of fault, for the help of a command.
func Help() string {
	var b strings.Builder
	for _, k := range Kinds() {
		doc := k.Doc
		if k.Timed {
			doc += " Not available in the synchronous model, which has no latency."
		}
		b.WriteString(k.Synopsis + "\n" + paragraph(doc))
		b.WriteString("    '" + strings.Join(k.Examples, "', '") + "'\n")
	}
	b.WriteString("\nNODES\n" + paragraph("Node IDs and ranges (3,7,10..20), a percentage (30%), or all. A "+
		"percentage selects at random, by the seed, among the nodes that are live at that time."))
	b.WriteString("TIME\n" + paragraph("A duration (2s, 150ms), counted from the start of the run or of "+
		"the gossip fault command. In the synchronous model it is a number of rounds (3). A fault without "+
		"a start time begins immediately, and one without an end time stays active."))
	return b.String()
}

// paragraph wraps and indents a text.
func paragraph(prose string) string {
	const indent, width = "    ", 78
	return indent + strings.Join(text.Wrap(prose, width-len(indent)), "\n"+indent) + "\n"
}
