package shortflate

import (
	"encoding/binary"
	"unicode/utf8"
)

// MaxSize is the length in bytes of the longest text that an Encoder accepts.
const MaxSize = 4096

// The sizes of the alphabets.
const (
	literalSymbols  = 286 // the bytes, endOfBlock, and the lengths of matches
	fixedSymbols    = 288 // the fixed code for the literal alphabet has two more symbols, which never occur
	distanceSymbols = 30
	headerSymbols   = 19 // the code lengths 0 to 15, and three symbols for runs of them
)

// endOfBlock is the symbol of the literal alphabet that ends a block.
const endOfBlock = 256

// The symbols of the header alphabet that stand for runs of code lengths (section 3.2.7).
const (
	repeatLength = 16 // the previous length, 3 to 6 more times
	fewZeros     = 17 // 3 to 10 zeros
	manyZeros    = 18 // 11 to 138 zeros
)

// A block begins with three bits that give its type, and say whether it is the last block.
const (
	blockTypeBits = 3

	fixedBlock      = 0b010
	dynamicBlock    = 0b100
	lastStoredBlock = 0b001
)

// emptyBlockLengths is the rest of an empty stored block: the length 0 and its complement.
const emptyBlockLengths = "\x00\x00\xff\xff"

// headerOrder is the order in which a dynamic block lists the code lengths of the header alphabet.
var headerOrder = [headerSymbols]int{16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15}

// minListed is the least number of entries of headerOrder for which a dynamic block lists a code length.
const minListed = 4

// Encoder holds the memory for compressing, and the result of the last Plan. The zero value is ready to use.
type Encoder struct {
	matcher      matcher
	matches      []match // the matches in the text, followed by an empty match at its end
	literalCount int     // the number of bytes outside the matches

	literals, distances, header   alphabet  // the alphabets with the codes for a dynamic block
	fixedLiterals, fixedDistances *alphabet // the alphabets with the fixed codes; nil until Plan needs them

	lengths []uint8  // the code lengths of the literal alphabet, followed by those of the distance alphabet
	runs    []symbol // the code lengths, encoded as symbols of the header alphabet
	listed  int      // how many code lengths of the header alphabet the block lists

	isFixed bool // the block uses the fixed codes, and so has no header
	size    int  // the size of the compressed text, in bytes
	buffer  buffer
}

// Plan chooses how to compress a text, and returns the size of the result in bytes. It reports false if the text is
// empty, too long or not ASCII, or if an optimal code would be longer than DEFLATE allows.
func (e *Encoder) Plan(text []byte) (size int, ok bool) {
	if len(text) == 0 || len(text) > MaxSize {
		return 0, false
	}

	extraBits := e.findMatches(text)

	// The text is ASCII if all its literals are, that is, if the counts of the ASCII symbols add up to literalCount.
	e.literals.findUsed(0, utf8.RuneSelf)
	isASCII := e.literals.total() == e.literalCount
	if !isASCII {
		return 0, false
	}

	e.literals.findUsed(endOfBlock, literalSymbols)
	e.distances.findUsed(0, distanceSymbols)
	if !e.literals.setLengths(maxCodeLength) || !e.distances.setLengths(maxCodeLength) {
		return 0, false
	}
	headerBits, ok := e.planHeader()
	if !ok {
		return 0, false
	}

	// The result consists of the block with the data, the type of the empty last block, padding to a whole byte, and
	// emptyBlockLengths.
	blockBits := blockTypeBits + e.chooseCodes(headerBits) + extraBits
	e.size = (blockBits+blockTypeBits+7)/8 + len(emptyBlockLengths)
	return e.size, true
}

// planHeader prepares the header of a dynamic block, and returns its size in bits. It reports false if a code of the
// header alphabet would be too long.
func (e *Encoder) planHeader() (bits int, ok bool) {
	const maxHeaderCode = 7
	extraBits := e.findRuns()
	e.header.findUsed(0, headerSymbols)
	if !e.header.setLengths(maxHeaderCode) {
		return 0, false
	}

	// Unused symbols at the end of headerOrder need not be listed.
	e.listed = headerSymbols
	for e.listed > minListed && e.header.counts[headerOrder[e.listed-1]] == 0 {
		e.listed--
	}

	const countBits = 5 + 5 + 4 // the three counts with which writeHeader begins
	const bitsPerListed = 3
	return countBits + bitsPerListed*e.listed + e.header.ownBits() + extraBits, true
}

