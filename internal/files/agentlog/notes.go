package agentlog

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/text"
)

// A note is a kind of problem with the input. The more important ones come first.
type note uint8

const (
	merged note = iota
	mixedZones
	damaged
	unreadable
	notGzip
	notText
	untimed
	guessed
	hiddenByLevel
	yearless
	special
	noLines
	noteCount
)

// noteTexts has the text of each note, with a place for its files.
var noteTexts = [noteCount]string{
	merged: "some lines of %s do not tell which agent wrote them; use a file for each agent, or keep a prefix, " +
		"as grep -H and kubectl logs --prefix do",
	mixedZones: "the times in %s have no zone, unlike the others, and are taken as UTC",
	damaged:    "only a part of %s could be read, because the compressed data is cut off or damaged",
	unreadable: "could not read %s",
	notGzip:    "skipped %s: only gzip is read directly, so decompress other formats first",
	notText: "skipped %s: neither text nor gzip of text; unpack an archive first, " +
		"and convert a binary journal with journalctl --file",
	untimed:       "skipped lines without a date and a time in %s; kubectl and docker add these with --timestamps",
	guessed:       "the names for %s come from file names or prefixes, and no log confirms them",
	hiddenByLevel: "no line of %s has the level INFO or below, so failed probes may be missing",
	yearless:      "the times in %s have no year, so the year shown is a guess",
	special:       "skipped %s: a pipe or a device is read only if it is named as an argument",
	noLines:       `found no lines of memberlist in %s, such as "Suspect NAME has failed" or "EventMemberJoin: NAME"`,
}

const maxFilesInNote = 3

// notes has the files that each note is about.
type notes [noteCount][]string

func (n *notes) add(kind note, file string) { n[kind] = append(n[kind], file) }

// unread returns the notes about input that was not read.
func (n *notes) unread() *notes {
	var unread notes
	for _, kind := range []note{damaged, unreadable, notGzip, notText, special, noLines} {
		unread[kind] = n[kind]
	}
	return &unread
}

// texts returns the notes that are about any file.
func (n *notes) texts() []string {
	var texts []string
	for kind, files := range n {
		if len(files) > 0 {
			texts = append(texts, fmt.Sprintf(noteTexts[kind], listOf(files)))
		}
	}
	return texts
}

// listOf names a few of the files, and counts the others.
func listOf(files []string) string {
	slices.Sort(files)
	files = slices.Compact(slices.Clone(files))

	var names []string
	for _, file := range files[:min(len(files), maxFilesInNote)] {
		names = append(names, printablePath(file))
	}
	if others := len(files) - len(names); others > 0 {
		names = append(names, text.Thousands(others)+" more")
	}
	return text.And(names)
}

// printablePath returns the end of a path, which is enough to recognize the file.
func printablePath(path string) string {
	const shownElements = 2
	elements := strings.Split(path, "/")
	if len(path) > text.Width/2 && len(elements) > shownElements+1 {
		path = ".../" + strings.Join(elements[len(elements)-shownElements:], "/")
	}
	return text.Printable(path)
}
