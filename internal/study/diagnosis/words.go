package diagnosis

import (
	"fmt"
	"strings"
	"time"

	"gossip/internal/base/text"
)

// This file writes names, counts and times for people.

// causes returns words such as "yew (loses packets) and oak (stalls)".
func causes(culprits []Culprit, limit int) string {
	var words []string
	for _, c := range culprits[:min(limit, len(culprits))] {
		words = append(words, fmt.Sprintf("%s (%s)", printableName(c.Name), c.Kind))
	}
	if len(culprits) > limit {
		words = append(words, text.Count(len(culprits)-limit, "other"))
	}
	return text.And(words)
}

// roughly returns a length of time in one unit.
func roughly(d time.Duration) string {
	switch {
	case d < 3*time.Minute:
		return seconds(d)
	case d < 3*time.Hour:
		return fmt.Sprintf("%.0fm", d.Minutes())
	}
	return fmt.Sprintf("%.0fh", d.Hours())
}

func times(count int) string {
	if count == 1 {
		return "once"
	}
	return text.Thousands(count) + " times"
}

const fewNames = 3

// someNames returns a printable list of names that counts those beyond the first few.
func someNames(names []string) string { return firstNames(names, fewNames) }

func firstNames(names []string, limit int) string {
	if len(names) == limit+1 { // one more name is no longer than its count
		limit++
	}

	var shown []string
	for _, name := range names[:min(limit, len(names))] {
		shown = append(shown, printableName(name))
	}
	if len(names) > limit {
		shown = append(shown, text.Count(len(names)-limit, "other"))
	}
	return text.And(shown)
}

// printableName returns a name as one word that is safe for a terminal.
func printableName(name string) string {
	return strings.ReplaceAll(text.Printable(name), " ", text.NoBreak)
}

func seconds(d time.Duration) string { return fmt.Sprintf("%.0fs", d.Seconds()) }
