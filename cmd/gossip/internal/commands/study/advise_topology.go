package study

import (
	"errors"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/model/settings"
	"gossip/topology"
)

func readAdvisedTopology(name string) (string, error) {
	if kind, _ := topology.Lookup(name); kind.Name == topology.Random || kind.Name == topology.Full {
		return kind.Name, nil
	}
	return "", errors.New("it must be random-regular or full, because the formulas of the protocols hold only for these")
}

// setAdvisedTopology passes the arguments TOPOLOGY [PARAM] to the flags that advice on a protocol has for them.
func setAdvisedTopology(fs *pflag.FlagSet, args []string) error {
	names := []string{"topology", "degree"}
	typed := strings.Join(args, " ")
	if settings.LooksLikeList(typed) {
		return problem.Usagef("topology %s: %v", typed, settings.Advise.OneValueError())
	}
	if _, isNumber := settings.Whole.Parse(typed); isNumber {
		return problem.Usagef("unexpected argument %q for advise", typed).
			WithHint("to set the number of nodes, write -n " + typed)
	}
	if len(args) > len(names) {
		return problem.Usagef("unexpected argument %q for advise", args[len(names)])
	}

	for i, arg := range args {
		flag := fs.Lookup(names[i])
		before := flag.Value.String()
		if err := flag.Value.Set(arg); err != nil {
			return problem.Usagef("invalid %s %q: %v", flag.Name, arg, err)
		}
		if flag.Changed && flag.Value.String() != before {
			return problem.Usagef("the argument %s contradicts --%s %s", arg, flag.Name, before)
		}
	}
	return nil
}

// completeAdvisedTopology offers the topologies that both kinds of advice take.
func completeAdvisedTopology(_ *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return []cobra.Completion{topology.UsualName(topology.Random), topology.Full}, cobra.ShellCompDirectiveNoFileComp
}
