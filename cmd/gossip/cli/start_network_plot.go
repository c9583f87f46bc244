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

// plotDefault is the value of --plot without a file, as the help shows it.
const plotDefault = "<network>.svg"

// plotFlag is the file of --plot[=FILE]; "" means no drawing.
type plotFlag string

func (f *plotFlag) Set(s string) error { return flags.Text((*string)(f), "", fileNoun).Set(s) }
func (f *plotFlag) String() string     { return string(*f) }
func (f *plotFlag) Type() string       { return "FILE" }

// graphFile returns the file that was asked for.
func (f plotFlag) graphFile(network string) (graphFile, error) {
	switch f {
	case "":
		return graphFile{}, nil
	case plotDefault:
		return newGraphFile(network + ".svg")
	}
	return newGraphFile(string(f))
}

// joinPlotFile rewrites --plot FILE as --plot=FILE, which the parser needs for an optional value. A word without an
// extension stays an argument, and so does the path of a topology: in "file --plot edges.txt" it is the input.
func joinPlotFile(root *cobra.Command, args []string) []string {
	cmd, _, _ := root.Find(args)
	if f := cmd.Flags().Lookup("plot"); f == nil || f.NoOptDefVal == "" {
		return args
	}
	plot, file := regexp.MustCompile(`^(--plot|-[qv]*P)$`), regexp.MustCompile(`^[^-].*\.\pL+$`)
	i := slices.IndexFunc(args, plot.MatchString)
	if i < 0 || i+1 == len(args) || !file.MatchString(args[i+1]) {
		return args
	}
	joined := slices.Replace(slices.Clone(args), i, i+2, args[i]+"="+args[i+1])
	if words := positionalArgs(cmd, joined); len(words) == 2 && words[1] == topology.File {
		return args
	}
	return joined
}

// positionalArgs returns the name of a command and its arguments, without setting any flag.
func positionalArgs(cmd *cobra.Command, args []string) []string {
	var fs pflag.FlagSet
	fs.SetInterspersed(true)
	fs.SetOutput(io.Discard)
	fs.AddFlagSet(cmd.Flags())
	fs.AddFlagSet(cmd.InheritedFlags())
	_ = fs.ParseAll(args, func(*pflag.Flag, string) error { return nil }) // the command reports errors
	return fs.Args()
}
