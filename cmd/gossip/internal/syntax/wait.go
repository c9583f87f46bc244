package syntax

import (
	"fmt"
	"time"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
)

// CheckWait checks that --coverage and --timeout are given only with --wait, and that the timeout is positive. It also
// works for a command that lacks some of these flags.
func CheckWait(given *pflag.FlagSet, waits bool, timeout time.Duration) error {
	for _, name := range []string{"coverage", "timeout"} {
		if !waits && given.Changed(name) {
			return problem.Usagef("--%s requires --wait", name).
				WithHint(fmt.Sprintf("add --wait, or omit --%s", name)).Lacking("--wait")
		}
	}

	if timeout <= 0 {
		return problem.Usagef("--timeout must be positive, not %v", timeout).
			WithHint("the default is " + given.Lookup("timeout").DefValue)
	}
	return nil
}
