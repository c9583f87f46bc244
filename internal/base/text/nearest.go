package text

import (
	"cmp"
	"slices"
	"strings"
)

// IsTypo reports whether a word is a name with one wrong, missing or extra letter, or with two letters swapped. A
// long word may have two such mistakes. Short words that differ more, such as churn and chart, are different words.
func IsTypo(word, name string) bool {
	const shortest, long = 3, 7
	word = strings.ToLower(word)
	name = strings.ToLower(name)

	for i := 1; i < len(word) && len(word) == len(name); i++ {
		if word[:i-1]+word[i:i+1]+word[i-1:i]+word[i+1:] == name {
			return true
		}
	}

	edits := EditDistance(word, name)
	return (edits <= 1 && len(word) >= shortest) || (edits == 2 && len(word) >= long)
}

// Nearest returns the names that a mistyped word may stand for, in the order in which they are given. A name
// matches if it differs from the word by a typo, if it begins with the word, or if the word is the part
// after its first hyphen, as "nodes" is in "num-nodes". Case is ignored.
func Nearest(word string, names []string) []string {
	var near []string
	word = strings.ToLower(word)
	for _, name := range names {
		lower := strings.ToLower(name)
		_, ending, _ := strings.Cut(lower, "-")
		if word == ending || strings.HasPrefix(lower, word) || IsTypo(word, lower) {
			near = append(near, name)
		}
	}
	return near
}

// maxSuggestions is the largest number of names that a hint suggests.
const maxSuggestions = 4

// Closest returns the few names of Nearest that need the fewest edits, in the order in which they are given. An empty
// word has none.
func Closest(word string, names []string) []string {
	if word == "" {
		return nil
	}

	word = strings.ToLower(word)
	edits := func(name string) int { return EditDistance(word, strings.ToLower(name)) }
	near := Nearest(word, names)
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
