// Package decimal reads and writes whole numbers eight digits at a time. Every relay and every notice on a link
// has a time in nanoseconds, with 19 digits, which strconv handles one or two digits at a time. Len and Range
// count digits for the sizes of packets.
//
//	b := decimal.Append(nil, 1700000000000000001)
//	n, size := decimal.Prefix(b) // 1700000000000000001, 19
package decimal
