// Package aggregate has the protocols that combine one value from each node: PushSum and Averaging compute the
// mean or the sum, and Median approximates the median. All implement gossip.Aggregator and gossip.Liar.
//
// The same exchanges must give bit-identical results on every machine. But some processors compute x*y + z with a
// single rounding (fused multiply-add). This also affects x/2 + z, because a compiler may turn x/2 into x*0.5. So the
// code converts each halved value to float64 before it adds the value to anything. The conversion forces a rounding.
//
// Sums are floating-point numbers, so if one input is as large as 1e30, rounding removes the small inputs from the sum.
// They stay lost even if the large input is lowered later.
package aggregate
