// Package filler makes the texts of generated messages for networks that compress. Their entropy is stated,
// because it decides what compression saves.
//
//	text := filler.Text(seed, number, 1024, filler.DefaultEntropy)
package filler

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// alphabet has the characters of base64url, which a line carries without escapes.
const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"

// Entropies are in bits per byte.
const (
	// MaxEntropy is that of random base64, such as encrypted or compressed data has in a text.
	MaxEntropy = 6
	// DefaultEntropy claims the least gain.
	DefaultEntropy = MaxEntropy
)

// stream keeps the random numbers of texts apart from others with the same seed.
const stream = 0x74657874 << 32

// Text returns size characters, each drawn independently and uniformly from 2^entropy. The entropy is 0 to
// MaxEntropy. Texts with different seeds or numbers are independent.
func Text(seed uint64, number, size, entropy int) string {
	const perDraw = 64 / MaxEntropy
	random := rand.NewPCG(seed, stream+uint64(number))
	var text strings.Builder
	text.Grow(size)
	var bits uint64
	for i := range size {
		if i%perDraw == 0 {
			bits = random.Uint64()
		}
		text.WriteByte(alphabet[bits&(1<<entropy-1)])
		bits >>= MaxEntropy
	}
	return text.String()
}

// Describe states the assumption behind a result. entropy is a number, or several in words.
func Describe(entropy any) string {
	unit := "bits"
	if fmt.Sprint(entropy) == "1" {
		unit = "bit"
	}
	return fmt.Sprintf("random texts with an entropy of %v %s per byte (--entropy)", entropy, unit)
}
