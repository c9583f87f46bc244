package suggest

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/cmdline"
	"gossip/internal/base/lazyre"
	"gossip/internal/base/text"
)

// This file has the rules for unknown flags.

// Flags returns the names of the flags of a command of which a word is a typo.
func Flags(cmd *cobra.Command, word string) []string {
	return slices.DeleteFunc(visibleFlags(cmd), func(name string) bool { return !text.IsTypo(word, name) })
}

func visibleFlags(cmd *cobra.Command) (names []string) {
	collect := func(f *pflag.Flag) {
		if !f.Hidden {
			names = append(names, f.Name)
		}
	}
	cmd.LocalFlags().VisitAll(collect)
	cmd.InheritedFlags().VisitAll(collect)
	return names
}

// addDash corrects a long flag with one dash, as in -seed 7.
func addDash(r refusal) []candidate {
	for i, item := range r.Items {
		words := item.Words()
		if !item.IsArgument() && longFlagWithOneDash().MatchString(words[0]) {
			words[0] = "-" + words[0]
			return lines(r.Replace(i, cmdline.Parse(r.Cmd, words).Items...))
		}
	}
	return nil
}

var longFlagWithOneDash = lazyre.New(`^-[a-z][a-z-]{3,}(=|$)`)

// valueAsFlag corrects a value that was typed as a flag, as in --csv, --per-node or --swim.
func valueAsFlag(r refusal) []candidate {
	i := r.unknownFlag()
	name := r.Items[i].Name
	rest := r.AsSwitch(i).Remove(i)
	for _, flag := range []string{"output", "chart"} {
		if slices.Contains(offeredValues(r.Cmd, flag), name) {
			return lines(rest.WithFlag(flag, name))
		}
	}
	if flag, value, _ := strings.Cut(name, "-"); slices.Contains(offeredValues(r.Cmd, flag), value) {
		return lines(rest.WithFlag(flag, value))
	}
	return placeName(r, rest, name)
}

// respellFlag corrects a typo in the name of a flag.
func respellFlag(r refusal) (candidates []candidate) {
	i := r.unknownFlag()
	for _, name := range similar(r.Items[i].Name, visibleFlags(r.Cmd)) {
		candidates = append(candidates, candidate{Line: r.Rename(i, name)})
	}
	return candidates
}

// jitterAsFlag turns --latency 50ms --jitter 10ms into a range of latencies.
func jitterAsFlag(r refusal) []candidate {
	i := r.unknownFlag()
	if r.Items[i].Name != "jitter" || !r.Has("latency") {
		return nil
	}

	jitter, jitterErr := time.ParseDuration(r.Items[i].Value)
	mean, meanErr := time.ParseDuration(r.Items[r.Index("latency")].Value)
	if jitterErr != nil || meanErr != nil {
		return nil
	}
	return lines(r.Remove(i).WithFlag("latency", fmt.Sprintf("%v..%v", mean-jitter, mean+jitter)))
}
