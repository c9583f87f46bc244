package cli

import (
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/slice"
	"gossip/internal/cluster/statedir"
	"gossip/internal/model/flags"
)

// holdSignals keeps a second signal, such as a repeated Ctrl-C, from ending the process until release is called.
// It gives an interrupted command time to clean up.
func holdSignals() (release func()) {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, nodecmd.EndingSignals()...)
	return func() { signal.Stop(signals) }
}

type outputFormat string

// All commands support text and json. A command that supports further formats declares its own --output flag.
const (
	outputText     outputFormat = "text"
	outputJSON     outputFormat = "json"
	outputCSV      outputFormat = "csv"
	outputLaTeX    outputFormat = "latex"
	outputMarkdown outputFormat = "markdown"
	outputJUnit    outputFormat = "junit"
	outputTree     outputFormat = "tree"
	outputDOT      outputFormat = "dot"
)

// cli is the state that all commands share: the streams, the values of the global flags, and open connections.
type cli struct {
	streams

	network  string
	stateDir string
	output   outputFormat
	noColor  bool
	quiet    bool // the value of --quiet, for the commands that call addListFlags
	verbose  bool // the value of --verbose, for the commands that call addListFlags

	args   []string       // the command line
	flags  *pflag.FlagSet // the flags of the running command; nil until begin has set them
	parsed bool           // the command line is valid, and the command has begun

	hasOpened atomic.Bool // the command has opened the network
	warnings  sync.Map    // the set of warnings that warnOnce has printed
	slicePool *slice.Pool // the connections to other hosts; runCommandLine closes it
}

// newCLI returns a cli with the defaults. GOSSIP_NETWORK overrides the name of the network.
func newCLI(s streams) *cli {
	c := &cli{streams: s, network: "default", output: outputText}
	if name := s.getenv("GOSSIP_NETWORK"); name != "" {
		c.network = name
	}
	return c
}

// addFlags declares the flags that all commands share.
func (c *cli) addFlags(fs *pflag.FlagSet) {
	fs.StringVarP(&c.network, "network", "N", c.network,
		"`name` of the network; can also be set with GOSSIP_NETWORK")
	fs.StringVar(&c.stateDir, "state-dir", "",
		"`directory` that holds the state and logs of all networks; can also be set with GOSSIP_STATE_DIR")
	fs.VarP(flags.Choice(&c.output, outputText, outputJSON), "output", "o", "output format: text or json")
	fs.BoolVar(&c.noColor, "no-color", false, "disable colored output; can also be set with NO_COLOR")
}

// begin checks the shared flags before a command runs.
func (c *cli) begin(cmd *cobra.Command, _ []string) error {
	if err := cmd.ValidateRequiredFlags(); err != nil {
		return problem.Usagef("%v", err)
	}
	if err := checkExclusive(cmd.Flags()); err != nil {
		return err
	}
	if err := record.ValidName(c.network); err != nil {
		return problem.AsUsage(err)
	}

	c.flags = cmd.Flags()
	c.parsed = true
	c.warnOfNetworkFlags(cmd)
	return nil
}

// warnOfNetworkFlags warns of -N and --state-dir if the command has no use for them, and of a -N that is meant as -n.
func (c *cli) warnOfNetworkFlags(cmd *cobra.Command) {
	_, err := strconv.Atoi(c.network)
	meansNodes := err == nil && cmd.Flag("num-nodes") != nil && !c.flags.Changed("num-nodes")
	hint := ""
	if meansNodes {
		hint = "; for the number of nodes, write -n " + c.network
	}

	// The web UI of any command can also show a running network.
	usesNetwork := cmd.Annotations[noNetworkAnnotation] == "" || c.flags.Changed("ui")
	noEffect := " has no effect, because " + cmd.Name() + " uses no running network"
	switch {
	case c.flags.Changed("network") && !usesNetwork:
		c.warnOnce("-N " + c.network + noEffect + hint)
	case c.flags.Changed("network") && meansNodes:
		c.warnOnce("-N " + c.network + " is the name of the network" + hint)
	}
	if c.flags.Changed("state-dir") && !usesNetwork {
		c.warnOnce("--state-dir" + noEffect)
	}
}

// wantsJSON reports whether the result is printed as JSON.
func (c *cli) wantsJSON() bool { return c.output == outputJSON }

// findStateDir returns the directory with the state of all networks.
func (c *cli) findStateDir() (dir cluster.StateDir, err error) {
	dir.Warn = c.warnOnce
	dir.Slices = c.slicePool
	if !c.wantsJSON() && !c.quiet {
		dir.Progress = c.transferProgress()
	}

	if c.stateDir != "" {
		dir.Path, err = filepath.Abs(c.stateDir)
	} else {
		dir.Path, err = statedir.DefaultRoot(c.getenv)
	}
	return dir, err
}

// warnOnce prints a warning unless it was printed before. Any goroutine may call it.
func (c *cli) warnOnce(warning string) {
	if _, wasPrinted := c.warnings.LoadOrStore(warning, true); !wasPrinted {
		fmt.Fprintln(c.err, text.WrapMessage(note.Warningf("%s", warning).Line(), c.errWidth))
	}
}

// open returns the network of --network. It fails if the network lacks one of the given nodes.
func (c *cli) open(ids ...int) (*cluster.Network, error) {
	stateDir, err := c.findStateDir()
	if err != nil {
		return nil, err
	}
	network, err := stateDir.Open(c.network)
	if err != nil {
		return nil, err
	}
	c.hasOpened.Store(true)

	for _, id := range ids {
		if err := network.CheckNode(id); err != nil {
			return nil, err
		}
	}
	return network, nil
}

// setGCPercent sets by how many percent the heap may grow before garbage is collected, unless GOGC is set.
func (c *cli) setGCPercent(percent int) {
	if c.getenv("GOGC") == "" {
		debug.SetGCPercent(percent)
	}
}

// asksForJSON reports whether a command line has -o json, in any of its spellings. Use it instead of wantsJSON when the
// flags have not been parsed yet, or could not be parsed.
func asksForJSON(args []string) bool {
	for i, arg := range args {
		format := ""
		switch {
		case arg == "--": // no flags follow
			return false
		case arg == "--json":
			return true
		case arg == "-o" || arg == "--output":
			if i+1 < len(args) {
				format = args[i+1]
			}
		case strings.HasPrefix(arg, "-o=") || strings.HasPrefix(arg, "--output="):
			_, format, _ = strings.Cut(arg, "=")
		case strings.HasPrefix(arg, "-o"):
			format = strings.TrimPrefix(arg, "-o")
		}

		if strings.EqualFold(format, string(outputJSON)) {
			return true
		}
	}
	return false
}
