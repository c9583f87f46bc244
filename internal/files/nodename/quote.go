package nodename

import "strings"

// beforeName lists the characters that may precede an opening quote, and afterName lists the characters that may
// follow a closing quote. Elsewhere a quote is part of a name, as in O'Hare.
const (
	beforeName = " \t,|>."
	afterName  = " \t,|-.:"
)

// Mask returns a text of the same length as s. It replaces each quoted name, and each Prefix before a name, with
// underscores. A search in the result finds only the separators and keywords that are not part of a name.
func Mask(s string) string {
	masked := []byte(s)
	for i := 0; i < len(s); i++ {
		mayBeginName := i == 0 || strings.Contains(beforeName, s[i-1:i])
		if !mayBeginName {
			continue
		}

		length := 0
		if strings.HasPrefix(s[i:], Prefix) {
			length = len(Prefix)
		}
		length += quotedLength(s[i+length:])
		if length > 0 {
			copy(masked[i:], strings.Repeat("_", length))
			i += length - 1 // continue after the masked text
		}
	}
	return string(masked)
}

// quotedLength returns the length of the quoted name with which a text begins, including its quotes; 0 if there
// is none.
func quotedLength(s string) int {
	if s == "" || (s[0] != '"' && s[0] != '\'') {
		return 0
	}

	for i := 1; i < len(s); i++ {
		switch s[i] {
		case '\\':
			i++ // skip the escaped character
		case s[0]: // the closing quote, which must end the name
			end := i + 1
			if end == len(s) || strings.Contains(afterName, s[end:end+1]) {
				return end
			}
			return 0
		}
	}
	return 0
}

// Split is strings.Split, but does not split within quoted names.
func Split(s, separator string) []string {
	// Split the masked text, and replace each part by the text at the same position of s.
	parts := strings.Split(Mask(s), separator)
	at := 0
	for i, part := range parts {
		parts[i] = s[at : at+len(part)]
		at += len(part) + len(separator)
	}
	return parts
}

// CutAtKeyword splits s before the first word that is one of the keywords, in any letter case. Words within quoted
// names do not count. If s has no keyword, rest is "".
func CutAtKeyword(s string, keywords ...string) (before, rest string) {
	masked := Mask(s)
	at := 0
	for word := range strings.FieldsSeq(masked) {
		at += strings.Index(masked[at:], word)
		for _, keyword := range keywords {
			if strings.EqualFold(word, keyword) {
				return s[:at], s[at:]
			}
		}
		at += len(word)
	}
	return s, ""
}

func quote(name string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(name) + `"`
}

// unquote returns the name between double or single quotes, and whether the word has them. A backslash escapes
// a quote or a backslash.
func unquote(word string) (string, bool) {
	if word == "" || quotedLength(word) != len(word) {
		return word, false
	}
	return strings.NewReplacer(`\\`, `\`, `\"`, `"`, `\'`, `'`).Replace(word[1 : len(word)-1]), true
}
