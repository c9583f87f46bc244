package nodecmd

import (
	"strconv"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
)

// openVariable is the environment variable that sets the default of --open. It applies only to nodes that listen on
// loopback without TLS, which otherwise ask the kernel to identify their callers. So a line in a shell profile cannot
// turn off TLS or expose a node to other machines.
const openVariable = "GOSSIP_OPEN"

// OpenFlag is the flag --open. If AddTo is not called, only GOSSIP_OPEN decides.
type OpenFlag struct {
	value bool
	flag  *pflag.Flag
}

// AddTo declares the flag.
func (o *OpenFlag) AddTo(fs *pflag.FlagSet) {
	fs.BoolVar(&o.value, "open", false, "let nodes accept connections from anyone, not only from you and root, "+
		"as nc needs on macOS and WSL 1; can also be set with "+openVariable+"=1")
	o.flag = fs.Lookup("open")
}

// IsSet reports whether the command line sets the flag to true. It ignores GOSSIP_OPEN.
func (o *OpenFlag) IsSet() bool { return o.value }

// OnLoopback returns the setting for nodes that listen on loopback without TLS: true if they serve all callers. The
// flag decides if it is given, and otherwise GOSSIP_OPEN does.
func (o *OpenFlag) OnLoopback(getenv func(string) string) (bool, error) {
	text := getenv(openVariable)
	isFlagGiven := o.flag != nil && o.flag.Changed
	if isFlagGiven || text == "" {
		return o.value, nil
	}

	isOpen, err := strconv.ParseBool(text)
	if err != nil {
		return false, problem.Usagef("%s must be 1 or 0, not %.40q", openVariable, text).
			WithHint(openVariable + "=1 lets nodes accept connections from every user of this machine")
	}
	return isOpen, nil
}
