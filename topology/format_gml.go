package topology

import (
	"fmt"
	"io"
	"regexp"
	"strings"
)

// writeGML writes GML. If several nodes have the same label, networkx needs the option label="id" to read the file,
// because by default it identifies the nodes by their labels.
func writeGML(w io.Writer, g *Graph, c contents) error {
	directed := 0
	if c.directed {
		directed = 1
	}
	fmt.Fprintf(w, "graph [\n  directed %d\n  name %s\n", directed, gmlString(c.name))

	// Leave out the facts whose keys are invalid in GML, or have a meaning of their own there.
	isKey := regexp.MustCompile(`^[A-Za-z]\w*$`).MatchString
	isReserved := regexp.MustCompile(`^(?i)(name|directed|node|edge)$`).MatchString
	for _, f := range c.facts {
		if isKey(f.key) && !isReserved(f.key) {
			fmt.Fprintf(w, "  %s %s\n", f.key, gmlValue(f.value))
		}
	}

	for id := range g.IDs() {
		info := c.node(id)
		fmt.Fprintf(w, "  node [\n    id %d\n    label %s\n", id, gmlString(info.Label))
		if info.Group != nil {
			fmt.Fprintf(w, "    group %s\n", gmlValue(info.Group))
		}
		if info.Color != "" {
			fmt.Fprintf(w, "    graphics [ fill %s ]\n", gmlString(info.Color))
		}
		fmt.Fprintf(w, "%s  ]\n", gmlNumbers(g.coordinates(id)))
	}

	for e := range c.edges(g) {
		_, err := fmt.Fprintf(w, "  edge [\n    source %d\n    target %d\n%s  ]\n", e.a, e.b,
			gmlNumbers(e.numbers))
		if err != nil {
			return err
		}
	}
	_, err := io.WriteString(w, "]\n")
	return err
}

// gmlNumbers returns a line for each attribute, indented for the inside of a node or an edge.
func gmlNumbers(numbers []number) (lines string) {
	for _, n := range numbers {
		lines += fmt.Sprintf("    %s %s\n", n.name, n.text())
	}
	return lines
}

// gmlValue formats a number as a GML number, and any other value as a quoted string.
func gmlValue(value any) string {
	plain, _ := plainValue(value) // nil after an error, so the value becomes a string
	switch plain := plain.(type) {
	case int64:
		return fmt.Sprint(plain)
	case float64:
		return decimalText(plain)
	}
	return gmlString(fmt.Sprint(value))
}

// gmlString returns text as a quoted GML string. GML is ASCII, and uses HTML character references for all other
// characters.
func gmlString(text string) string {
	var quoted strings.Builder
	for _, r := range text {
		if r < ' ' || r > '~' || r == '"' || r == '&' {
			fmt.Fprintf(&quoted, "&#%d;", r)
		} else {
			quoted.WriteRune(r)
		}
	}
	return `"` + quoted.String() + `"`
}
