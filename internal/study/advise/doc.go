// Package advise predicts the settings that each protocol needs to be reliable, checks them by simulation,
// and recommends a protocol.
//
//	q := advise.Question{Nodes: 1000, Loss: 0.05, Crash: 0.1, Reliability: 0.9999}
//	advice, err := advise.Run(ctx, q, advise.Options{Seed: 1})
//	best := advice.Candidates[advice.Recommended.Candidate]
//	fmt.Println(best.Protocol, best.Params, best.Predicted.Reliability, best.Checks[0].Reached)
//
// In the model, a fraction of the nodes has crashed, and the network has not been repaired. Then a live node
// publishes a message. Packets are lost at random, but links stay up. The reliability is the probability that
// the message reaches every live node. The coverage is the expected fraction of the live nodes that it
// reaches.
//
// Theory gives the fraction s of the nodes that the message never reaches. The number of these nodes is assumed to be
// Poisson distributed, so the message reaches all L live nodes with a probability of e^(-L s). With L s = e^-c, this
// is the formula e^(-e^-c) of Erdős and Rényi, and of Kermarrec, Massoulié and Ganesh. The delivery time comes from
// simulations.
//
// Each protocol is one row of the table in protocols.go. A row names the protocol's level, which is the setting that
// Run raises until the protocol is reliable enough (the degree, the fanout or k). It also has the formulas that
// predict the result at each level.
package advise
