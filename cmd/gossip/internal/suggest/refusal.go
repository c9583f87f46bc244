package suggest

import (
	"regexp"
	"slices"

	"gossip/cmd/gossip/internal/cmdline"
)

// A refusal is a command line with the error that it has caused.
type refusal struct {
	cmdline.Line
	err           error
	takesTopology bool

	isOfCorrection bool // the line is an attempt at a correction, so the user does not see err
}

// unknownFlag returns the index of the unknown flag that the error is about, or -1.
func (r refusal) unknownFlag() int {
	return slices.IndexFunc(r.Items, func(item cmdline.Item) bool { return item.IsUnknown && r.mentions(item.Flag) })
}

// blames reports whether the error is about an item. Rules leave the other items as the user has typed them.
func (r refusal) blames(item cmdline.Item) bool {
	if item.IsUnknown {
		return r.mentions(item.Flag)
	}
	if !item.IsArgument() && r.mentions("--"+item.Name) {
		return true
	}
	return slices.ContainsFunc(partsOf(item.Value), r.mentions)
}

// blamed returns the indexes of the items that the error is about.
func (r refusal) blamed() (indexes []int) {
	for i, item := range r.Items {
		if r.blames(item) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// mentions reports whether the text of the error has a word.
func (r refusal) mentions(word string) bool {
	const boundary = `[^\w-]`
	pattern := "(?i)" + boundary + regexp.QuoteMeta(word) + boundary
	isFound, _ := regexp.MatchString(pattern, " "+r.err.Error()+" ") // a word with invalid UTF-8 is not found
	return isFound
}

// accepts reports whether the command of the line has a flag that its help lists.
func (r refusal) accepts(name string) bool {
	flag := r.Cmd.Flag(name)
	return flag != nil && !flag.Hidden
}
