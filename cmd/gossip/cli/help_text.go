package cli

import (
	"fmt"
	"regexp"
	"strings"

	"gossip/internal/base/text"
)

// This file lays out the descriptions of commands and topics.

// detailsMarker is a line in the description of a command whose introduction has several paragraphs.
const detailsMarker = "[details]\n"

// introduction returns the part of a description that --help shows: up to detailsMarker, or else the first paragraph.
func introduction(description string) string {
	intro, _, isMarked := strings.Cut(description, detailsMarker)
	if !isMarked {
		intro, _, _ = strings.Cut(strings.TrimSpace(description), "\n\n")
	}
	return reflow(intro)
}

// reflow wraps the paragraphs of a help text. Lines that begin with a space stay as they are.
func reflow(help string) string {
	help = strings.ReplaceAll(help, detailsMarker, "")
	paragraph := regexp.MustCompile(`(?m)^\S.*(\n\S.*)*`)
	return paragraph.ReplaceAllStringFunc(strings.TrimSpace(help), func(lines string) string {
		return strings.Join(text.Wrap(lines, text.Width), "\n")
	})
}

// entry returns the lines of a list in a help text: a name, and beside or below it what it means.
func entry(name, meaning string) string {
	const column = 22 // where the meaning begins
	lines := text.Wrap(meaning, text.Width-column)
	nextLine := "\n" + strings.Repeat(" ", column)
	if len(name) >= column-2 {
		name += nextLine
	}
	return fmt.Sprintf("  %-*s%s\n", column-2, name, strings.Join(lines, nextLine))
}
