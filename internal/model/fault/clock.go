package fault

import (
	"math"
	"strconv"
	"strings"
	"time"

	"gossip/internal/core/param"
)

// Clock says how times are written. The zero value reads durations, such as 2s and 150ms.
type Clock struct {
	// Round is the length of a round in the synchronous model, where times are whole numbers of rounds. 0
	// means that there are no rounds.
	Round time.Duration
	// End is the time at which the run ends, or 0 if that is not known. A repeating fault without an end of its own,
	// such as churn, lasts until then.
	End time.Duration
}

// Parse reads a time since the start, or a length of time.
func (c Clock) Parse(text string) (time.Duration, error) {
	if c.Round > 0 {
		return c.parseRounds(text)
	}

	d, err := time.ParseDuration(text)
	if err != nil {
		isBareNumber := text != "" && strings.Trim(text, "0123456789.") == ""
		if isBareNumber {
			hint := "write " + text + "s or " + text + "ms; only the synchronous model counts time in rounds"
			return 0, refuse(hint, "the time %q has no unit", text)
		}
		return 0, refuse("write a time such as 2s, 150ms or 1m30s", "%q is not a time", text)
	}

	if d < 0 {
		return 0, refuse("times count from the start of the run, so the earliest is 0s",
			"the time %s is negative", text)
	}
	return d, nil
}

func (c Clock) parseRounds(text string) (time.Duration, error) {
	const hint = "write a whole number of rounds, such as 3"
	maxRounds := math.MaxInt64 / int64(c.Round)

	if rounds, err := strconv.ParseUint(text, 10, 63); err == nil { // 63 bits fit into an int64
		if int64(rounds) > maxRounds {
			return 0, refuse("the maximum is "+strconv.FormatInt(maxRounds, 10)+" rounds",
				"round %s is out of range", text)
		}
		return time.Duration(rounds) * c.Round, nil
	}

	if _, err := time.ParseDuration(text); err == nil {
		return 0, refuse(hint+"; durations apply only to the asynchronous model",
			"%q is a duration, but the synchronous model counts time in rounds", text)
	}
	return 0, refuse(hint, "%q is not a number of rounds", text)
}

// Format writes a time as Parse reads it.
func (c Clock) Format(d time.Duration) string {
	if c.Round > 0 && d%c.Round == 0 {
		return strconv.FormatInt(int64(d/c.Round), 10)
	}
	return param.FormatDuration(d)
}
