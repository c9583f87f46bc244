// Package trace defines the events of a run, and the file format that stores them. The simulator and the judge write
// traces, and gossip replay and the web UI read them.
//
// A trace consists of JSON lines: a Header, one line for each Record, and a Footer with the hashes of the other lines.
// The same run has the same trace on every machine. doc/spec/file-formats.md describes every field.
//
//	writer, err := trace.NewWriter(file, header)
//	writer.Observe(record) // for each event, in the order of time
//	err = writer.End(trace.Quiet)
//
// A Reader returns each line as a ParsedRecord, and reports a trace that was changed or truncated.
package trace
