package graphfile

import (
	"path/filepath"
	"regexp"
	"strings"

	"gossip/internal/files/textfile"
)

// detect recognizes the format by the beginning of the text, or else by the extension of the path. It returns "" for
// a table, whose layout parseTable detects.
func detect(beginning, path string) Format {
	text := withoutLeadingComments(beginning)
	matches := func(pattern string) bool { return regexp.MustCompile(pattern).MatchString(text) }
	firstLine, _, _ := strings.Cut(text, "\n")
	byExtension := formatOfExtension(path)
	hasMatrixSize := extension(path) == ".mtx" && isSquareSize(strings.Fields(firstLine))

	switch {
	case isMatrixMarketBanner(beginning), hasMatrixSize:
		return MatrixMarket
	case leadingDigits(text) > 0 && byExtension != SIF:
		return "" // of the remaining formats, only a table begins with a number
	case matches(`^(?i)<(\?xml|!--|!doctype|html|(\w+:)?(graphml|gexf)\b)`):
		return GraphML // parseXML changes the format to GEXF if the root element says so
	case matches(`^(?s)<[A-Za-z][\w:.-]*[\s>].*(</|/>)`):
		return GraphML // the file is XML of another kind, which parseXML refuses by the name of its root element
	case matches(`^\[\[[A-Za-z_][\w.-]*\]\]`):
		return "" // this is not JSON but TOML, which parseTable refuses by its name
	case matches(`^(\{|\[\s*[\[{])`):
		return NodeLink
	case matches(`^(?i)\*(vertices|network|description)\b`):
		return Pajek
	case matches(`^(?i)(\w+\s+("[^"]*"|[\d.]+)\s+)*graph\s*\[`):
		return GML
	case matches(`^(?i)(strict\s+)?(di)?graph(\s*"(\\.|[^"\\])*"|\s+[^\s{]+)?\s*\{[^}']`):
		// The final [^}'] excludes a line of an edge list such as "graph b {'weight': 1}" or "graph b {}". There,
		// graph is the name of a node, and the braces are a Python dictionary.
		return DOT
	}
	return byExtension
}

// isMatrixMarketBanner reports whether text begins with %%MatrixMarket, in any case. Any nonempty run of percent signs
// and white space is accepted in place of %%.
func isMatrixMarketBanner(text string) bool {
	const banner = "matrixmarket"
	rest := strings.TrimLeft(text, "% \t\n")
	wasTrimmed := len(rest) < len(text)
	return wasTrimmed && len(rest) >= len(banner) && strings.EqualFold(rest[:len(banner)], banner)
}

// withoutLeadingComments skips spaces and the comments of all formats but XML.
func withoutLeadingComments(text string) string {
	for {
		text = strings.TrimLeft(text, " \t\n")
		switch {
		case beginsComment(text), strings.HasPrefix(text, "//"):
			_, text, _ = strings.Cut(text, "\n")
		case strings.HasPrefix(text, "/*"):
			_, text, _ = strings.Cut(text, "*/")
		default:
			return text
		}
	}
}

func formatOfExtension(path string) Format {
	formats := map[string]Format{
		".graphml": GraphML,
		".gexf":    GEXF,
		".gml":     GML,
		".dot":     DOT,
		".gv":      DOT,
		".paj":     Pajek,
		".json":    NodeLink,
		".sif":     SIF,
	}
	return formats[extension(path)]
}

// extension returns the extension of a path in lower case, ignoring a final ".gz".
func extension(path string) string {
	path = strings.TrimSuffix(strings.ToLower(path), textfile.GzipSuffix)
	return filepath.Ext(path)
}
