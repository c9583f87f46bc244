package dataset

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// numbered returns a table whose first feature is the index of the row, and whose second is constant.
func numbered(rows int, classOf func(i int) bool) *Table {
	t := &Table{Features: 2}
	for i := range rows {
		t.Values, t.Classes = append(t.Values, float64(i), 0.1), append(t.Classes, 0)
		if classOf(i) {
			t.Classes[i] = 1
		}
	}
	return t
}

func TestEveryTenthRowIsForTestingAndTheOthersSetTheScale(t *testing.T) {
	s, err := New(numbered(20, func(i int) bool { return i < 8 }))
	require.NoError(t, err)
	assert.Equal(t, Size{TrainingRows: 18, TestRows: 2, Features: 2}, s.Size())
	// Rows 1 to 19 without 10 have the mean 10 and the variance 2 × 285 / 18.
	assert.InDeltaSlice(t, []float64{-10 / 5.627314, 0, 0, 0}, s.Test.Values, 1e-6)
	assert.Equal(t, []uint8{1, 0}, s.Test.Classes)
}

func TestAlternatingClassesAreBothAmongTheTestRows(t *testing.T) {
	s, err := New(numbered(100, func(i int) bool { return i%2 == 1 }))
	require.NoError(t, err)
	assert.Equal(t, [2]int{5, 5}, s.Test.countClasses())
}

func TestClassZeroIsTheMoreFrequent(t *testing.T) {
	s, err := New(numbered(100, func(i int) bool { return i >= 30 }))
	require.NoError(t, err)
	assert.Equal(t, [2]int{63, 27}, s.Train.countClasses())
	assert.InDelta(t, 0.3, s.BaselineError(), 1e-12)
}

func TestADealGivesEachRowToOneShare(t *testing.T) {
	s, err := New(numbered(230, func(i int) bool { return i < 90 }))
	require.NoError(t, err)
	for _, skew := range []float64{0, 0.37, 0.999, 1} {
		for _, shares := range []int{1, 10, 300} {
			deal, mixed := s.Deal(shares, skew, 7), 0
			var dealt []int
			for number := 1; number <= shares; number++ {
				rows := deal.Share(number).Train
				assert.InDelta(t, 207/float64(shares), rows.Len(), 0.999)
				if counts := rows.countClasses(); min(counts[0], counts[1]) > 0 {
					mixed++
				}
				dealt = append(dealt, deal.rows[number-1]...)
			}
			slices.Sort(dealt)
			assert.Len(t, dealt, 207)
			assert.Len(t, slices.Compact(dealt), 207)
			assert.Zero(t, deal.Share(shares+1).Train.Len(), "a node that is added later")
			if shares == 10 && (skew == 0 || skew == 1) {
				assert.Equal(t, map[float64]int{0: 10, 1: 1}[skew], mixed, "shares with both classes")
			}
		}
	}
	assert.Equal(t, s.Deal(10, 0.5, 1), s.Deal(10, 0.5, 1))
	assert.NotEqual(t, s.Deal(10, 0.5, 1).rows, s.Deal(10, 0.5, 2).rows)
}

// The hash covers the generator, the standardization and the format in which networks store their data.
func TestTheSyntheticDataIsTheSameEverywhere(t *testing.T) {
	assert.Equal(t, "18c9fce51db14f87", fmt.Sprintf("%.8x", sha256.Sum256(Synthetic().Encode())))
}

func TestDecodeRefusesDamage(t *testing.T) {
	s, err := New(numbered(12, func(i int) bool { return i < 5 }))
	require.NoError(t, err)
	encoded := s.Encode()
	decoded, err := Decode(encoded)
	require.NoError(t, err)
	assert.Equal(t, s, decoded)
	for i := range encoded {
		_, err := Decode(encoded[:i])
		require.Error(t, err, "cut at %d", i)
		changed := slices.Clone(encoded)
		changed[i] ^= 4
		_, err = Decode(changed)
		require.Error(t, err, "changed at %d", i)
	}
}
