package dataset

import (
	"encoding/binary"
	"errors"
	"hash/crc32"
	"math"
)

// magic begins an encoded Set, and has the version of the format.
const magic = "gossip-data-1\n"

// Encode returns the Set as bytes: magic; the numbers of features, training rows and test rows; for the training
// and then the test rows, a byte for each class and then all values as IEEE 754 doubles; and the CRC-32 of all
// that. Numbers are little-endian, and integers have 32 bits.
func (s *Set) Encode() []byte {
	b := []byte(magic)
	for _, count := range []int{s.Train.Features, s.Train.Len(), s.Test.Len()} {
		b = binary.LittleEndian.AppendUint32(b, uint32(count))
	}
	for _, t := range []*Table{&s.Train, &s.Test} {
		b = append(b, t.Classes...)
		for _, x := range t.Values {
			b = binary.LittleEndian.AppendUint64(b, math.Float64bits(x))
		}
	}
	return binary.LittleEndian.AppendUint32(b, crc32.ChecksumIEEE(b))
}

var errDamaged = errors.New("it is damaged, or from a later version of gossip")

// Decode reads what Encode wrote.
func Decode(b []byte) (*Set, error) {
	const header, checksum = len(magic) + 3*4, 4
	end := len(b) - checksum
	if end < header || string(b[:len(magic)]) != magic ||
		crc32.ChecksumIEEE(b[:end]) != binary.LittleEndian.Uint32(b[end:]) {
		return nil, errDamaged
	}
	count := func(k int) int64 { return int64(binary.LittleEndian.Uint32(b[len(magic)+4*k:])) }
	features, train, test := count(0), count(1), count(2)
	if features > MaxFeatures || (train+test)*(1+8*features) != int64(end-header) {
		return nil, errDamaged
	}
	s, rest := new(Set), b[header:end]
	s.Train, rest = decodeTable(rest, int(train), int(features))
	s.Test, _ = decodeTable(rest, int(test), int(features))
	return s, nil
}

func decodeTable(b []byte, rows, features int) (t Table, rest []byte) {
	t = Table{Features: features, Classes: make([]uint8, rows), Values: make([]float64, rows*features)}
	for i := range t.Classes {
		t.Classes[i] = b[i] & 1
	}
	for i := range t.Values {
		t.Values[i] = math.Float64frombits(binary.LittleEndian.Uint64(b[rows+8*i:]))
	}
	return t, b[rows+8*len(t.Values):]
}