// chooseCodes decides between the fixed and the dynamic codes. It returns how many bits the symbols take with the
// chosen codes, including the header if there is one, but without the extra bits of matches.
func (e *Encoder) chooseCodes(headerBits int) (bits int) {
	if e.fixedLiterals == nil { // section 3.2.6
		e.fixedLiterals = fixedAlphabet([]codeRange{{144, 8}, {112, 9}, {24, 7}, {8, 8}})
		e.fixedDistances = fixedAlphabet([]codeRange{{distanceSymbols, 5}})
	}

	fixedBits := e.literals.bitsWith(e.fixedLiterals) + e.distances.bitsWith(e.fixedDistances)
	dynamicBits := headerBits + e.literals.ownBits() + e.distances.ownBits()
	e.isFixed = fixedBits <= dynamicBits

	bits, distances := dynamicBits, &e.distances
	if e.isFixed {
		bits, distances = fixedBits, e.fixedDistances
	}
	if !e.hasMatches() {
		// findMatches has counted the distance symbol 0 once so that it gets a code, but that symbol is never written.
		bits -= int(distances.lengths[0])
	}
	return bits
}

// hasMatches reports whether the text has a match other than the empty one at its end.
func (e *Encoder) hasMatches() bool { return len(e.matches) > 1 }

// Append compresses the text of the last Plan, and appends the result: one block with the data, and an empty last
// block.
func (e *Encoder) Append(out []byte) []byte {
	w := bitWriter{out: &e.buffer}
	if e.isFixed {
		w = w.write(fixedBlock, blockTypeBits)
		w = e.writeData(w, e.fixedLiterals, e.fixedDistances)
	} else {
		w = w.write(dynamicBlock, blockTypeBits)
		w = e.writeHeader(w)
		w = e.writeData(w, &e.literals, &e.distances)
	}
	w.write(lastStoredBlock, blockTypeBits) // the advanced writer is not needed, because Plan has computed the size

	out = append(out, e.buffer[:e.size-len(emptyBlockLengths)]...)
	return append(out, emptyBlockLengths...)
}

// findMatches finds the matches in the data, and counts the symbols for the literals, lengths and distances. It
// returns the total number of extra bits that follow these symbols.
func (e *Encoder) findMatches(data []byte) (extraBits int) {
	e.literals.reset(literalSymbols)
	e.distances.reset(distanceSymbols)
	e.matcher.index(data)
	e.matches = e.matches[:0]
	e.literalCount = 0

	from := 0
	for {
		m := e.matcher.next(from)
		for _, literal := range data[from:m.position] {
			e.literals.counts[literal]++
		}
		e.literalCount += m.position - from
		e.matches = append(e.matches, m)
		if m.length == 0 {
			break
		}

		length, distance := m.lengthSymbol(), m.distanceSymbol()
		e.literals.counts[length.number]++
		e.distances.counts[distance.number]++
		extraBits += int(length.extraBits + distance.extraBits)
		from = m.position + m.length
	}

	e.literals.counts[endOfBlock] = 1
	if !e.hasMatches() {
		e.distances.counts[0] = 1 // a block must have a code for at least one distance
	}
	return extraBits
}

// findRuns encodes the code lengths as symbols of the header alphabet (section 3.2.7), and counts these symbols. It
// returns the total number of extra bits that follow them.
func (e *Encoder) findRuns() (extraBits int) {
	e.lengths = append(e.lengths[:0], e.literals.lengths[:e.literals.end()]...)
	e.lengths = append(e.lengths, e.distances.lengths[:e.distances.end()]...)

	runs := e.runs[:0]
	for rest := e.lengths; len(rest) > 0; {
		length := uint16(rest[0])
		// A run needs at least three equal lengths. The XORs mean "rest[0] != rest[1] || rest[0] != rest[2]", but need
		// only one branch.
		if len(rest) < 3 || ((rest[0]^rest[1])|(rest[0]^rest[2])) != 0 {
			runs = append(runs, symbol{number: length})
			rest = rest[1:]
			continue
		}

		count := 1 + commonPrefix(rest[1:], rest) // compares each length with the one before it
		runs = appendRun(runs, length, count)
		rest = rest[count:]
	}
	e.runs = runs

	e.header.reset(headerSymbols)
	for _, s := range runs {
		e.header.counts[s.number]++
		extraBits += int(s.extraBits)
	}
	return extraBits
}

