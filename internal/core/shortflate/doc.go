// Package shortflate compresses short ASCII texts with DEFLATE (RFC 1951). Most frames hold one line, and for such
// input compress/flate spends its time on clearing 640 KB of tables and on limiting the lengths of codes. This encoder
// makes the same choices as level 5 of compress/flate in Go 1.26. So it produces the same bytes, and simulations have
// the same results with either.
//
// DEFLATE writes a text as literal bytes and as matches, each of which repeats earlier bytes and consists of a length
// and a distance. It uses three alphabets, each with a Huffman code: one for literals and lengths, one for distances,
// and one for the header that describes the other two codes. A block with the fixed codes of the RFC needs no header,
// whereas a dynamic block has codes of its own. Section numbers in this package refer to the RFC.
//
//	var e shortflate.Encoder
//	if _, ok := e.Plan(line); ok { // otherwise use compress/flate
//		data = e.Append(data)
//	}
package shortflate
