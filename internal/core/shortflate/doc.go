// Package shortflate compresses short ASCII texts with DEFLATE (RFC 1951). Most frames hold one line, and for these
// compress/flate spends its time on clearing 640 KB of tables and on limiting the lengths of codes. This encoder makes
// the choices of its level 5 in Go 1.26, so the bytes are the same, and so are the results of simulations.
//
//	var e shortflate.Encoder
//	if _, ok := e.Plan(line); ok { // otherwise use compress/flate
//		data = e.Append(data)
//	}
package shortflate
