package text

import "strings"

// Details are the labelled lines below a result, such as "settings: loss 2%".
type Details struct{ lines []string }

// Add appends a line, unless its text is empty. The text must be printable.
func (d *Details) Add(label, text string) {
	if text != "" {
		d.lines = append(d.lines, label+": "+text)
	}
}

// Write prints an empty line and the details, if there are any. The continuation of a long line is indented.
func (d *Details) Write(p Page) {
	if len(d.lines) == 0 {
		return
	}

	const indent = "  "
	p.Printf("\n")
	for _, line := range d.lines {
		p.Printf("%s\n", strings.Join(Wrap(line, Width-len(indent)), "\n"+indent))
	}
}
