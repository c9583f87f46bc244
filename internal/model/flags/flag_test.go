package flags

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestParams(t *testing.T) {
	var p Params
	require.NoError(t, p.Set("k=3"))
	require.NoError(t, p.Set("mode=a=b"))
	assert.Empty(t, p.Repeated())
	for _, text := range []string{"", "k", "k=", "=3"} {
		assert.Error(t, p.Set(text), text)
	}
	assert.Equal(t, "k=3,mode=a=b", p.String())
	require.NoError(t, p.Set("mode=c"))
	assert.Equal(t, "mode", p.Repeated())
}

// Every integer flag accepts the notations of simulate -n.
func TestInt(t *testing.T) {
	var value int
	flag := Int(&value, 3, 1, 1_000_000)
	assert.Equal(t, "3", flag.String())
	for text, want := range map[string]int{"1": 1, "016": 16, "1e1": 10, "1e6": 1_000_000, "1E6": 1_000_000,
		"1.5e3": 1500, "2.0": 2, "+7": 7} {
		require.NoError(t, flag.Set(text), text)
		assert.Equal(t, want, value, text)
	}
	for _, text := range []string{"", "0", "-1", "x", "1.5", "1.5e0", "1e-1", "1000001", "1e7", "1e19",
		"1e300", "1e9999", "99999999999999999999", "0x10", "1_000"} {
		before := value
		assert.EqualError(t, flag.Set(text), "it must be an integer from 1 to 1000000", text)
		assert.Equal(t, before, value, text)
	}
}

func TestSeed(t *testing.T) {
	var s Seed
	assert.Empty(t, s.String())
	require.NoError(t, s.Set("18446744073709551615"))
	assert.Equal(t, "18446744073709551615", s.String())
	require.NoError(t, s.Set("1e19"))
	assert.Equal(t, "10000000000000000000", s.String())
	for _, text := range []string{"18446744073709551616", "2e19", "-1", "1.5", ""} {
		assert.EqualError(t, s.Set(text), "it must be an integer from 0 to 18446744073709551615", text)
	}
}

func TestFraction(t *testing.T) {
	for text, want := range map[string]string{
		"100%": "100%", "1": "100%", "99.5%": "99.5%", "0.9": "90%", " 50 % ": "50%", "0.1%": "0.1%",
	} {
		var s Fraction
		require.NoError(t, s.Set(text), text)
		assert.Equal(t, want, s.String(), text)
	}
	for _, text := range []string{"", "%", "0", "0%", "-1%", "101%", "90", "1.01", "x", "NaN", "Inf",
		"1e400%"} {
		assert.Error(t, new(Fraction).Set(text), text)
	}
}

func TestFractionOfNodes(t *testing.T) {
	tests := []struct {
		text    string
		n, want int
	}{
		{"100%", 16, 16}, {"90%", 16, 15}, {"0.7", 10, 7}, {"50%", 3, 2}, {"0.1%", 16, 1}, {"99%", 1000, 990},
		{"99.9%", 1001, 1000}, {"100%", 0, 1},
	}
	for _, test := range tests {
		var s Fraction
		require.NoError(t, s.Set(test.text))
		assert.Equal(t, test.want, s.Of(test.n), "%s of %d", test.text, test.n)
	}
}
