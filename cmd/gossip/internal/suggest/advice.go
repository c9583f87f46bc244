package suggest

import (
	"slices"
	"strings"

	"gossip/cmd/gossip/internal/cmdline"
	"gossip/internal/base/problem"
)

// This file has the rules that need no knowledge of the user's mistake.

// addMissing adds the flags that the error asks for. So the package that owns a requirement needs to know nothing
// about the user's command line.
func addMissing(r refusal) []candidate {
	missing := problem.AdviceOf(r.err).Missing
	if missing == nil {
		return nil
	}
	return lines(r.Append(cmdline.Parse(r.Cmd, missing).Items...))
}

// useSimulator gives a line of compare with a list to simulate, because people expect compare to compare settings.
func useSimulator(r refusal) []candidate {
	hasList := func(item cmdline.Item) bool { return strings.Contains(item.Value, ",") }
	if r.Cmd.Name() != "compare" || !slices.ContainsFunc(r.Items, hasList) {
		return nil
	}
	const reason = "compare checks the simulator against real nodes; simulate compares settings"
	return []candidate{{Line: r.WithCommand("simulate"), reason: reason}}
}
