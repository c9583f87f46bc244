package text

import (
	"testing"
	"time"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestPlurals(t *testing.T) {
	for n, want := range map[int][3]string{
		0: {"0 nodes", "0 nodes", "0 nodes were"}, 1: {"1 node", "1 node", "1 node was"},
		2:    {"2 nodes", "2 nodes", "2 nodes were"},
		1000: {"1000 nodes", "1,000 nodes", "1,000 nodes were"},
	} {
		assert.Equal(t, want, [3]string{Amount(n, "node"), Count(n, "node"), CountWere(n, "node")})
	}
}

func TestThousands(t *testing.T) {
	for n, want := range map[int]string{0: "0", 999: "999", 1000: "1,000", 499500: "499,500",
		1234567: "1,234,567", -1000: "-1,000"} {
		assert.Equal(t, want, Thousands(n))
	}
}

func TestNumbers(t *testing.T) {
	assert.Equal(t, "0", Thousands(0))
	assert.Equal(t, "999", Thousands(999))
	assert.Equal(t, "1,000", Thousands(1000))
	assert.Equal(t, "12,345,678", Thousands(12345678))
	assert.Equal(t, "-123", Thousands(-123))
	assert.Equal(t, "-1,234", Thousands(-1234))

	assert.Equal(t, "100%", Percent(16, 16))
	assert.Equal(t, "99.9%", Percent(9999, 10000), "not all is never 100%")
	assert.Equal(t, "<0.1%", Percent(1, 10000), "some is never 0%")
	assert.Equal(t, "0%", Percent(0, 0))

	for text, ns := range map[string]int64{"0ms": 0, "0.25ms": 250_000, "1.4ms": 1_400_000,
		"99.9ms": 99_900_000, "123ms": 123_000_000, "2.50s": 2_500_000_000} {
		assert.Equal(t, text, ShortTime(time.Duration(ns)))
	}
	assert.Equal(t, "1 node", Count(1, "node"))
	assert.Equal(t, "1,000 nodes", Count(1000, "node"))
}

func TestSizes(t *testing.T) {
	for text, want := range map[string]int64{
		"1": 1, "100000": 100000, "5B": 5, "512MiB": 512 << 20, "2 GiB": 2 << 30, "1KiB": 1024, "3kB": 3000,
		"2MB": 2e6, "1GB": 1e9,
		"1e6": 1e6, "1.5e3 kB": 1500e3,
	} {
		got, err := ParseSize(text)
		require.NoError(t, err, text)
		assert.Equal(t, want, got, text)
	}
	for _, text := range []string{"", "0", "-1", "x", "MiB", "1.5", "0.0001kB", "100Kb", "1Mbit", "1e0.5kB", "1e19", "1TiB",
		"9223372036854775807GiB", "99999999999999999999"} {
		_, err := ParseSize(text)
		assert.Error(t, err, text)
	}
	property.Check(t, func(t *rapid.T) {
		n := rapid.Int64Range(1, 1<<62).Draw(t, "n")
		back, err := ParseSize(FormatSize(n))
		require.NoError(t, err)
		assert.Equal(t, n, back)
	})
	assert.Equal(t, "512MiB", FormatSize(512<<20))
	assert.Equal(t, "1.7 MiB", RoundSize(1700<<10))
	assert.Equal(t, "12 KiB", RoundSize(12<<10))
	assert.Equal(t, "17 B", RoundSize(17))
}

func TestParseRate(t *testing.T) {
	for text, want := range map[string]int64{
		"100KB": 100_000, "100kB/s": 100_000, "1.5MiB": 3 << 19, "2000": 2000, "50Mbit": 6_250_000,
		"50 Mbit/s": 6_250_000, "50Mbps": 6_250_000, "50Mb/s": 6_250_000, "2.5Gbit": 312_500_000, "8kbit": 1000,
	} {
		got, err := ParseRate(text)
		require.NoError(t, err, text)
		assert.Equal(t, want, got, text)
		back, err := ParseRate(FormatRate(got, text))
		require.NoError(t, err, text)
		assert.Equal(t, want, back, text)
	}
	for _, text := range []string{"", "0Mbit", "50Mb", "50M", "1MB/h", "Mbit", "-1MB"} {
		_, err := ParseRate(text)
		assert.Error(t, err, text)
	}
}

func TestParseShare(t *testing.T) {
	for text, want := range map[string]float64{
		"2%": 0.02, "0.02": 0.02, "2.3%": 0.023, "0.1 %": 0.001, "100%": 1, "0%": 0, "1e-6": 1e-6, "5": 5,
	} {
		got, err := ParseShare(text)
		require.NoError(t, err, text)
		assert.Equal(t, want, got, "%s, to the last bit", text)
	}
	for _, text := range []string{"", "%", "%2", "2%%", "two", "x%"} {
		_, err := ParseShare(text)
		assert.Error(t, err, text)
	}
}
