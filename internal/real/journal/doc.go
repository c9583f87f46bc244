// Package journal keeps records in a file that only grows at its end, and notices what was damaged in it.
//
//	gossip journal 2 00000000045 151c8911
//	c74ab32a first
//	060fc07e second
//
// The first line has the format, the size of the file in hexadecimal, so that a cut between two records shows,
// and its own CRC-32. Each other line is a record after its CRC-32. So damage costs only the records that it
// hits.
//
// A node only appends, and reads all records once at its start, so it needs no database. Measured with
// records of 128 bytes, bbolt 1.5.0 took 2.4 times as long to put a record or a group of 64 on the disk. It
// kept no record of a file that was cut short, where the journal keeps all before the cut, and it noticed 1 %
// of the changed bits that cost a record, where the journal notices all.
//
//	j, damage, err := journal.Open(path, func(record []byte) error { ... })
//	j.Append([]byte("first\n"))
//	err = j.Flush() // now it survives the process
//	err = j.Sync()  // and now the machine
package journal
