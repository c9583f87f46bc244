package study

import (
	"strings"

	"gossip/cmd/gossip/internal/running"
)

// warnUnused warns about each of the space-separated flags that was given. when says why, as in "without --ui".
func warnUnused(c *running.Command, names, when string) {
	for name := range strings.FieldsSeq(names) {
		if c.Flags.Changed(name) {
			c.Warn("--%s has no effect %s", name, when)
		}
	}
}
