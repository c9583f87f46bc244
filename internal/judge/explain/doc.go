// Package explain follows values through the opaque packets of a judged program. It says from whom each node
// got a value, why a node lacks one, and what the nodes that had it did (holders.go).
//
// A packet names a value if its body has that number (history.Named). The first packet that named a value to a
// node is normally how the node got it. But a packet may only offer a value, and a value may travel in a form
// that names nothing, such as a range or compressed data. The reads of the node reveal both cases, and then the
// sender is reported as unknown unless all packets that could have brought the value came from one node.
//
//	e := explain.New(h)
//	spread := e.Spread(index)
//	reasons := e.Reasons(lost)
//
// No verdict depends on this package.
package explain
