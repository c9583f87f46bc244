package running

import (
	"cmp"
	"os"
	"os/signal"
	"runtime/debug"
	"sync"
	"sync/atomic"

	"github.com/spf13/pflag"

	"gossip/internal/base/text"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/cluster/slice"
	"gossip/internal/model/flags"
)

// HoldSignals keeps a second signal, such as a repeated Ctrl-C, from ending the process until release is called.
// It gives an interrupted command time to clean up.
func HoldSignals() (release func()) {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, nodecmd.EndingSignals()...)
	return func() { signal.Stop(signals) }
}

// OutputFormat is a value of -o.
type OutputFormat string

// All commands support text and json. A command that supports further formats declares its own --output flag.
const (
	OutputText     OutputFormat = "text"
	OutputJSON     OutputFormat = "json"
	OutputCSV      OutputFormat = "csv"
	OutputLaTeX    OutputFormat = "latex"
	OutputMarkdown OutputFormat = "markdown"
	OutputJUnit    OutputFormat = "junit"
	OutputTree     OutputFormat = "tree"
	OutputDOT      OutputFormat = "dot"
)

// Command is the state that all commands share: the streams, the values of the global flags, and open connections.
type Command struct {
	Streams

	Network  string
	StateDir string
	Output   OutputFormat
	noColor  bool
	Quiet    bool // the value of --quiet, for the commands that call netprint.AddListFlags
	Verbose  bool // the value of --verbose, for the commands that call netprint.AddListFlags

	Args   []string       // the command line
	Flags  *pflag.FlagSet // the flags of the running command; nil until Begin has set them
	Parsed bool           // the command line is valid, and the command has begun

	HasOpened atomic.Bool // the command has opened the network
	warnings  sync.Map    // the set of warnings that printOnce has printed
	SlicePool *slice.Pool // the connections to other hosts; whoever sets it closes it
}

// New returns a Command with the defaults. GOSSIP_NETWORK overrides the name of the network.
func New(s Streams) *Command {
	c := &Command{Streams: s, Network: "default", Output: OutputText}
	if name := s.Getenv("GOSSIP_NETWORK"); name != "" {
		c.Network = name
	}
	return c
}

// AddFlags declares the flags that all commands share.
func (c *Command) AddFlags(fs *pflag.FlagSet) {
	fs.StringVarP(&c.Network, "network", "N", c.Network,
		"`name` of the network; can also be set with GOSSIP_NETWORK")
	fs.StringVar(&c.StateDir, "state-dir", "",
		"`directory` that holds the state and logs of all networks; can also be set with GOSSIP_STATE_DIR")
	fs.VarP(flags.Choice(&c.Output, OutputText, OutputJSON), "output", "o", "output format: text or json")
	fs.BoolVar(&c.noColor, "no-color", false, "disable colored output; can also be set with NO_COLOR")
}

// WantsJSON reports whether the result is printed as JSON.
func (c *Command) WantsJSON() bool { return c.Output == OutputJSON }

// SetGCPercent sets by how many percent the heap may grow before garbage is collected, unless GOGC is set.
func (c *Command) SetGCPercent(percent int) {
	if c.Getenv("GOGC") == "" {
		debug.SetGCPercent(percent)
	}
}

// Target returns how the user has selected the network.
func (c *Command) Target() text.Target {
	t := text.Target{StateDir: c.StateDir, StateDirVariable: c.Getenv("GOSSIP_STATE_DIR")}
	if c.Network != cmp.Or(c.Getenv("GOSSIP_NETWORK"), "default") {
		t.Network = c.Network
	}
	return t
}
