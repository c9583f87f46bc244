package text

import (
	"slices"
	"unicode"
	"unicode/utf8"
)

// SameName reports whether two names differ at most in letter case, accents and the separators between words, as
// Erdős–Rényi and erdos_renyi do.
func SameName(a, b string) bool {
	for {
		var x, y rune
		x, a = cutLetter(a)
		y, b = cutLetter(b)
		if x != y || x < 0 {
			return x == y
		}
	}
}

// cutLetter returns the first letter that foldLetter keeps of a name, or -1 if there is none, and the text after it.
func cutLetter(name string) (letter rune, rest string) {
	for name != "" {
		r, size := utf8.DecodeRuneInString(name)
		name = name[size:]
		if letter = foldLetter(r); letter >= 0 {
			return letter, name
		}
	}
	return -1, ""
}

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
	if slices.Contains(names, word) {
		return word
	}

	i := slices.IndexFunc(names, func(name T) bool { return SameName(string(word), string(name)) })
	if i < 0 {
		return word
	}
	return names[i]
}
