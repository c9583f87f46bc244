// Package textfile reads text as editors, shells and spreadsheets save it, and writes text that a
// spreadsheet does not execute.
//
// Every file that a user types or exports goes through [NewReader] or [NewLines], so the parsers see only UTF-8
// and one kind of line end. [CheckTOML] and [LimitJSON] refuse input on which a decoder would spend unbounded
// time or memory. [CSVWriter] escapes the cells that a spreadsheet would take for formulas.
// [Decompress] reads gzip within a limit, and names the other kinds of compression.
package textfile
