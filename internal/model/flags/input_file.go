package flags

import (
	"slices"
	"strings"

	"github.com/spf13/pflag"
)

// inputFileAnnotation marks a flag that names a file to read. It holds the keywords of the flag.
const inputFileAnnotation = "gossip_input_file"

// MarkInputFile declares that the value of a flag is the path of a file to read, unless it is one of the
// keywords. A keyword that ends with a colon stands for all values that begin with it.
//
// In a scenario file such a path is relative to that file, and no output may overwrite it.
func MarkInputFile(fs *pflag.FlagSet, name string, keywords ...string) {
	if err := fs.SetAnnotation(name, inputFileAnnotation, keywords); err != nil {
		panic(err) // the flag does not exist
	}
}

// NamesInputFile reports whether a value of the flag is the path of a file to read.
func NamesInputFile(f *pflag.Flag, value string) bool {
	keywords, isMarked := f.Annotations[inputFileAnnotation]
	matches := func(keyword string) bool {
		return value == keyword || strings.HasSuffix(keyword, ":") && strings.HasPrefix(value, keyword)
	}
	return isMarked && value != "" && !slices.ContainsFunc(keywords, matches)
}
