// Package explain follows values through the packets of a judged program, whose format it does not know. It says
// from whom each node got a value, why a node lacks a value, and what the nodes that had it did (holders.go).
//
// A packet names a value if its body contains that number (history.Named). Normally, a node gets a value from the
// first packet that names it. There are two exceptions. A packet may name a value only to offer it, without delivering
// it. And a value may travel in a form that does not name it, such as a range or compressed data. The values that the
// node returns in its reads reveal both cases. The sender is then reported as unknown, unless all packets that could
// have brought the value came from one node.
//
//	e := explain.New(h)
//	spread := e.Spread(index)
//	reasons := e.Reasons(lost)
//
// The other problems of a run need no Explainer. Each has a function that returns an Account of what the history shows:
// Duplicate, Invention, WrongStore, WrongSum and Silence. Storm and ErrorStorm describe an excess of messages.
//
// The deltas of a counter are small numbers that repeat, so they cannot be followed. WrongStore and WrongSum instead
// test a few ways in which a counter can go wrong against the numbers in the record. They quote a message only if these
// numbers confirm its part, because an innocent message misleads more than no message. The record has only the
// beginning of long fields and stored values, so small runs are explained best.
//
// No verdict depends on this package.
package explain
