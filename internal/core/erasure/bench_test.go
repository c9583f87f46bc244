package erasure

import (
	"fmt"
	"strings"
	"testing"

	"gossip/internal/core/gossip"
)

// BenchmarkMegabyte measures the worst case, in which all pieces are parity pieces.
func BenchmarkMegabyte(b *testing.B) {
	text := strings.Repeat("0123456789", 100_000)
	for _, needed := range []int{4, 32, 128} {
		var pieces [gossip.MaxParts][]byte
		for index := needed; index < 2*needed; index++ {
			pieces[index] = ReedSolomon{}.AppendPiece(nil, text, index, needed)
		}

		b.Run(fmt.Sprint("piece/needed=", needed), func(b *testing.B) {
			for b.Loop() {
				ReedSolomon{}.AppendPiece(nil, text, needed, needed)
			}
		})
		b.Run(fmt.Sprint("rebuild/needed=", needed), func(b *testing.B) {
			for b.Loop() {
				ReedSolomon{}.Rebuild(pieces, needed, len(text))
			}
		})
	}
}
