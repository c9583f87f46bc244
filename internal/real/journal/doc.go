// Package journal keeps records in an append-only file, and detects damage to the file.
//
//	gossip journal 2 00000000045 151c8911
//	c74ab32a first
//	060fc07e second
//
// The first line is the header. It has the version of the format, the size of the file in hexadecimal, and the CRC-32
// of the header. The size reveals a file that was truncated between two records. Every other line has the CRC-32 of a
// record, followed by the record. Each record is checked separately, so only the damaged records are lost.
//
// A node only appends, and reads all records once at its start, so it needs no database. Measured with records of
// 128 bytes, bbolt 1.5.0 took 2.4 times as long to put a record or a group of 64 on the disk. bbolt recovered no
// record from a truncated file, whereas the journal recovers all records before the cut. Of the flipped bits that
// destroyed a record, bbolt detected 1 %, whereas the journal detects all.
//
//	j, damage, err := journal.Open(path, func(record []byte) error { ... })
//	j.Append([]byte("first\n"))
//	err = j.Flush() // the record now survives a crash of the process
//	err = j.Sync()  // the record now survives a crash of the machine
package journal
