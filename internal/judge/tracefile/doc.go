// Package tracefile writes how one value spread through a judged program as a trace, which gossip replay and
// the web UI read.
//
//	err := tracefile.Write(file, run, spread)
//
// A trace has the times of the run. It begins with the faults that are in force when a client submits the
// value, and ends with the last event that explains which nodes have the value. The header counts the packets
// that are left out. doc/spec/file-formats.md describes the fields.
package tracefile
