package record

import (
	"strings"

	"gossip/internal/base/problem"
)

// MaxNameLength is the maximum length of the name of a network. There is a limit because the name becomes a file name.
const MaxNameLength = 64

// ValidName checks the name of a network. A valid name is one harmless path element, and is never taken
// for a flag.
func ValidName(name string) error {
	hint := "use 1 to 64 characters from A-Z a-z 0-9 . _ -, not starting with . or -"
	switch {
	case name == "":
		return problem.Usagef("the name of a network cannot be empty").WithHint(hint)
	case len(name) > MaxNameLength:
		return problem.Usagef("the name of a network cannot have %d characters", len(name)).WithHint(hint)
	case name[0] == '.' || name[0] == '-':
		return problem.Usagef("the name of a network cannot begin with %q", name[:1]).WithHint(hint)
	}

	for _, r := range name {
		if !strings.ContainsRune("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._-", r) {
			return problem.Usagef("the name of a network cannot contain %q", r).WithHint(hint)
		}
	}
	return nil
}
