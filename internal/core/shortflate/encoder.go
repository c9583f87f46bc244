package shortflate

import (
	"encoding/binary"
	"unicode/utf8"
)

// MaxSize is the most bytes that an Encoder takes.
const MaxSize = 4096

// The sizes of the alphabets, and their special symbols.
const (
	literalSymbols, fixedSymbols = 286, 288
	distanceSymbols              = 30
	headerSymbols                = 19

	endOfBlock                        = 256
	repeatLength, fewZeros, manyZeros = 16, 17, 18
)

// The first three bits of a block.
const fixedBlock, dynamicBlock, lastStoredBlock = 0b010, 0b100, 0b001

// emptyBlockLengths ends a stored block without data.
const emptyBlockLengths = "\x00\x00\xff\xff"

// headerOrder is the order in which a block lists the code lengths of its header.
var headerOrder = [headerSymbols]int{16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15}

// Encoder holds the memory for compressing. The zero value is ready.
type Encoder struct {
	matcher      matcher
	matches      []match // the last one is empty, and at the end of the data
	literalCount int     // bytes outside the matches

	literals, distances, header   alphabet
	fixedLiterals, fixedDistances *alphabet
	lengths                       []uint8  // of the literals and the distances
	runs                          []symbol // of the header
	listed                        int      // code lengths of the header itself
	isFixed                       bool     // the block has the fixed codes, and so no header
	size                          int
	buffer                        buffer
}

// Plan chooses how to compress a text, and returns the bytes of the result. It reports false if the text is empty, too
// long or not ASCII, or needs codes whose lengths have to be limited.
func (e *Encoder) Plan(text []byte) (size int, ok bool) {
	const maxHeaderCode = 7
	if len(text) == 0 || len(text) > MaxSize {
		return 0, false
	}
	extraBits := e.findMatches(text)
	e.literals.findUsed(0, utf8.RuneSelf)
	if isASCII := e.literals.total() == e.literalCount; !isASCII {
		return 0, false
	}
	e.literals.findUsed(endOfBlock, literalSymbols)
	e.distances.findUsed(0, distanceSymbols)
	if !e.literals.setLengths(maxCodeLength) || !e.distances.setLengths(maxCodeLength) {
		return 0, false
	}
	runBits := e.findRuns()
	if e.header.findUsed(0, headerSymbols); !e.header.setLengths(maxHeaderCode) {
		return 0, false
	}
	for e.listed = headerSymbols; e.listed > 4 && e.header.counts[headerOrder[e.listed-1]] == 0; {
		e.listed--
	}
	if e.fixedLiterals == nil { // section 3.2.6
		e.fixedLiterals = fixedAlphabet([2]int{144, 8}, [2]int{112, 9}, [2]int{24, 7}, [2]int{8, 8})
		e.fixedDistances = fixedAlphabet([2]int{distanceSymbols, 5})
	}
	fixedBits := e.literals.size(e.fixedLiterals) + e.distances.size(e.fixedDistances)
	bits := 5 + 5 + 4 + 3*e.listed + e.header.size(&e.header) + runBits +
		e.literals.size(&e.literals) + e.distances.size(&e.distances)
	distances := &e.distances
	if e.isFixed = fixedBits <= bits; e.isFixed {
		bits, distances = fixedBits, e.fixedDistances
	}
	if len(e.matches) == 1 {
		bits -= int(distances.lengths[0]) // see findMatches
	}
	e.size = (3+bits+extraBits+3+7)/8 + len(emptyBlockLengths)
	return e.size, true
}

// Append appends the text of the last Plan, compressed to one block and an empty last one.
func (e *Encoder) Append(out []byte) []byte {
	w := bitWriter{out: &e.buffer}
	if e.isFixed {
		w = e.writeData(w.write(fixedBlock, 3), e.fixedLiterals, e.fixedDistances)
	} else {
		w = e.writeData(e.writeHeader(w), &e.literals, &e.distances)
	}
	w.write(lastStoredBlock, 3)
	return append(append(out, e.buffer[:e.size-len(emptyBlockLengths)]...), emptyBlockLengths...)
}

