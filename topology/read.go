package topology

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// Read reads a simple, undirected graph, which need not be connected, as an EdgeList or as NodeLink. The
// other formats can only be written.
//
// If all nodes have IDs from 1 to MaxID, they keep them. If one has the ID 0 or a name, all are numbered from
// 1: first those with IDs, ascending, then those with names, in the order of their bytes, except that digits
// compare as numbers (n2 comes before n10). [Graph.FileInfo] returns what they were called in the file.
func Read(r io.Reader, format Format) (*Graph, error) {
	buffered := bufio.NewReader(r)
	start, err := peekText(buffered)
	if err != nil {
		return nil, err
	}
	return readAs(buffered, format, start)
}

// ReadFile is Read for a file. A file that begins with a brace is NodeLink, and any other an EdgeList, unless
// its extension is that of another Format.
func ReadFile(path string) (*Graph, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("read graph: %w", err)
	}
	defer file.Close()
	g, err := readDetected(bufio.NewReader(file), path)
	if err != nil {
		return nil, fmt.Errorf("read graph: %s: %w", path, err)
	}
	return g, nil
}

func readDetected(r *bufio.Reader, path string) (*Graph, error) {
	if format, _ := FormatFromPath(path); format == DOT || format == GEXF || format == GraphML {
		return nil, fmt.Errorf("reading %s files is not supported", strings.ToLower(filepath.Ext(path)))
	}
	start, err := peekText(r)
	if err != nil {
		return nil, err
	}
	if strings.HasPrefix(strings.TrimSpace(start), "{") {
		return readAs(r, NodeLink, start)
	}
	return readAs(r, EdgeList, start)
}

// peekText skips a byte order mark, and returns the beginning of the text without consuming it.
func peekText(r *bufio.Reader) (string, error) {
	const byteOrderMark = "\ufeff"
	start, err := r.Peek(512)
	switch {
	case err != nil && !errors.Is(err, io.EOF):
		return "", err
	case len(start) == 0:
		return "", errors.New("the file is empty")
	case bytes.HasPrefix(start, []byte(byteOrderMark)):
		text := string(start[len(byteOrderMark):])
		_, err := r.Discard(len(byteOrderMark))
		return text, err
	}
	return string(start), nil
}

// readAs reads the text that begins with start.
func readAs(r io.Reader, format Format, start string) (*Graph, error) {
	switch format {
	case EdgeList:
		g, err := readEdgeList(r)
		if err != nil {
			return nil, explainOtherFormat(start, err)
		}
		return g, nil
	case NodeLink:
		return readNodeLink(r)
	case DOT, GEXF, GraphML:
		return nil, fmt.Errorf(
			"reading %s is not supported: convert the graph to an edge list or node-link JSON", format)
	}
	return nil, unknownFormat(format)
}

// explainOtherFormat adds to the error for an edge list what else the text appears to be. It never decides
// whether a text is read, because a node may be named "graph".
func explainOtherFormat(start string, err error) error {
	other := ""
	switch matches := func(pattern string) bool { return regexp.MustCompile(pattern).MatchString(start) }; {
	case strings.HasPrefix(start, "\x1f\x8b"):
		return errors.New("the file is compressed with gzip: decompress it first")
	case strings.HasPrefix(start, "\xff\xfe"), strings.HasPrefix(start, "\xfe\xff"):
		return errors.New("the file is encoded as UTF-16: save it as UTF-8")
	case matches(`^\s*<(\?xml|graphml|gexf)`):
		other = "XML"
	case matches(`(?m)^\s*graph\s*\[\s*(node|directed|$)`):
		other = "GML"
	case matches(`(?m)^\s*(strict\s+)?(di)?graph\b.*\{(\s|$)`):
		other = "DOT"
	case matches(`(?mi)^\*vertices\s`):
		other = "a Pajek network"
	case strings.HasPrefix(start, "%%MatrixMarket"):
		other = "a Matrix Market file"
	default:
		return err
	}
	return fmt.Errorf("the file appears to be %s, which cannot be read (as an edge list, %w)", other, err)
}

// truncated shortens a text that an error quotes.
func truncated(text string) string {
	const most = 40
	if len(text) <= most {
		return text
	}
	return strings.ToValidUTF8(text[:most], "") + "..."
}
