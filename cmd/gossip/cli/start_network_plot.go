package cli

import (
	"io"
	"regexp"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/model/flags"
	"gossip/topology"
)

// plotDefault is the value of --plot when no file name follows the flag. The help shows this placeholder, and
// plotFlag.graphFile replaces it by a file name.
const plotDefault = "<network>.svg"

// plotFlag is the value of --plot[=FILE]. It is empty if no plot is wanted.
type plotFlag string

func (f *plotFlag) Set(s string) error { return flags.Text((*string)(f), "", fileNoun).Set(s) }
func (f *plotFlag) String() string     { return string(*f) }
func (f *plotFlag) Type() string       { return "FILE" }

// graphFile returns the file that the flag names, or the zero graphFile if no plot is wanted.
func (f plotFlag) graphFile(network string) (graphFile, error) {
	switch f {
	case "":
		return graphFile{}, nil
	case plotDefault:
		return newGraphFile(network + ".svg")
	}
	return newGraphFile(string(f))
}

// joinPlotFile rewrites --plot FILE as --plot=FILE, because the flag parser accepts an optional value only after
// an equals sign. The word after --plot stays an argument if it has no file extension, or if the topology needs it
// as its path, as in "start-network file --plot edges.txt".
func joinPlotFile(root *cobra.Command, args []string) []string {
	cmd, _, _ := root.Find(args)
	plot := cmd.Flags().Lookup("plot")
	hasOptionalValue := plot != nil && plot.NoOptDefVal != ""
	if !hasOptionalValue {
		return args
	}

	plotOption := regexp.MustCompile(`^(--plot|-[qv]*P)$`) // -P may be combined with -q or -v
	fileName := regexp.MustCompile(`^[^-].*\.\pL+$`)       // not a flag, and ends in an extension
	i := slices.IndexFunc(args, plotOption.MatchString)
	if i < 0 || i+1 == len(args) || !fileName.MatchString(args[i+1]) {
		return args
	}

	joined := slices.Replace(slices.Clone(args), i, i+2, args[i]+"="+args[i+1])
	words := positionalArgs(cmd, joined)
	topologyLacksPath := len(words) == 2 && words[1] == topology.File // only "start-network file" would remain
	if topologyLacksPath {
		return args
	}
	return joined
}

// positionalArgs returns the words of a command line that are not flags: the name of the command, and then its
// arguments. It sets no flag.
func positionalArgs(cmd *cobra.Command, args []string) []string {
	var fs pflag.FlagSet
	fs.SetInterspersed(true)
	fs.SetOutput(io.Discard)
	fs.AddFlagSet(cmd.Flags())
	fs.AddFlagSet(cmd.InheritedFlags())

	ignoreFlag := func(*pflag.Flag, string) error { return nil }
	_ = fs.ParseAll(args, ignoreFlag) // errors are reported later, when cobra parses the command line
	return fs.Args()
}
