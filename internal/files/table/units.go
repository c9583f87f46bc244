package table

import (
	"strings"
	"time"
)

// UnitOf returns the length of a unit of time, or 0 if the word is not such a unit.
func UnitOf(word string) time.Duration {
	switch strings.ToLower(word) {
	case "s", "sec", "secs", "second", "seconds":
		return time.Second
	case "ms", "msec", "msecs", "millis", "millisecond", "milliseconds":
		return time.Millisecond
	// The two spellings of µs begin with the micro sign and with the Greek letter mu.
	case "us", "µs", "μs", "usec", "usecs", "µsec", "micros", "microsecond", "microseconds":
		return time.Microsecond
	case "ns", "nsec", "nsecs", "nanos", "nanosecond", "nanoseconds":
		return time.Nanosecond
	}
	return 0
}

// IsUnit reports whether a word after a number is its unit. A word with capitals, such as US, is more likely a label.
func IsUnit(word string) bool { return UnitOf(word) > 0 && word == strings.ToLower(word) }

// UnitName returns s, ms, us or ns, or "" for any other duration.
func UnitName(unit time.Duration) string {
	for _, name := range []string{"s", "ms", "us", "ns"} {
		if UnitOf(name) == unit {
			return name
		}
	}
	return ""
}
