package erasure

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"pgregory.net/rapid"

	"gossip/internal/core/gossip"
	"gossip/internal/test/property"
)

func TestAnyNeededPiecesRebuildTheText(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		text := rapid.StringN(1, -1, 2000).Draw(t, "text")
		needed := rapid.OneOf(rapid.IntRange(1, 8), rapid.IntRange(1, gossip.MaxParts)).Draw(t, "needed")
		all := make([]int, gossip.MaxParts)
		for i := range all {
			all[i] = i
		}

		var pieces [gossip.MaxParts][]byte
		for _, index := range rapid.Permutation(all).Draw(t, "order")[:needed] {
			pieces[index] = ReedSolomon{}.AppendPiece(nil, text, index, needed)
			assert.Len(t, pieces[index], gossip.PieceSize(len(text), needed))
		}
		assert.Equal(t, text, ReedSolomon{}.Rebuild(pieces, needed, len(text)))
	})
}

// The pieces are a part of the wire protocol, so the library must compute the code that the package describes.
func TestThePiecesAreThoseOfTheCauchyMatrix(t *testing.T) {
	multiply := func(a, b byte) (product byte) {
		for ; b > 0; b >>= 1 {
			product ^= a * (b & 1)
			a = a<<1 ^ 0x1d*(a>>7)
		}
		return product
	}
	divide := func(a, b byte) (quotient byte) {
		for multiply(quotient, b) != a {
			quotient++
		}
		return quotient
	}

	assert.Equal(t, "hel", string(ReedSolomon{}.AppendPiece(nil, "hello", 0, 2)))
	assert.Equal(t, "lo\x00", string(ReedSolomon{}.AppendPiece(nil, "hello", 1, 2)))
	for _, r := range []byte{2, 7, 255} {
		var want []byte
		for k := range 3 {
			want = append(want, divide("hel"[k], r)^divide("lo\x00"[k], r^1))
		}
		assert.Equal(t, want, ReedSolomon{}.AppendPiece(nil, "hello", int(r), 2), "piece %d", r)
	}
}
