// Package link models the links between nodes. The simulator, the judge and real nodes all use this model.
//
// Settings apply to all links. A fault adds a Rule for some links while it lasts. The Model combines both. In its
// methods, a list of nodes contains node IDs, but a single node is given by its index, which is the ID minus 1:
//
//	m := link.NewModel(settings, zones)
//	m.Begin(link.Rule{Links: link.Touching([]int{7}), Effect: link.Slow, Amount: 10})
//	base, sampler := m.Delay(0, 6)
//	conditions := m.Conditions(0, 6) // from node 1 to node 7
//
// The model only states conditions: it has no random generator and no clock. Each driver draws the random numbers and
// queues the packets itself, in sim/step.go, judge/network.go and real/node/conditions.go. A packet first waits in the
// upload queue of its sender, and then travels for its latency. A packet that carries data also waits for the
// processing delay of its receiver.
//
// When the delay of a link gets shorter, the packets in flight keep their order, and arrive no later than a packet
// that is sent at that moment. Each driver implements this rule in its file shorten.go.
package link
