// Package aggregate has the protocols that combine one value from each node: PushSum and Averaging compute the
// mean or the sum, and Median approximates the median. All implement gossip.Aggregator and gossip.Liar.
//
// The same exchanges give the same bits on every machine. Some processors round x*y + z only once, and a
// compiler may turn a halving into a multiplication. So each half is converted to float64 explicitly before
// it is added to something, which forces the rounding.
package aggregate
