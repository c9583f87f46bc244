package syntax

import (
	"fmt"
	"strconv"
	"time"

	"github.com/spf13/pflag"

	"gossip/internal/judge"
	"gossip/internal/model/flags"
)

// FileNoun describes the value of a file flag in error messages.
const FileNoun = "a file name"

// DurationFlag returns a flag value for a duration of at least low. The current value of the variable is the default.
func DurationFlag(to *time.Duration, low time.Duration) pflag.Value {
	read := func(arg string) (time.Duration, error) { return ReadDuration(arg, low) }
	return flags.New(to, *to, "time", read, time.Duration.String)
}

// ReadDuration parses a duration from low to judge.MaxTime.
func ReadDuration(arg string, low time.Duration) (time.Duration, error) {
	d, err := time.ParseDuration(arg)
	_, numberErr := strconv.ParseUint(arg, 10, 32)
	lacksUnit := err != nil && numberErr == nil
	if lacksUnit {
		return 0, fmt.Errorf("it needs a unit, as in %ss or %[1]sms", arg)
	}
	if err != nil || d < low || d > judge.MaxTime {
		return 0, fmt.Errorf("it must be a time from %v to %gh, such as 500ms or 20s", low, judge.MaxTime.Hours())
	}
	return d, nil
}
