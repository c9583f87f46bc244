package helppage

import (
	"fmt"
	"regexp"
	"strings"

	"gossip/internal/base/text"
)

// This file lays out the descriptions of commands and topics.

// DetailsMarker is the line that ends the introduction of a command. Only an introduction of several paragraphs
// needs it.
const DetailsMarker = "[details]\n"

// Introduction returns the part of a description that --help shows: up to DetailsMarker, or else the first paragraph.
func Introduction(description string) string {
	intro, _, isMarked := strings.Cut(description, DetailsMarker)
	if !isMarked {
		intro, _, _ = strings.Cut(strings.TrimSpace(description), "\n\n")
	}
	return Reflow(intro)
}

// Reflow wraps the paragraphs of a help text. Lines that begin with a space stay as they are.
func Reflow(help string) string {
	help = strings.ReplaceAll(help, DetailsMarker, "")
	paragraph := regexp.MustCompile(`(?m)^\S.*(\n\S.*)*`) // consecutive lines that are neither empty nor indented
	return paragraph.ReplaceAllStringFunc(strings.TrimSpace(help), func(lines string) string {
		return strings.Join(text.Wrap(lines, text.Width), "\n")
	})
}

// Entry formats one entry of a list in a help text: a name, with its meaning beside it, or below it if the name is
// too long.
func Entry(name, meaning string) string {
	const indent = 2
	const column = 22 // where the meaning begins
	const nameWidth = column - indent

	lines := text.Wrap(meaning, text.Width-column)
	nextLine := "\n" + strings.Repeat(" ", column)
	if len(name) >= nameWidth {
		name += nextLine
	}
	return fmt.Sprintf("  %-*s%s\n", nameWidth, name, strings.Join(lines, nextLine))
}
