package text

import (
	"slices"
	"strings"
	"unicode"
)

// SameName reports whether two names differ at most in letter case, accents and the separators between words, as
// Erdős–Rényi and erdos_renyi do.
func SameName(a, b string) bool { return strings.Map(foldLetter, a) == strings.Map(foldLetter, b) }

// foldLetter maps a letter to lower case without its accent, and drops separators. It knows only the accents that occur
// in this program's names, because Unicode's tables would add to the memory of every node process.
func foldLetter(r rune) rune {
	r = unicode.ToLower(r)
	switch r {
	case '-', '–', '_', ' ', '\u0301', '\u0308', '\u030b': // separators and combining accents
		return -1
	case 'á':
		return 'a'
	case 'é':
		return 'e'
	case 'ő', 'ö':
		return 'o'
	}
	return r
}

// Respell corrects the spelling of a word: it returns the first of the names for which SameName is true. It returns the
// word unchanged if names contains the word exactly, or if no name matches.
func Respell[T ~string](word T, names []T) T {
	i := slices.IndexFunc(names, func(name T) bool { return SameName(string(word), string(name)) })
	if i < 0 || slices.Contains(names, word) {
		return word
	}
	return names[i]
}
