package text

import (
	"encoding/json"
	"strings"
	"testing"
	"unicode"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestWrapped(t *testing.T) {
	assert.Equal(t, []string{"a bb", "ccc d"}, Wrap(" a bb\nccc  d", 5))
	assert.Equal(t, []string{"abcdef", "g"}, Wrap("abcdef g", 3), "a word is not broken")
	assert.Equal(t, []string{""}, Wrap("", 3))
	property.Check(t, func(t *rapid.T) {
		words := rapid.SliceOfN(rapid.StringMatching(`[a-z]{1,9}`), 1, 40).Draw(t, "words")
		lines := Wrap(strings.Join(words, " "), 20)
		assert.Equal(t, words, strings.Fields(strings.Join(lines, " ")))
		for _, line := range lines {
			assert.LessOrEqual(t, len(line), 20)
		}
	})
}

func TestWrapCountsWhatIsShown(t *testing.T) {
	assert.Equal(t, []string{"é ➜ é", "é"}, Wrap("é ➜ é é", 5), "characters, not bytes")
	assert.Equal(t, []string{"\x1b[31mab\x1b[0m c"}, Wrap("\x1b[31mab\x1b[0m c", 4), "no color codes")
	assert.Equal(t, []string{"a", "k 12"}, Wrap("a k"+NoBreak+"12", 4))
}

// A shell reads the same words before and after.
func TestFoldCommand(t *testing.T) {
	assert.Equal(t, "gossip simulate", FoldCommand("gossip simulate"))
	fault := "--fault 'crash 20% at 0s'"
	assert.Equal(t, `gossip simulate random 3 --protocol plumtree --metrics coverage,t_100 \
    `+fault+" "+fault,
		FoldCommand("gossip simulate random 3 --protocol plumtree --metrics coverage,t_100 "+fault+" "+fault))
}

func TestPrintable(t *testing.T) {
	tests := []struct{ name, in, want string }{
		{"plain", "Hello World", "Hello World"},
		{"empty", "", ""},
		{"newline", "two\nlines", `two\nlines`},
		{"tab and return", "a\tb\r", `a\tb\r`},
		{"escape sequence", "\x1b[31mred\x1b[0m", `\x1b[31mred\x1b[0m`},
		{"bell, backspace, delete", "\a\b\x7f", `\x07\x08\x7f`},
		{"C1: an escape sequence of one character", "\u009b31m", `\u009b31m`},
		{"override", "a\u202eb", `a\u202eb`},
		{"isolate", "\u2066x\u2069", `\u2066x\u2069`},
		{"separators", "\u2028\u2029", `\u2028\u2029`},
		{"marks", "\u200e\u200f\u061c", `\u200e\u200f\u061c`},
		{"not UTF-8", "a\xffb", `a\xffb`},
		{"replacement character", "a\ufffdb", "a\ufffdb"},
		{"both", "\xff\ufffd", "\\xff\ufffd"},
		{"emoji", "👍🏽 🇫🇷 👩‍👩‍👧", "👍🏽 🇫🇷 👩‍👩‍👧"},
		{"England, in tags", "🏴󠁧󠁢󠁥󠁮󠁧󠁿", "🏴󠁧󠁢󠁥󠁮󠁧󠁿"},
		{"scripts", "שלום مرحبا नमस्ते 日本",
			"שלום مرحبا नमस्ते 日本"},
		{"backslash", `\n`, `\n`},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) { assert.Equal(t, tt.want, Printable(tt.in)) })
	}
}

func TestPrintableIsHarmless(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		text := string(rapid.SliceOf(rapid.Byte()).Draw(t, "bytes")) + rapid.String().Draw(t, "text")
		shown := Printable(text)
		assert.Equal(t, -1, strings.IndexFunc(shown, unicode.IsControl))
		assert.Equal(t, shown, Printable(shown), "what is printable stays as it is")
	})
}

func TestJSONCarriesEverything(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		text := rapid.String().Draw(t, "text") + "\u009b\u202e\x7f\n<&>"
		line, err := JSONLine(text)
		require.NoError(t, err)
		shown := strings.TrimSuffix(string(line), "\n")
		assert.Equal(t, -1, strings.IndexFunc(shown, controlsTerminal))
		var back string
		require.NoError(t, json.Unmarshal(line, &back))
		assert.Equal(t, text, back)
	})
}

func TestFoldCommandKeepsQuotedWordsWhole(t *testing.T) {
	start := "gossip simulate " + strings.Repeat("x", 40)
	assert.Equal(t, start+" \\\n    --fault 'cut 1 -> rest by 20%'", FoldCommand(start+" --fault 'cut 1 -> rest by 20%'"))
}
