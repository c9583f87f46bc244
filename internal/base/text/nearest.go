package text

import (
	"cmp"
	"slices"
	"strings"
)

// maxTypos is the largest edit distance at which a word is still taken for a mistyped name.
const maxTypos = 2

// Nearest returns the names that a mistyped word may stand for, in the order in which they are given. A name
// matches if it differs from the word by a few typos, if it begins with the word, or if the word is the part
// after its first hyphen, as "nodes" is in "num-nodes". Case is ignored.
func Nearest(word string, names []string) []string {
	var near []string
	word = strings.ToLower(word)
	for _, name := range names {
		lower := strings.ToLower(name)
		_, ending, _ := strings.Cut(lower, "-")
		if word == ending || strings.HasPrefix(lower, word) || EditDistance(word, lower) <= maxTypos {
			near = append(near, name)
		}
	}
	return near
}

// maxSuggestions is the largest number of names that a hint suggests.
const maxSuggestions = 4

// Closest returns the few names of Nearest that need the fewest edits, in the order in which they are given. It leaves
// out a name that has nothing in common with the word, as any two short words are only a few edits apart.
func Closest(word string, names []string) []string {
	word = strings.ToLower(word)
	edits := func(name string) int { return EditDistance(word, strings.ToLower(name)) }
	near := slices.DeleteFunc(Nearest(word, names), func(name string) bool {
		return edits(name) >= max(len(word), len(name))
	})
	if len(near) <= maxSuggestions {
		return near
	}

	ranked := slices.SortedStableFunc(slices.Values(near), func(a, b string) int {
		return cmp.Compare(edits(a), edits(b))
	})
	return slices.DeleteFunc(near, func(name string) bool { return !slices.Contains(ranked[:maxSuggestions], name) })
}

// Suggest returns the hint for a word that is none of the names: a question with the Closest names, or otherwise if
// there are none.
func Suggest(word string, names []string, otherwise string) string {
	if near := Closest(word, names); len(near) > 0 {
		return "did you mean " + Or(near) + "?"
	}
	return otherwise
}
