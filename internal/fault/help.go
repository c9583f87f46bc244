package fault

import (
	"strings"

	"gossip/internal/human"
)

// Help describes all kinds of fault, for the help of a command.
func Help() string {
	var b strings.Builder
	for _, k := range Kinds() {
		doc := k.Doc
		if k.Timed {
			doc += "; not in the synchronous model, where nothing takes any time"
		}
		b.WriteString(k.Synopsis + "\n" + paragraph(doc))
		b.WriteString("    '" + strings.Join(k.Examples, "', '") + "'\n")
	}
	b.WriteString("\nNODES\n" + paragraph("ids and ranges (3,7,10..20), "+
		"a share of the nodes that live at that time, drawn by the seed (30%), or all"))
	b.WriteString("TIME\n" + paragraph("a duration since the start of the run, or since the command gossip fault "+
		"(2s, 150ms); in the synchronous model a number of rounds (3); "+
		"without a beginning a fault is there at once, and without an end it stays"))
	return b.String()
}

// paragraph wraps and indents a text.
func paragraph(text string) string {
	const indent, width = "    ", 78
	return indent + strings.Join(human.Wrap(text, width-len(indent)), "\n"+indent) + "\n"
}
