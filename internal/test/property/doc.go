// Package property runs property tests with rapid, on the same cases each time. A failure is therefore the fault of a
// change, and not of chance. Tests call this package in place of rapid.Check and rapid.MakeCheck:
//
//	property.Check(t, func(t *rapid.T) { ... })
//
// The flags and environment variables of rapid still apply. "make fuzz" uses them to draw many new cases.
package property