// findMatches counts the literals, the lengths and the distances of the data, and returns their extra bits.
func (e *Encoder) findMatches(data []byte) (extraBits int) {
	e.literals.reset(literalSymbols)
	e.distances.reset(distanceSymbols)
	e.matcher.index(data)
	e.matches, e.literalCount = e.matches[:0], 0
	for from := 0; ; {
		m := e.matcher.next(from)
		for _, literal := range data[from:m.position] {
			e.literals.counts[literal]++
		}
		e.literalCount += m.position - from
		if e.matches = append(e.matches, m); m.length == 0 {
			break
		}
		length, distance := m.lengthSymbol(), m.distanceSymbol()
		e.literals.counts[length.number]++
		e.distances.counts[distance.number]++
		extraBits, from = extraBits+int(length.extraBits+distance.extraBits), m.position+m.length
	}
	e.literals.counts[endOfBlock] = 1
	if len(e.matches) == 1 {
		e.distances.counts[0] = 1 // a block must have a code for distances
	}
	return extraBits
}

// findRuns turns the code lengths into symbols of the header (section 3.2.7), and returns their extra bits.
func (e *Encoder) findRuns() (extraBits int) {
	e.lengths = append(e.lengths[:0], e.literals.lengths[:e.literals.end()]...)
	e.lengths = append(e.lengths, e.distances.lengths[:e.distances.end()]...)
	runs := e.runs[:0]
	for rest := e.lengths; len(rest) > 0; {
		length := uint16(rest[0])
		if len(rest) < 3 || (rest[0]^rest[1])|(rest[0]^rest[2]) != 0 {
			runs, rest = append(runs, symbol{number: length}), rest[1:]
			continue
		}
		count := 1 + commonPrefix(rest[1:], rest)
		rest = rest[count:]
		if length != 0 {
			runs = append(runs, symbol{number: length})
			for count--; count >= 3; count -= min(count, 6) {
				runs = append(runs, symbol{repeatLength, uint16(min(count, 6) - 3), 2})
			}
		}
		for ; count >= 11; count -= min(count, 138) {
			runs = append(runs, symbol{manyZeros, uint16(min(count, 138) - 11), 7})
		}
		if count >= 3 {
			runs, count = append(runs, symbol{fewZeros, uint16(count - 3), 3}), 0
		}
		for range count {
			runs = append(runs, symbol{number: length})
		}
	}
	e.header.reset(headerSymbols)
	for _, s := range runs {
		e.header.counts[s.number]++
		extraBits += int(s.extraBits)
	}
	e.runs = runs
	return extraBits
}

// writeHeader writes the codes of a dynamic block.
func (e *Encoder) writeHeader(w bitWriter) bitWriter {
	e.literals.setCodes()
	e.distances.setCodes()
	e.header.setCodes()
	w = w.write(dynamicBlock, 3).write(uint32(e.literals.end()-257), 5).write(uint32(e.distances.end()-1), 5)
	w = w.write(uint32(e.listed-4), 4)
	for _, s := range headerOrder[:e.listed] {
		w = w.write(uint32(e.header.lengths[s]), 3)
	}
	for _, s := range e.runs {
		w = w.write(e.header.bitsOf(s))
	}
	return w
}

func (e *Encoder) writeData(w bitWriter, literals, distances *alphabet) bitWriter {
	from := 0
	for _, m := range e.matches {
		for _, literal := range e.matcher.data[from:m.position] {
			w = w.write(uint32(literals.codes[literal]), literals.lengths[literal])
		}
		if from = m.position + m.length; m.length > 0 {
			w = w.write(literals.bitsOf(m.lengthSymbol())).write(distances.bitsOf(m.distanceSymbol()))
		}
	}
	return w.write(literals.bitsOf(symbol{number: endOfBlock}))
}

// buffer has room for the fixed codes, which take at most 8 bits for each byte, and for the last write.
type buffer [MaxSize + 16]byte

// bitWriter writes bits to bytes, the lowest first. It is a value, so that it stays in registers.
type bitWriter struct {
	out   *buffer
	count uint   // bits so far
	last  uint64 // those of an incomplete byte
}

func (w bitWriter) write(value uint32, bits uint8) bitWriter {
	last, end := w.last|uint64(value)<<(w.count%8), w.count+uint(bits)
	binary.LittleEndian.PutUint64(w.out[w.count/8:], last)
	return bitWriter{w.out, end, last >> ((end&^7 - w.count&^7) % 64)}
}
