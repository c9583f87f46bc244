package textfile

import (
	"encoding/json"
	"io"
	"strings"
	"testing"

	"github.com/BurntSushi/toml"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCheckTOML(t *testing.T) {
	const deep, long = "values are nested more than 16 levels deep", "a key is longer than 100 bytes"
	times := strings.Repeat
	for text, want := range map[string]string{
		"a = " + times("[", 16) + times("]", 16):                "",
		"a = [" + times("[1.5], {b.c = 2.5},\n", 50) + "]":      "",
		times("[[t.u]]\na.b = 1\n", 50):                         "",
		"a = '" + times("[", 200) + "' # " + times("{", 20):     "",
		`a = """\"""` + "\n" + times("[", 20) + `""""`:          "",
		"a = ['" + times("x", 200) + "']":                       "",
		"\na = " + times("[", 17):                               "line 2: " + deep,
		"a = " + times("{a=", 17):                               "line 1: " + deep,
		times("a.", 17) + "a = 1":                               "line 1: " + deep,
		"[" + times("'a'.", 16) + "a]":                          "line 1: " + deep,
		"[" + times("a.", 9) + "a]\n" + times("a.", 7) + "a= 1": "line 2: " + deep,
		`a = ['\', ` + times("[", 16):                           "line 1: " + deep,
		"[" + times("a", 101) + "]":                             "line 1: " + long,
		"a = {b = 1, '" + times("a", 101) + "' = 1}":            "line 1: " + long,
	} {
		if err := CheckTOML(text); want == "" {
			assert.NoError(t, err, text)
		} else {
			assert.EqualError(t, err, want, text)
		}
	}
}

// depthOf returns the levels of a decoded value. An array of tables with headers counts with its tables.
func depthOf(value any) (depth int) {
	switch v := value.(type) {
	case map[string]any:
		for _, each := range v {
			depth = max(depth, depthOf(each))
		}
	case []any:
		for _, each := range v {
			depth = max(depth, depthOf(each))
		}
	case []map[string]any:
		for _, each := range v {
			depth = max(depth, depthOf(each)-1)
		}
	default:
		return 0
	}
	return depth + 1
}

// FuzzCheckTOML compares the check with the depth that the decoder finds.
func FuzzCheckTOML(f *testing.F) {
	f.Add("a = [1, {b.c = '''x'''}] # [\n[t.\"u\"]\nv = \"\\\"\"\n")
	f.Add("[a.b.c.d]\ne.f = [[[[{g.h = [[[{i = {j = [[1]]}}]]]}]]]]")
	f.Fuzz(func(t *testing.T, text string) {
		checked := CheckTOML(text)
		var value map[string]any
		if _, err := toml.Decode(text[:min(len(text), 2000)], &value); err != nil || len(text) > 2000 {
			return
		}
		switch depth := depthOf(value) - 1; {
		case depth > MaxNesting:
			require.Error(t, checked)
		case !strings.Contains(text, "{"): // the decoder drops some levels of inline tables in arrays
			require.NotErrorIs(t, checked, ErrTooDeep)
		}
	})
}

func TestEndlessJSON(t *testing.T) {
	_, err := io.Copy(io.Discard, LimitJSON(io.MultiReader(strings.NewReader(`{"a":"`), new(zeros))))
	assert.ErrorIs(t, err, ErrLongValue)
}

// FuzzLimitJSON compares the limit with the depth that the decoder finds.
func FuzzLimitJSON(f *testing.F) {
	f.Add(`{"a\\":["\"` + strings.Repeat("[", 20) + `"]}`)
	for _, depth := range []int{MaxNesting, MaxNesting + 1} {
		f.Add(strings.Repeat("[", depth) + strings.Repeat("]", depth))
	}
	f.Fuzz(func(t *testing.T, text string) {
		got, err := io.ReadAll(LimitJSON(strings.NewReader(text)))
		if !json.Valid([]byte(text)) {
			return
		}
		depth, deepest, tokens := 0, 0, json.NewDecoder(strings.NewReader(text))
		tokens.UseNumber()
		for token, err := tokens.Token(); err == nil; token, err = tokens.Token() {
			switch token {
			case json.Delim('['), json.Delim('{'):
				depth++
			case json.Delim(']'), json.Delim('}'):
				depth--
			}
			deepest = max(deepest, depth)
		}
		if deepest > MaxNesting {
			require.ErrorIs(t, err, ErrTooDeep)
			return
		}
		require.NoError(t, err)
		require.Equal(t, text, string(got))
	})
}
