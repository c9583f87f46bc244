// Package learning trains a logistic regression from examples that stay on the nodes.
//
// In gossip learning (Ormándi, Hegedűs, Jelasity 2013) each node sends its model to a random peer in every cycle.
// The receiver merges that model with its own, and trains the result on its own rows. The other modes are baselines
// for comparison: no merging, federated learning with a server, and learning alone.
//
// A seed gives the same models on all machines. To ensure that, the package has its own exponential function, and
// rounds every product before adding it, which keeps the compiler from using a fused multiply-add.
package learning
