package property

import (
	"flag"
	"os"
	"testing"

	"pgregory.net/rapid"
)

const checksVariable = "RAPID_CHECKS"

// rapid has no settings other than its flags. Their defaults must change before package testing parses the flags.
func init() {
	setDefault("rapid.seed", "RAPID_SEED", "1")
	setDefault("rapid.checks", checksVariable, "20")
}

// setDefault sets a flag of rapid, unless rapid has taken its value from the environment variable.
func setDefault(name, variable, value string) {
	if os.Getenv(variable) != "" {
		return
	}
	if err := flag.Set(name, value); err != nil {
		panic(err)
	}
}

// Check fails the test if a drawn case violates the property.
func Check(t testing.TB, property func(*rapid.T)) {
	t.Helper()
	rapid.Check(t, property)
}

// MakeCheck returns a subtest that calls Check.
func MakeCheck(property func(*rapid.T)) func(*testing.T) { return rapid.MakeCheck(property) }

// IsThorough reports whether the environment sets the number of cases, as "make fuzz" does. A test may then draw
// cases that take longer.
func IsThorough() bool { return os.Getenv(checksVariable) != "" }
