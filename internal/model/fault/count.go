package fault

import (
	"slices"
	"strconv"
	"strings"

	"gossip/internal/files/nodename"
)

// This file reads the choices that draw their nodes: a percentage or a count, and the word that may follow it.

// intBits is the number of bits that an unsigned number may have, so that it fits into an int on every machine.
const intBits = 31

// The words that say which nodes a percentage or a count takes.
const (
	Random = "random" // any nodes; this is the default
	Hubs   = "hubs"   // the nodes with the most peers
)

const drawWordHint = "write how many nodes to take before random or hubs, as in '10% hubs' or '5 hubs'"

// drawWord returns Random or Hubs if a word spells one of them, and otherwise "".
func drawWord(word string) string {
	switch strings.ToLower(strings.TrimSpace(word)) {
	case Random:
		return Random
	case Hubs, "hub":
		return Hubs
	}
	return ""
}

// isDrawWordList reports whether a text is a list such as random,hubs. A list with a misspelled word counts too, so
// that the error can name that word.
func isDrawWordList(text string) bool {
	words := strings.Split(text, ",")
	isDrawWord := func(word string) bool { return drawWord(word) != "" }
	return words[0] != "" && slices.ContainsFunc(words, isDrawWord)
}

// listsHubs reports whether a list such as random,hubs has the word for hubs.
func listsHubs(list string) bool {
	return slices.ContainsFunc(strings.Split(list, ","), func(word string) bool { return drawWord(word) == Hubs })
}

// isCountUnit reports whether a word turns the number before it into a count of nodes.
func isCountUnit(word string) bool {
	return strings.EqualFold(word, "nodes") || strings.EqualFold(word, "node") || isDrawWordList(word)
}

// cutDrawWord splits a text such as "10% hubs" into its number and the result of drawWord. If the text does not end
// with such a word, the word is "".
func cutDrawWord(text string) (number, word string) {
	fields := strings.Fields(text)
	if len(fields) < 2 {
		return text, ""
	}

	last := len(fields) - 1
	word = drawWord(fields[last])
	if word == "" {
		return text, ""
	}
	return strings.Join(fields[:last], " "), word
}

// parseCount reads a count such as "5 nodes" or "5 hubs". It reports false for any other text.
func parseCount(text string) (Nodes, bool) {
	words := strings.Fields(text)
	if len(words) != 2 || !isCountUnit(words[1]) || strings.Contains(words[1], ",") {
		return Nodes{}, false
	}
	count, err := strconv.ParseUint(words[0], 10, intBits)
	return Nodes{Which: Counted, Number: int(count), word: drawWord(words[1])}, err == nil
}

// MeansAll reports whether a text is the keyword for all nodes, which includes the nodes that are added later.
func MeansAll(text string) bool {
	nodes, err := parseNodes(text)
	return err == nil && nodes.Which == All
}

// ParseDraw reads a percentage or a count, such as 10%, "5 nodes" or "10% hubs". It reports false for any other text,
// and for the name of a node.
func ParseDraw(text string, names nodename.Table) (Nodes, bool) {
	nodes, err := parseNodes(text)
	if err != nil || !nodes.isDrawn() || isNameList(text, names) {
		return Nodes{}, false
	}
	return nodes, true
}

// isDrawn reports whether the nodes are given by their number, so that the seed takes part in choosing them.
func (nodes Nodes) isDrawn() bool { return nodes.Which == Percentage || nodes.Which == Counted }

// AreHubs reports whether the choice takes the nodes with the most peers.
func (nodes Nodes) AreHubs() bool { return nodes.word == Hubs }
