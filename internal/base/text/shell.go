package text

import "strings"

// ShellWord quotes a word for a shell if necessary. It does not escape control characters; use Printable for that.
func ShellWord(word string) string {
	if word != "" && !strings.ContainsAny(word, " \t\n\"'\\$`&|;<>()*?[]{}#~!") {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// ShellArgument is like ShellWord, for the last argument of a command. It puts -- before a word that looks like a flag.
func ShellArgument(word string) string {
	if strings.HasPrefix(word, "-") {
		return "-- " + ShellWord(word)
	}
	return ShellWord(word)
}
