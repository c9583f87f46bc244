package cli

import (
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/syntax"
	"gossip/topology"
)

// joinSearchRuns rewrites judge --search RUNS as --search=RUNS, because the flag parser accepts an optional value only
// after an equals sign.
func joinSearchRuns(args []string) []string {
	i := slices.Index(args, "--search")
	if i < 0 || i+1 == len(args) {
		return args
	}
	isFlagOfJudge := slices.Contains(args[:i], "judge") && !slices.Contains(args[:i], "--")
	if !isFlagOfJudge {
		return args
	}

	if _, err := strconv.Atoi(args[i+1]); err != nil { // the next word is not a number of runs
		return args
	}
	return slices.Replace(slices.Clone(args), i, i+2, args[i]+"="+args[i+1])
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

// allowNegative lets a command take a negative number such as -3 without a -- before it, if the command has called
// syntax.MarkSignedArgument. It puts a space before the number, so that the flag parser does not mistake it for a
// flag. It does the same for the arrow of a fault.
func allowNegative(root *cobra.Command, args []string) []string {
	cmd, _, _ := root.Find(args)
	index, ok := syntax.SignedArgument(cmd)
	if !ok {
		return args
	}

	negative := regexp.MustCompile(`^-[\d.>]`)
	firstArgument := slices.Index(args, cmd.Name()) + 1
	earliest := firstArgument + index // flags may push the signed argument further to the right
	args = slices.Clone(args)
	for i := earliest; i < len(args); i++ {
		if slices.Contains(args[:i], "--") { // after --, the parser looks for no more flags
			break
		}
		name, followsFlag := strings.CutPrefix(args[i-1], "--")
		flag := cmd.Flag(name)
		isFlagValue := followsFlag && flag != nil && flag.NoOptDefVal == ""
		if negative.MatchString(args[i]) && !isFlagValue {
			args[i] = " " + args[i]
		}
	}
	return args
}
