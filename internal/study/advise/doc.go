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
// Theory gives the fraction s of the nodes that the message never reaches. Their number is assumed to be
// Poisson distributed, so the message reaches all L live nodes with a probability of e^(-L s). With
// L s = e^-c this is the e^(-e^-c) of Erdős and Rényi, and of Kermarrec, Massoulié and Ganesh. Simulations
// measure the time.
//
// A protocol is one row in the table of protocols.go. The row has the settings for each level (a degree, a
// fanout or a k), and the predictions of theory.
package advise