// appendRun appends the symbols of the header alphabet for a code length that occurs count times in a row. The extra
// bits of a symbol hold the size of its run, minus the smallest size that the symbol can stand for.
func appendRun(runs []symbol, length uint16, count int) []symbol {
	if length == 0 {
		for count >= 11 {
			n := min(count, 138)
			runs = append(runs, symbol{number: manyZeros, extra: uint16(n - 11), extraBits: 7})
			count -= n
		}
		if count >= 3 {
			return append(runs, symbol{number: fewZeros, extra: uint16(count - 3), extraBits: 3})
		}
	} else {
		runs = append(runs, symbol{number: length}) // repeatLength needs a previous length to repeat
		count--
		for count >= 3 {
			n := min(count, 6)
			runs = append(runs, symbol{number: repeatLength, extra: uint16(n - 3), extraBits: 2})
			count -= n
		}
	}

	// The rest is too short for a run.
	for range count {
		runs = append(runs, symbol{number: length})
	}
	return runs
}

// writeHeader writes the header of a dynamic block, which describes its codes (section 3.2.7).
func (e *Encoder) writeHeader(w bitWriter) bitWriter {
	e.literals.setCodes()
	e.distances.setCodes()
	e.header.setCodes()

	// The header begins with the number of code lengths for each alphabet, minus its minimum.
	w = w.write(uint32(e.literals.end()-(endOfBlock+1)), 5)
	w = w.write(uint32(e.distances.end()-1), 5)
	w = w.write(uint32(e.listed-minListed), 4)

	for _, s := range headerOrder[:e.listed] {
		w = w.write(uint32(e.header.lengths[s]), 3)
	}
	for _, s := range e.runs {
		w = w.write(e.header.bitsOf(s))
	}
	return w
}

// writeData writes the literals and the matches with the given codes, and then the end of the block.
func (e *Encoder) writeData(w bitWriter, literals, distances *alphabet) bitWriter {
	from := 0
	for _, m := range e.matches {
		for _, literal := range e.matcher.data[from:m.position] {
			w = w.write(uint32(literals.codes[literal]), literals.lengths[literal])
		}
		if m.length > 0 {
			w = w.write(literals.bitsOf(m.lengthSymbol()))
			w = w.write(distances.bitsOf(m.distanceSymbol()))
		}
		from = m.position + m.length
	}
	return w.write(literals.bitsOf(symbol{number: endOfBlock}))
}

// buffer holds the compressed text. It is large enough because the fixed codes take at most 8 bits for each byte of
// ASCII. The 16 additional bytes leave room for the last write, which stores 8 bytes.
type buffer [MaxSize + 16]byte

// bitWriter packs bits into bytes, starting with the lowest bit. It is passed by value, so that it stays in registers.
type bitWriter struct {
	out   *buffer
	count uint   // the number of bits written so far
	last  uint64 // the bits of the last byte, if it is incomplete
}

// write appends a value that has the given number of bits, and returns the advanced writer.
func (w bitWriter) write(value uint32, bits uint8) bitWriter {
	pending := w.last | (uint64(value) << (w.count % 8))
	binary.LittleEndian.PutUint64(w.out[w.count/8:], pending)

	end := w.count + uint(bits)
	completed := (end &^ 7) - (w.count &^ 7) // 8 times the number of bytes that this write has completed

	// completed is always below 64. The "% 64" shows that to the compiler, which then omits its check of the shift.
	return bitWriter{out: w.out, count: end, last: pending >> (completed % 64)}
}
