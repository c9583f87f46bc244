// Package erasure computes the pieces that the parts of a message carry between real nodes.
//
// The code is a systematic Reed-Solomon code with 256 pieces, of which any needed ones rebuild the text:
//
//	var code erasure.ReedSolomon
//	piece := code.AppendPiece(nil, "hello", 7, 2) // piece 7, of which 2 are needed
//
// The text is padded with zero bytes, and split into the pieces 0 to needed-1. Each further piece r is the sum, over
// those pieces c, of piece c divided by (r XOR c), in GF(2^8) with the polynomial 0x11d. That is a Cauchy matrix.
//
// Only a program with users' protocols needs this package. The core reaches it through gossip.PacketKind.Code, so that
// gossip-node does not contain the library.
package erasure

import (
	"bytes"
	"slices"

	"github.com/klauspost/reedsolomon"

	"gossip/internal/core/gossip"
)

// ReedSolomon implements gossip.Code.
type ReedSolomon struct{}

// AppendPiece implements gossip.Code.
func (ReedSolomon) AppendPiece(b []byte, text string, index, needed int) []byte {
	size := gossip.PieceSize(len(text), needed)
	if index < needed {
		start := min(index*size, len(text))
		end := min(start+size, len(text))
		padding := make([]byte, size-(end-start))
		return append(append(b, text[start:end]...), padding...)
	}

	padded := make([]byte, size*needed)
	copy(padded, text)
	pieces := make([][]byte, gossip.MaxParts)
	copy(pieces, slices.Collect(slices.Chunk(padded, size)))

	isWanted := make([]bool, gossip.MaxParts)
	isWanted[index] = true
	mustSucceed(newEncoder(needed).ReconstructSome(pieces, isWanted))
	return append(b, pieces[index]...)
}

// Rebuild implements gossip.Code.
func (ReedSolomon) Rebuild(pieces [gossip.MaxParts][]byte, needed, textSize int) string {
	mustSucceed(newEncoder(needed).ReconstructData(pieces[:]))
	padded := bytes.Join(pieces[:needed], nil)
	return string(padded[:textSize])
}

func newEncoder(needed int) reedsolomon.Encoder {
	encoder, err := reedsolomon.New(needed, gossip.MaxParts-needed,
		reedsolomon.WithCauchyMatrix(),
		reedsolomon.WithMaxGoroutines(1),
		reedsolomon.WithInversionCache(false), // each encoder is used once
	)
	mustSucceed(err)
	return encoder
}

// mustSucceed panics on an error of the library. The core has checked the number and the sizes of the pieces.
func mustSucceed(err error) {
	if err != nil {
		panic("erasure: " + err.Error())
	}
}
