package param

import (
	"math/big"
	"strings"
	"testing"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestWholeDigits(t *testing.T) {
	for text, want := range map[string]string{
		"0": "0", "7": "7", "007": "7", "+7": "7", "-7": "-7", "-0": "0", "10": "10",
		"1e6": "1000000", "1E6": "1000000", "1e+6": "1000000", "1.5e3": "1500", "1.50e1": "15",
		".5e1": "5", "2.": "2", "2.0": "2",
		"100e-2": "1", "0e9": "0", "0.0e-9": "0", "-1.5e1": "-15", "00.25e2": "25",
		"18446744073709551616": "18446744073709551616", "1e300": "1" + strings.Repeat("0", 300),
	} {
		got, ok := NormalizeInteger(text)
		assert.True(t, ok, text)
		assert.Equal(t, want, got, text)
	}
	for _, text := range []string{
		"", " ", "+", "-", ".", "e", "e3", "1e", "1e+", ".e1", "1.5", "1.5e0", "1e-1", "150e-2", "1.55e1",
		"--1", "+-1", "-+1", "1e1e1", "1.2.3",
		"x", "0x10", "1_000", "1,000", " 1", "1 ", "1\n", "inf", "NaN", "٣", "1e301", "1e-301",
		"1e99999999999999999999",
		strings.Repeat("1", 41),
	} {
		_, ok := NormalizeInteger(text)
		assert.False(t, ok, text)
	}
}

// TestWholeDigitsAreTheNumber compares NormalizeInteger with math/big.
func TestWholeDigitsAreTheNumber(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		text := rapid.StringMatching(`[+-]?[0-9]{0,6}\.?[0-9]{0,6}([eE][+-]?[0-9]{1,2})?`).Draw(t, "text")
		want, isNumber := new(big.Rat).SetString(text)
		got, ok := NormalizeInteger(text)
		require.Equal(t, isNumber && want.IsInt(), ok, text)
		if ok {
			require.Equal(t, want.Num().String(), got, text)
		}
	})
}
