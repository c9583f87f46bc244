// Package journal keeps records in a file that only grows at its end, and notices what was damaged in it.
//
//	gossip journal 1 00000000000000000069
//	c74ab32a first
//	060fc07e second
//
// The first line has the size of the file, so that a cut between two records shows. Each other line is a
// record after its CRC-32. So damage costs only the records that it hits. doc/measurements.md compares this
// with bbolt.
//
//	j, damage, err := journal.Open(path, func(record []byte) error { ... })
//	j.Append([]byte("first\n"))
//	err = j.Flush() // now it survives the process
//	err = j.Sync()  // and now the machine
package journal
