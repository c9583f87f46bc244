package decimal

import (
	"math"
	"regexp"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

var leadingDigits = regexp.MustCompile(`^[0-9]*`)

// requirePrefixLikeStrconv compares Prefix with strconv.
func requirePrefixLikeStrconv(t *testing.T, input []byte) {
	digits := string(leadingDigits.Find(input))
	want, err := strconv.ParseInt(digits, 10, 64)
	wantSize := len(digits)
	if err != nil || strconv.FormatInt(want, 10) != digits {
		want, wantSize = 0, 0
	}
	if n, size := Prefix(input); n != want || size != wantSize {
		t.Fatalf("Prefix(%q) = %d, %d; want %d, %d", input, n, size, want, wantSize)
	}
}

func FuzzPrefix(f *testing.F) {
	for _, seed := range []string{
		"", "0", "00", "01", "-1", "+1", "7]", "12345678", "123456789,", "1700000000000000001\"",
		"9223372036854775807", "9223372036854775808", "18446744073709551617", "000000000000000000001",
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(requirePrefixLikeStrconv)
}

func TestPrefixStopsAtEveryOtherByteInEveryPosition(t *testing.T) {
	for position := range 20 {
		for c := range 256 {
			input := []byte("1909090909090909090,")
			input[position] = byte(c)
			requirePrefixLikeStrconv(t, input)
		}
	}
}

func TestAppendWritesLikeStrconv(t *testing.T) {
	numbers := []int64{math.MinInt64, -1, 0, 9, 1e18 - 1, 1e18, math.MaxInt64}
	for group := range int64(10000) { // every value in every group of four digits
		numbers = append(numbers, 1e18+group*1_0001_0001_0001*100+group%100, 1e18+group*1_0001_0001*1000+group%1000)
		numbers = append(numbers, max(1000, group%9223)*1e15)
	}
	for _, n := range numbers {
		if got, want := string(Append([]byte("x"), n)), "x"+strconv.FormatInt(n, 10); got != want {
			require.Equal(t, want, got)
		}
	}
}
