// Package spreadtime predicts from theory how many rounds a message takes in a random regular graph with
// crashed nodes and packet loss.
//
//	net := spreadtime.Network{LiveNodes: 900, Degree: 8, Alive: 0.9, Loss: 0.05}
//	fmt.Println(net.Relay(), net.AntiEntropy().Rounds)
//
// A round is the interval of a protocol or, if the protocol has none, the latency of a packet. Each prediction is the
// expected number of rounds until the last delivery. The formulas compute, round by round and along the edges of the
// graph, the chance that a node lacks the message, as Miller, Slim and Volz (2012) do for epidemics.
//
// Only the deprecated JSON fields of gossip advise use these predictions; see advise/deprecated.go.
package spreadtime
