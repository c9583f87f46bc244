package text

import "strings"

// ShellWord quotes a word for a shell, if it needs that. The result may need Printable.
func ShellWord(word string) string {
	if word != "" && !strings.ContainsAny(word, " \t\n\"'\\$`&|;<>()*?[]{}#~!") {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// ShellArgument is ShellWord for the last argument of a command. It puts -- before one that looks like a flag.
func ShellArgument(word string) string {
	if strings.HasPrefix(word, "-") {
		return "-- " + ShellWord(word)
	}
	return ShellWord(word)
}
