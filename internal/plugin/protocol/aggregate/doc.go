// Package aggregate has the protocols that combine one value from each node: PushSum and Averaging compute the
// mean or the sum, and Median approximates the median. All implement gossip.Aggregator and gossip.Liar.
//
// The same exchanges must give bit-identical results on every machine. But some processors compute x*y + z with a
// single rounding (fused multiply-add), and a compiler may turn a division by 2 into a multiplication. So each halved
// value is explicitly converted to float64 before it is added to anything, which forces the rounding.
package aggregate
