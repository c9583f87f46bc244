package clitest

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
)

// ShellWords splits a command line at spaces outside quotes.
func ShellWords(line string) (words []string) {
	for _, word := range regexp.MustCompile(`"[^"]*"|'[^']*'|\S+`).FindAllString(line, -1) {
		words = append(words, strings.Trim(word, `"'`))
	}
	return words
}

// WriteFiles writes files, given by their names and contents.
func WriteFiles(t *testing.T, files map[string]string) {
	t.Helper()
	for name, content := range files {
		require.NoError(t, os.WriteFile(name, []byte(content), 0o600))
	}
}

// Decode parses a JSON value.
func Decode(t *testing.T, text string) (v any) {
	t.Helper()
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber() // times have 19 digits
	require.NoError(t, decoder.Decode(&v))
	return v
}

// Field returns the value at a path in a JSON text; see testenv.LookUp.
func Field(t *testing.T, text, path string) string {
	t.Helper()
	return testenv.LookUp(Decode(t, text), strings.Split(path, "."))
}
