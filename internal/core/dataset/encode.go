package dataset

import (
	"encoding/binary"
	"errors"
	"hash/crc32"
	"math"
)

// magic is the beginning of an encoded Set, and includes the version of the format.
const magic = "gossip-data-1\n"

// The sizes in bytes of the numbers in an encoded Set.
const (
	countSize    = 4
	classSize    = 1
	valueSize    = 8
	checksumSize = 4
)

// Encode returns the Set as bytes, in this order:
//
//   - magic
//   - the numbers of features, training rows and test rows
//   - the training rows: one byte for the class of each row, and then all values as IEEE 754 doubles
//   - the test rows, in the same form
//   - the CRC-32 of all preceding bytes
//
// Numbers are little-endian, and integers have 32 bits.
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
	const headerSize = len(magic) + 3*countSize
	end := len(b) - checksumSize
	if end < headerSize || string(b[:len(magic)]) != magic {
		return nil, errDamaged
	}
	if crc32.ChecksumIEEE(b[:end]) != binary.LittleEndian.Uint32(b[end:]) {
		return nil, errDamaged
	}

	count := func(k int) int64 { return int64(binary.LittleEndian.Uint32(b[len(magic)+countSize*k:])) }
	features := count(0)
	trainRows := count(1)
	testRows := count(2)
	rowSize := classSize + valueSize*features
	if features > MaxFeatures || (trainRows+testRows)*rowSize != int64(end-headerSize) {
		return nil, errDamaged
	}

	s := new(Set)
	rest := b[headerSize:end]
	s.Train, rest = decodeTable(rest, int(trainRows), int(features))
	s.Test, _ = decodeTable(rest, int(testRows), int(features))
	return s, nil
}

func decodeTable(b []byte, rows, features int) (t Table, rest []byte) {
	t = Table{Features: features, Classes: make([]uint8, rows), Values: make([]float64, rows*features)}
	for i := range t.Classes {
		t.Classes[i] = b[i] & 1 // a class must be 0 or 1, whatever the input holds
	}

	values := b[rows:]
	for i := range t.Values {
		t.Values[i] = math.Float64frombits(binary.LittleEndian.Uint64(values[valueSize*i:]))
	}
	return t, values[valueSize*len(t.Values):]
}
