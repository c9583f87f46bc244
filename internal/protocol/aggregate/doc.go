// Package aggregate has the protocols that compute the mean or the sum of one value from each node: PushSum and
// Averaging. Both implement gossip.Aggregator.
//
// The same exchanges give the same bits on every machine. Some processors round x*y + z only once, and a
// compiler may turn a halving into a multiplication. So each half is converted to float64 explicitly before
// it is added to something, which forces the rounding.
package aggregate
