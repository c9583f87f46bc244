// Package filler makes the texts of generated messages. For networks that compress, the caller states the entropy of a
// text, because the entropy determines how much compression saves.
//
//	text := filler.Text(seed, number, 1024, filler.DefaultEntropy)
package filler

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// alphabet has the characters of base64url, which need no escaping in a line of the wire protocol.
const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"

// Entropies are in bits per byte.
const (
	// MaxEntropy is the entropy of random base64, which is how a text carries encrypted or compressed data.
	MaxEntropy = 6
	// DefaultEntropy is the most conservative assumption, because compression saves the least at this entropy.
	DefaultEntropy = MaxEntropy
)

// stream separates the random numbers of texts from other random numbers with the same seed.
const stream = 0x74657874 << 32

// Text returns size characters, each drawn independently and uniformly from an alphabet of 2^entropy characters. The
// entropy is 0 to MaxEntropy. Texts with different seeds or numbers are independent.
func Text(seed uint64, number, size, entropy int) string {
	// Each character uses up MaxEntropy random bits. With a lower entropy, the mask discards the highest of these bits.
	const charsPerDraw = 64 / MaxEntropy
	random := rand.NewPCG(seed, stream+uint64(number))
	mask := (uint64(1) << entropy) - 1

	var text strings.Builder
	text.Grow(size)
	var bits uint64
	for i := range size {
		if i%charsPerDraw == 0 {
			bits = random.Uint64()
		}
		text.WriteByte(alphabet[bits&mask])
		bits >>= MaxEntropy
	}
	return text.String()
}

// Describe returns a phrase that states which texts a result assumes. entropy is a number, or a text that lists
// several numbers.
func Describe(entropy any) string {
	unit := "bits"
	if fmt.Sprint(entropy) == "1" {
		unit = "bit"
	}
	return fmt.Sprintf("random texts with an entropy of %v %s per byte (--entropy)", entropy, unit)
}
