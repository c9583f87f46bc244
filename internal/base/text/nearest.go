package text

import "strings"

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
