package text

import (
	"slices"
	"strings"
	"unicode"
)

// SameName reports whether two names differ at most in letter case, accents and the separators between words, as
// Erdős–Rényi and erdos_renyi do.
func SameName(a, b string) bool { return strings.Map(foldLetter, a) == strings.Map(foldLetter, b) }

// foldLetter knows only the accents in our names. Unicode's tables would add to the memory of every node process.
func foldLetter(r rune) rune {
	switch r = unicode.ToLower(r); r {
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

// Respell returns the name of which a word is another spelling, or else the word.
func Respell[T ~string](word T, names []T) T {
	i := slices.IndexFunc(names, func(name T) bool { return SameName(string(word), string(name)) })
	if i < 0 || slices.Contains(names, word) {
		return word
	}
	return names[i]
}
