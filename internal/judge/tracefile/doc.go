// Package tracefile writes a trace that shows how one value spread through a judged program. The command gossip replay
// and the web UI read such traces.
//
//	err := tracefile.Write(file, run, spread)
//
// The times in a trace are those of the judged run. The trace begins with the faults that are in force when a
// client submits the value, and ends with the last event that explains which nodes have the value. The header counts
// the packets that are left out. doc/spec/file-formats.md describes the fields.
package tracefile
