package graphfile

import (
	"path/filepath"
	"regexp"
	"strings"
)

// detect returns the format that the beginning of a text shows, or else that of the extension of the path.
// It returns "" for a table, whose layout parseTable detects.
func detect(beginning, path string) Format {
	text := withoutLeadingComments(beginning)
	matches := func(pattern string) bool { return regexp.MustCompile(pattern).MatchString(text) }
	firstLine, _, _ := strings.Cut(text, "\n")
	byExtension := formatOfExtension(path)
	switch {
	case isMatrixMarketBanner(beginning), extension(path) == ".mtx" && isSquareSize(strings.Fields(firstLine)):
		return MatrixMarket
	case leadingDigits(text) > 0 && byExtension != AdjacencyList && byExtension != SIF:
		return "" // no other format begins with a number
	case matches(`^(?i)<(\?xml|!--|!doctype|html|(\w+:)?(graphml|gexf)\b)`):
		return GraphML // parseXML corrects it by the root element
	case matches(`^(\{|\[\s*[\[{])`):
		return NodeLink
	case matches(`^(?i)\*(vertices|network|description)\b`):
		return Pajek
	case matches(`^(?i)(\w+\s+("[^"]*"|[\d.]+)\s+)*graph\s*\[`):
		return GML
	case matches(`^(?i)(strict\s+)?(di)?graph(\s*"(\\.|[^"\\])*"|\s+[^\s{]+)?\s*\{[^}']`): // not a dictionary
		return DOT
	}
	return byExtension
}

func isMatrixMarketBanner(text string) bool {
	const banner = "matrixmarket"
	rest := strings.TrimLeft(text, "% \t\n")
	return len(rest) >= len(banner) && len(rest) < len(text) && strings.EqualFold(rest[:len(banner)], banner)
}

// withoutLeadingComments skips spaces and the comments of all formats but XML.
func withoutLeadingComments(text string) string {
	for {
		switch text = strings.TrimLeft(text, " \t\n"); {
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
	return map[string]Format{
		".adjlist": AdjacencyList, ".adj": AdjacencyList, ".graphml": GraphML, ".gexf": GEXF, ".gml": GML,
		".dot": DOT, ".gv": DOT, ".paj": Pajek, ".json": NodeLink, ".sif": SIF,
	}[extension(path)]
}

// extension returns the extension before that of gzip, in lower case.
func extension(path string) string {
	return filepath.Ext(strings.TrimSuffix(strings.ToLower(path), ".gz"))
}
