// Package decimal reads and writes integers eight digits at a time, whereas strconv handles one or two at a time. That
// matters because every relay and every notice on a link has a time in nanoseconds, with 19 digits. Len and Range
// count digits for the sizes of packets.
//
//	b := decimal.Append(nil, 1700000000000000001)
//	n, size := decimal.Prefix(b) // 1700000000000000001, 19
package decimal
