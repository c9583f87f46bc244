package settings

import (
	"encoding/json"
	"strings"
	"testing"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// mixed returns a domain of numbers and of words. Upper and lower case of a word are the same.
func mixed(numbers Domain) Domain {
	s := Words("a word")
	s.canonical, s.numbers = func(text string) (string, error) { return strings.ToLower(text), nil }, &numbers
	return s
}

func texts(values []Value) string {
	words := make([]string, len(values))
	for i, v := range values {
		words[i] = v.Text
	}
	return strings.Join(words, " ")
}

func TestParse(t *testing.T) {
	for _, tt := range []struct {
		name  string
		scale Domain
		text  string
		want  string
	}{
		{"one", DomainOf(Whole), "5", "5"},
		{"exponents", DomainOf(Whole), "1e3,1e4,1.5e5", "1000 10000 150000"},
		{"range", DomainOf(Whole), "1..5", "1 2 3 4 5"},
		{"range with a step", DomainOf(Whole), "1..10:3", "1 4 7 10"},
		{"end that no step hits", DomainOf(Whole), "1..9:3", "1 4 7"},
		{"range of one", DomainOf(Whole), "3..3", "3"},
		{"list with a range", DomainOf(Whole), "1, 2,5..8", "1 2 5 6 7 8"},
		{"tenths do not drift", DomainOf(Decimal), "0..0.5:0.1", "0 0.1 0.2 0.3 0.4 0.5"},
		{"hundredths do not drift", DomainOf(Decimal), "0.01..0.07:0.02", "0.01 0.03 0.05 0.07"},
		{"as typed", DomainOf(Decimal), "0.10,1e-6,5", "0.10 1e-6 5"},
		{"what JSON does not know", DomainOf(Decimal), ".5,+1,07", "0.5 1 7"},
		{"percentages", DomainOf(Share), "2%,0.5%,100%", "0.02 0.005 1"},
		{"percentages in a range", DomainOf(Share), "0..50%:10%", "0 0.1 0.2 0.3 0.4 0.5"},
		{"negative", DomainOf(Decimal), "-1..1:0.5", "-1 -0.5 0 0.5 1"},
		{"durations", DomainOf(DurationValue), "10ms,1m0s", "10ms 1m0s"},
		{"durations in a range", DomainOf(DurationValue), "10ms..50ms:20ms", "10ms 30ms 50ms"},
		{"durations that grow", DomainOf(DurationValue), "30s..90s:30s", "30s 1m 1m30s"},
		{"no duration", DomainOf(DurationValue), "0", "0s"},
		{"words", Words("a mode", "push", "pull"), "push,pull", "push pull"},
		{"any words", Words("a word"), "a..b,c", "a..b c"},
		{"truths", DomainOf(BoolValue), "true,false", "true false"},
		{"words and ranges", mixed(DomainOf(Whole)), "all,2..4,9..7e1:30", "all 2 3 4 9 39 69"},
		{"words that differ", mixed(DomainOf(Whole)), "a,b", "a b"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			got, err := tt.scale.Parse(tt.text)
			require.NoError(t, err)
			assert.Equal(t, tt.want, texts(got))
		})
	}
}

