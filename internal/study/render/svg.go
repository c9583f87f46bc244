package render

import (
	"bufio"
	"cmp"
	"encoding/xml"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

func (f *figure) writeSVG(w io.Writer) error {
	out := bufio.NewWriter(w)
	openSVG(out, f.page, "path{stroke-linejoin:round}\n")
	for _, s := range f.shapes {
		s.writeSVG(out)
	}
	for _, l := range f.lines {
		l.writeSVG(out)
	}
	fmt.Fprintln(out, "</svg>")
	return out.Flush() // a bufio.Writer keeps its first error until here
}

// openSVG writes the beginning of a document: its size, its title and description for screen readers, and
// the style sheet, with the given additional rules.
func openSVG(out *bufio.Writer, p page, rules string) {
	width, height := decimal(p.width), decimal(p.height)
	fmt.Fprintf(out, `<svg xmlns="http://www.w3.org/2000/svg" width="%s" height="%s" `+
		`viewBox="0 0 %s %s" role="img" aria-labelledby="title desc">`+"\n",
		p.length(p.width), p.length(p.height), width, height)
	fmt.Fprintf(out, `<title id="title">%s</title>`+"\n"+`<desc id="desc">%s</desc>`+"\n",
		escape(p.name), escape(p.summary))
	fmt.Fprint(out, "<style>\n.paper{fill:#FFFFFF}\n",
		"text{font-family:Helvetica, Arial, 'Liberation Sans', sans-serif}\n", rules, "</style>\n")
	fmt.Fprintf(out, `<rect class="paper" width="%s" height="%s"/>`+"\n", width, height)
}

// length formats the length of a side of the page in the unit of page.size. Without a size, the length has no unit.
func (p page) length(units float64) string {
	return decimal(units/cmp.Or(p.size.points(), 1)) + p.size.Unit
}

func (s shape) writeSVG(out *bufio.Writer) {
	for _, path := range s.paths {
		fmt.Fprintf(out, `<path class="%s" d="`, s.class)
		for i, p := range path {
			command := " " // from the third point on, SVG repeats the command L by itself
			if i == 0 {
				command = "M"
			} else if i == 1 {
				command = "L"
			}
			fmt.Fprintf(out, "%s%s %s", command, decimal(p.x), decimal(p.y))
		}
		if s.closed {
			out.WriteString("Z")
		}
		out.WriteString(`"`)

		s.writeLook(out)
		if s.title != "" {
			fmt.Fprintf(out, "><title>%s</title></path>\n", escape(s.title))
		} else {
			out.WriteString("/>\n")
		}
	}
}

// writeLook writes the attributes for fill and stroke.
func (s shape) writeLook(out *bufio.Writer) {
	writePaint(out, "fill", s.fill)
	if s.stroke.visible() {
		writePaint(out, "stroke", s.stroke)
		fmt.Fprintf(out, ` stroke-width="%s"`, decimal(s.width))
	}

	if s.dash != nil {
		lengths := make([]string, len(s.dash))
		for i, d := range s.dash {
			lengths[i] = decimal(d)
		}
		fmt.Fprintf(out, ` stroke-dasharray="%s"`, strings.Join(lengths, " "))
	}
}

func writePaint(out *bufio.Writer, what string, p paint) {
	if !p.visible() {
		fmt.Fprintf(out, ` %s="none"`, what)
		return
	}
	fmt.Fprintf(out, ` %s="%s"`, what, p.RGB)
	if p.opacity < 1 {
		fmt.Fprintf(out, ` %s-opacity="%s"`, what, decimal(p.opacity))
	}
}

func (l line) writeSVG(out *bufio.Writer) {
	x, y := decimal(l.at.x), decimal(l.at.y)
	if l.class != "" {
		fmt.Fprintf(out, `<text class="%s" x="%s" y="%s">%s</text>`+"\n", l.class, x, y, escape(l.text))
		return
	}

	fmt.Fprintf(out, `<text x="%s" y="%s" font-size="%s" fill="%s"`, x, y, decimal(l.size), l.color)
	if l.bold {
		out.WriteString(` font-weight="bold"`)
	}
	switch l.anchor {
	case middle:
		out.WriteString(` text-anchor="middle"`)
	case end:
		out.WriteString(` text-anchor="end"`)
	}
	if l.upward {
		fmt.Fprintf(out, ` transform="rotate(-90 %s %s)"`, x, y)
	}
	fmt.Fprintf(out, ">%s</text>\n", escape(l.text))
}

// writeSVG writes the scene as an SVG with more information than its figure has.
//
// Every node is a circle of the class "node", with its ID in data-id and a title that browsers show as a tooltip.
// Every edge is a line or a path, with the IDs of its ends in data-a and data-b. Its class is "first" if it delivered
// the message, and otherwise "edge". An "edge" of a node that is down also has the class "broken".
func (s *scene) writeSVG(w io.Writer) error {
	out := bufio.NewWriter(w)
	openSVG(out, s.page, s.rules())
	for _, l := range s.header() {
		l.writeSVG(out)
	}

	fmt.Fprintln(out, `<g class="edges">`)
	for _, e := range s.edges {
		s.writeEdge(out, e)
	}
	fmt.Fprintln(out, "</g>")
	s.writeNames(out)

	fmt.Fprintln(out, `<g class="nodes">`)
	for _, n := range s.nodes {
		n.writeSVG(out)
	}
	fmt.Fprintln(out, "</g>")

	if labels := s.labels(); len(labels) > 0 {
		fmt.Fprintln(out, `<g class="labels">`)
		for _, l := range labels {
			l.writeSVG(out)
		}
		fmt.Fprintln(out, "</g>")
	}

	fmt.Fprintln(out, "</svg>")
	return out.Flush() // a bufio.Writer keeps its first error until here
}

func (n node) writeSVG(out *bufio.Writer) {
	outline := n.look().width
	radius := n.radius - outline/2 // the outline is centered on the circle, and must end at the node's radius
	name := withName("Gossip-Node-"+strconv.Itoa(n.id), n.name)
	dash := ""
	if n.isDashed {
		dash = fmt.Sprintf(` stroke-dasharray="%s"`, decimal(n.dash()))
	}

	fmt.Fprintf(out, `<circle class="node %s" data-id="%d" cx="%s" cy="%s" r="%s" stroke-width="%s"%s>`,
		n.classes(), n.id, decimal(n.at.x), decimal(n.at.y), decimal(radius), decimal(outline), dash)
	fmt.Fprintf(out, "<title>%s: %s</title></circle>\n", escape(name), escape(n.peers))
}

func (s *scene) writeEdge(out *bufio.Writer, e edge) {
	a, b := s.nodes[e.a], s.nodes[e.b]
	x1, y1 := decimal(a.at.x), decimal(a.at.y)
	x2, y2 := decimal(b.at.x), decimal(b.at.y)

	element := "line"
	geometry := fmt.Sprintf(`x1="%s" y1="%s" x2="%s" y2="%s"`, x1, y1, x2, y2)
	if e.bent {
		x, y := decimal(e.control.x), decimal(e.control.y)
		element = "path"
		geometry = fmt.Sprintf(`d="M%s %sQ%s %s %s %s"`, x1, y1, x, y, x2, y2)
	}

	style := `class="edge"`
	switch {
	case e.hasDelivered():
		style = fmt.Sprintf(`class="first" fill="none" stroke="%s" stroke-width="%.2f"`, e.color, s.boldWidth())
	case s.isBroken(e):
		style = `class="edge broken"`
	}
	fmt.Fprintf(out, `<%s %s data-a="%d" data-b="%d" %s/>`+"\n", element, style, a.id, b.id, geometry)
}

// rules returns the style sheet of the scene, with a rule for every combination of classes that nodes have.
func (s *scene) rules() string {
	var out strings.Builder
	fmt.Fprintf(&out, ".title{font-size:%spx;font-weight:bold;fill:%s}\n", decimal(s.titleSize), titleColor())
	fmt.Fprintf(&out, ".subtitle{font-size:%spx;fill:%s}\n", decimal(s.subtitleSize()), subtitleColor())
	fmt.Fprintf(&out, ".edge{fill:none;stroke:%s;stroke-width:%s;stroke-opacity:%s}\n",
		edgeColor(), decimal(s.edgeWidth), decimal(s.edgeOpacity))
	if slices.ContainsFunc(s.edges, s.isBroken) {
		fmt.Fprintf(&out, ".broken{stroke-opacity:%s;stroke-dasharray:%s}\n",
			decimal(s.brokenOpacity()), decimal(brokenDash))
	}

	if s.fontSize > 0 {
		fmt.Fprintf(&out, ".label{font-size:%spx;text-anchor:middle;pointer-events:none}\n",
			decimal(s.fontSize))
	}

	styled := make(map[string]bool)
	for _, n := range s.nodes {
		class := strings.ReplaceAll(n.classes(), " ", ".")
		if !styled[class] {
			styled[class] = true
			look := n.look()
			fmt.Fprintf(&out, ".node.%s{fill:%s;stroke:%s}.label.%s{fill:%s}\n",
				class, look.fill, look.outline, class, look.labelColor)
		}
	}

	// The last rule overrides the others.
	out.WriteString(".edge:hover{stroke-opacity:1}.node:hover{stroke:#000000}\n")
	return out.String()
}

// decimal formats a number with at most two decimals, because smaller differences are invisible.
func decimal(v float64) string {
	text := strconv.FormatFloat(v, 'f', 2, 64)
	text = strings.TrimRight(strings.TrimRight(text, "0"), ".")
	if text == "-0" {
		return "0"
	}
	return text
}

// escape turns any string into XML character data. Control characters, and others that XML does not allow, become
// U+FFFD.
func escape(text string) string {
	var out strings.Builder
	if err := xml.EscapeText(&out, []byte(withoutControls(text))); err != nil { // impossible: a Builder never fails
		panic(err)
	}
	return out.String()
}

// withoutControls replaces control characters other than tabs and line ends with U+FFFD. They would act on a terminal
// that shows the file.
func withoutControls(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && !strings.ContainsRune("\t\n\r", r) {
			return unicode.ReplacementChar
		}
		return r
	}, s)
}
