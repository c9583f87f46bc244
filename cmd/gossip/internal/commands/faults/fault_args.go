package faults

import (
	"errors"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/nodeargs"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/lazyre"
	"gossip/internal/base/problem"
	"gossip/internal/files/nodename"
	"gossip/internal/model/fault"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
)

// This file reads the arguments of gossip fault.

// faultOptions are the flags of fault.
type faultOptions struct {
	links  *settings.Given // the flags for link settings, such as --latency
	length time.Duration   // the value of --for
	seed   flags.Seed
}

// parse checks the arguments and flags, and returns a plan with the fault. The plan is nil if only link settings were
// given.
func (o *faultOptions) parse(c *running.Command, args []string) (fault.Plan, error) {
	phrase := strings.Join(args, " ")
	words := strings.Fields(phrase)
	if err := checkStartOnlySetting(words); err != nil {
		return nil, err
	}
	if o.isLinkSetting(words) {
		if err := o.setFlags(words); err != nil {
			return nil, err
		}
		phrase = ""
	}
	if err := checkStartOnlySetting([]string{"latency", o.links.Text("latency")}); err != nil {
		return nil, err
	}
	if phrase == "" {
		return nil, o.checkWithoutFault()
	}

	if o.hasLength() {
		phrase += " for " + o.length.String()
	}
	f, err := parseFault(c, phrase)
	if err != nil {
		return nil, o.explain(err, args)
	}
	if f.IsJoin() {
		return nil, problem.Usagef("fault %q: the nodes of a running network have joined already", phrase).
			WithHint("only gossip simulate supports the fault join").Offer("to start a new node", "add-node")
	}

	warnOfShellRemainder(c, args)
	return fault.Plan{f.TypedAs(phrase)}, nil
}

func (o *faultOptions) hasLength() bool { return o.links.IsGiven("for") }

// checkStartOnlySetting refuses a setting that gives each link its own latency, such as "latency world".
func checkStartOnlySetting(words []string) error {
	if len(words) < 2 {
		return nil
	}

	name, value := words[0], strings.TrimSuffix(words[1], ",") // gossip faults prints any jitter after a comma
	latency, _ := settings.ParseLatency(value)
	hasSource := name == "latency" && latency.Source != ""
	if hasSource || name == "latency-matrix" || name == "rtt-matrix" {
		return problem.Usagef("--%s %s can be set only when a network starts", name, value).
			WithHint("give the flag to gossip start-network")
	}
	return nil
}

// isLinkSetting reports whether words begin with a link setting. In "latency 7 by 3", the user means the fault slow.
func (o *faultOptions) isLinkSetting(words []string) bool {
	return len(words) > 0 && o.links.Supports(strings.ToLower(words[0])) && !slices.Contains(words, "by")
}

// setFlags reads words such as "latency 50ms for 10s" as the flags --latency 50ms --for 10s.
func (o *faultOptions) setFlags(words []string) error {
	phrase := strings.Join(words, " ")
	isFlagName := func(word string) bool { return word == "for" || o.links.Supports(word) }

	for len(words) > 0 {
		name := strings.ToLower(words[0])
		end := 1
		for end < len(words) && !isFlagName(words[end]) {
			end++
		}
		value := strings.Join(words[1:end], " ") // the classes of an upload may have spaces, as in "2 hubs=1Gbit"
		words = words[end:]

		switch {
		case value == "":
			return problem.Usagef("fault %q: missing value after %q", phrase, name)
		case o.links.IsGiven(name):
			return problem.Usagef("fault %q: %s is given twice", phrase, name)
		case strings.Contains(value, " ") && !settings.HasClasses(value):
			return problem.Usagef("fault %q: a link setting takes one value, and applies to all links at once", phrase).
				WithHint("the faults cut, lag and slow take nodes and times; see gossip help faults")
		}
		if err := o.links.FlagSet.Set(name, value); err != nil {
			return problem.Usagef("fault %q: %v", phrase, errors.Unwrap(err))
		}
	}
	return nil
}

// checkWithoutFault checks the flags of a command line that has no fault.
func (o *faultOptions) checkWithoutFault() error {
	hasLinkSetting := o.links.Names() != nil
	switch {
	case !hasLinkSetting && o.hasLength():
		return problem.Usagef("--for needs a fault").WithHint("name it first, as in 'pause 3' --for 10s")
	case !hasLinkSetting:
		return problem.Usagef("specify a fault, --latency or --loss").
			WithHint("write a fault such as 'crash 30% at 2s'; gossip help faults lists all kinds")
	case o.hasLength() && o.length <= 0:
		return problem.Usagef("--for must be positive, not %v", o.length).WithHint("use a time such as 10s")
	}
	return nil
}

// warnOfShellRemainder reports what a shell leaves of an unquoted "partition 1..4 | 5..8". That remainder is a valid
// fault, but it lacks the other groups and all later flags. The command line then ends with the first group, and the
// output is a pipe.
func warnOfShellRemainder(c *running.Command, args []string) {
	isUnquotedPartition := len(args) > 1 && strings.EqualFold(args[0], fault.Split.Fault())
	endsCommandLine := c.Args[len(c.Args)-1] == args[len(args)-1]
	phrase := strings.Join(args, " ")
	if isUnquotedPartition && endsCommandLine && !afterFirstGroup().MatchString(phrase) && writesToPipe(c) {
		c.Warn("the fault is %q; further groups need quotes, because the shell takes | for a pipe", phrase)
	}
}

var (
	// afterFirstGroup matches the words that can follow the first group of a partition.
	afterFirstGroup = lazyre.New(`\|| (at|from|for|to|every) `)
	// halfArrow matches what a shell leaves of an unquoted ->.
	halfArrow = lazyre.New(`-( |$)`)
)

func writesToPipe(c *running.Command) bool {
	info, err := os.Stdout.Stat()
	return c.Process != nil && err == nil && info.Mode()&(os.ModeNamedPipe|os.ModeSocket) != 0
}

func parseFault(c *running.Command, phrase string) (fault.Fault, error) {
	return nodeargs.WithNames(c, func(names nodename.Table) (fault.Fault, error) {
		return fault.ParseWithNames(phrase, fault.Clock{}, names)
	})
}

// explain improves the parser's error for the mistakes that only a command line can have.
func (o *faultOptions) explain(err error, args []string) error {
	phrase := strings.Join(args, " ")
	first, _, _ := strings.Cut(phrase, " ")
	if first == fault.Cut.Fault() && len(args) > 1 && halfArrow().MatchString(phrase) {
		return problem.Usagef("fault %q is incomplete: the shell takes an unquoted > for a redirection", phrase).
			WithHint("put the fault in quotes, and delete the empty file that the shell has created")
	}

	var commands []problem.Command
	for _, arg := range args {
		if _, err := fault.Parse(arg, fault.Clock{}); err == nil {
			commands = append(commands, o.commandWith(arg))
		}
	}
	if len(args) > 1 && len(commands) == len(args) {
		return problem.Usagef("each fault needs a command of its own").WithCommand(commands...)
	}
	return err
}

// commandWith returns the user's command line with another fault.
func (o *faultOptions) commandWith(phrase string) problem.Command {
	words := []string{"fault", phrase}
	o.links.FlagSet.Visit(func(f *pflag.Flag) { words = append(words, "--"+f.Name+"="+f.Value.String()) })
	return problem.ExactCommand("", words...)
}