func TestParseRefuses(t *testing.T) {
	for _, tt := range []struct {
		name  string
		scale Domain
		text  string
		want  string
	}{
		{"nothing", DomainOf(Whole), "", "it must be a whole number"},
		{"nothing in a list", DomainOf(Whole), "1,,2", `"" is not a whole number`},
		{"a fraction", DomainOf(Whole), "1.5", "it must be a whole number"},
		{"out of bounds", Between(Whole, "1", "10"), "0", "it must be a whole number from 1 to 10"},
		{"an end out of bounds", Between(Whole, "1", "10"), "5..11", `"11" is not`},
		{"downwards", DomainOf(Whole), "5..1", "5..1 is descending; write 1..5"},
		{"no step", DomainOf(Decimal), "0..0.5", "0..0.5 needs a step, like 0..0.5:0.05"},
		{"no step of durations", DomainOf(DurationValue), "10ms..20ms", "needs a step, like 10ms..20ms:1ms"},
		{"step 0", DomainOf(Whole), "1..5:0", `the step "0" of 1..5:0 must be positive`},
		{"step backwards", DomainOf(Whole), "1..5:-1", "must be positive"},
		{"no end", DomainOf(Whole), "1..", `"" is not a whole number`},
		{"no beginning", DomainOf(Whole), "..5", `"" is not a whole number`},
		{"three dots", DomainOf(Whole), "1...5", "is not a whole number"},
		{"too many", DomainOf(Whole), "1..1e6", "1..1e6 has more than 10000 values"},
		{"too many in all", DomainOf(Whole), "1..9999,20000..20001", "more than 10000 values"},
		{"twice", DomainOf(Whole), "1,1e0", "1 is listed twice"},
		{"twice, as it was typed", DomainOf(Decimal), "0.1,0.2,0.1", "0.1 is listed twice"},
		{"twice, once in percent", DomainOf(Share), "2%,0.02", "2% is listed twice: 0.02 is the same"},
		{"percent of no whole", DomainOf(Decimal), "50%", "it must be a number"},
		{"twice in two forms", DomainOf(Decimal), "0.1,0.10", "0.1 is listed twice: 0.10 is the same"},
		{"twice with an exponent", DomainOf(Decimal), "0.1,1e-1", "0.1 is listed twice: 1e-1 is the same"},
		{"twice in a range", DomainOf(Decimal), "0.10,0..0.5:0.1", "0.10 is listed twice: 0.1 is the same"},
		{"twice in two units", DomainOf(DurationValue), "50ms,0.05s",
			"50ms is listed twice: 0.05s is the same"},
		{"a range among words downwards", mixed(DomainOf(Whole)), "a,3..1",
			"3..1 is descending; write 1..3"},
		{"a range of words", mixed(DomainOf(Whole)), "a..b", `"a" is not a whole number`},
		{"a range out of bounds", mixed(Between(Whole, "1", "9")), "0..3",
			`"0" is not a whole number from 1 to 9`},
		{"a word in a range", mixed(DomainOf(Whole)), "3,1..4", "3 is listed twice"},
		{"twice in words", mixed(DomainOf(Whole)), "a,b,A", "a is listed twice: A is the same"},
		{"not a number", DomainOf(Decimal), "x,1", `"x" is not a number`},
		{"NaN", DomainOf(Decimal), "NaN", "it must be a number"},
		{"infinite", DomainOf(Decimal), "Inf", "it must be a number"},
		{"fractions of integers", DomainOf(Decimal), "1/3", "it must be a number"},
		{"huge exponent", DomainOf(Decimal), "1e999999999", "it must be a number"},
		{"too large", DomainOf(Whole), "1e30", "it must be a whole number"},
		{"no unit", DomainOf(DurationValue), "10", "it must be a duration like 10ms"},
		{"unknown word", Words("push or pull", "push", "pull"), "push,pll", `"pll" is not push or pull`},
		{"no truth", DomainOf(BoolValue), "maybe", "it must be true or false"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			_, err := tt.scale.Parse(tt.text)
			assert.ErrorContains(t, err, tt.want)
		})
	}
}

func TestValuesAreNumbers(t *testing.T) {
	values, err := DomainOf(DurationValue).Parse("250ms,2s")
	require.NoError(t, err)
	assert.Equal(t, 0.25, values[0].Number, "durations are placed by their seconds")
	values, err = DomainOf(Decimal).Parse("0..0.5:0.1")
	require.NoError(t, err)
	assert.Equal(t, 0.3, values[3].Number, "the nearest number to 0.3")
	line, err := json.Marshal([]Value{values[3], {Text: "10ms", Kind: DurationValue},
		{Text: "true", Kind: BoolValue}, {Text: `a"b`}, {Text: "1KiB", Kind: Size, Number: 1024}})
	require.NoError(t, err)
	assert.Equal(t, `[0.3,"10ms",true,"a\"b",1024]`, string(line))
}

// Every accepted value is valid JSON, and Parse reads its text as the same value.
func TestWhatIsShownIsRead(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		domains := []Domain{DomainOf(Whole), DomainOf(Decimal), DomainOf(DurationValue)}
		domain := rapid.SampledFrom(domains).Draw(t, "scale")
		text := rapid.StringMatching(`-?[0-9]{0,4}(\.[0-9]{0,3})?(e-?[0-9])?(ms|s|m)?`+
			`(\.\.[0-9]{0,3}(\.[0-9])?(ms|s)?(:[0-9]{0,2}(ms)?)?)?`).Draw(t, "text")
		values, err := domain.Parse(text)
		if err != nil {
			return
		}
		for _, v := range values {
			line, err := json.Marshal(v)
			require.NoError(t, err)
			require.True(t, json.Valid(line), "%s", line)
			again, err := domain.Parse(v.Text)
			require.NoError(t, err)

			v.Typed = "" // the standard spelling was typed this time
			require.Equal(t, []Value{v}, again)
		}
	})
}

func TestSplitList(t *testing.T) {
	for text, want := range map[string]string{
		"10ms":                              "10ms",
		"10ms,20ms":                         "10ms 20ms",
		"normal:10ms,2ms":                   "normal:10ms,2ms",
		"1ms,normal:10ms,2ms,exp:3ms":       "1ms normal:10ms,2ms exp:3ms",
		"normal:10ms,2ms,normal:20ms,2ms":   "normal:10ms,2ms normal:20ms,2ms",
		"5ms..20ms,normal:10ms,2ms,1ms,2ms": "5ms..20ms normal:10ms,2ms 1ms 2ms",
	} {
		assert.Equal(t, want, strings.Join(SplitList(text), " "), text)
	}
}
