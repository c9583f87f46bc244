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

	"github.com/klauspost/reedsolomon"

	"gossip/internal/core/gossip"
)

// ReedSolomon implements gossip.Code.
type ReedSolomon struct{}

// AppendPiece implements gossip.Code. It computes a single row of the matrix, whereas a reedsolomon.Encoder would
// prepare all rows, and need a padded copy of the text.
func (ReedSolomon) AppendPiece(b []byte, text string, index, needed int) []byte {
	size := gossip.PieceSize(len(text), needed)
	b = append(b, make([]byte, size)...)
	piece := b[len(b)-size:]

	// unpadded returns one of the pieces 0 to needed-1. Its padding is zero, and so adds nothing to a sum.
	unpadded := func(c int) string { return text[min(c*size, len(text)):min((c+1)*size, len(text))] }
	if index < needed {
		copy(piece, unpadded(index))
		return b
	}

	var field reedsolomon.LowLevel
	var term []byte
	for c := range needed {
		term = append(term[:0], unpadded(c)...)
		field.GalMulSliceXor(reedsolomon.Inv(byte(index^c)), term, piece[:len(term)])
	}
	return b
}

// Rebuild implements gossip.Code.
func (ReedSolomon) Rebuild(pieces [gossip.MaxParts][]byte, needed, textSize int) string {
	// For a short text, computing the matrix takes most of the time. So leave out the rows after the last piece.
	rows := gossip.MaxParts
	for pieces[rows-1] == nil {
		rows--
	}

	decoder, err := reedsolomon.New(needed, rows-needed,
		reedsolomon.WithCauchyMatrix(),
		reedsolomon.WithMaxGoroutines(1),
		reedsolomon.WithInversionCache(false), // the decoder is used once
	)
	mustSucceed(err)
	mustSucceed(decoder.ReconstructData(pieces[:rows]))

	padded := bytes.Join(pieces[:needed], nil)
	return string(padded[:textSize])
}

// mustSucceed panics on an error of the library. The core has checked the number and the sizes of the pieces.
func mustSucceed(err error) {
	if err != nil {
		panic("erasure: " + err.Error())
	}
}
