package flags

import "strings"

// ShortUsage returns the first line of a flag's usage, which gives the common case. The other lines have the details.
func ShortUsage(usage string) string {
	first, _, _ := strings.Cut(usage, "\n")
	return first
}

// FullUsage returns all lines of a flag's usage as one text.
func FullUsage(usage string) string { return strings.ReplaceAll(usage, "\n", "; ") }
