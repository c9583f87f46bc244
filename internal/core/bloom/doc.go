// Package bloom has Bloom filters (Bloom, CACM 1970) for sets of 64-bit hashes.
//
// A filter contains every item of its set. With some probability, it also seems to contain an item that is not in the
// set. A Plan sets that probability, the false-positive rate. Each filter has a random key for its hash functions, so
// two filters of one set have independent false positives:
//
//	plan := bloom.NewPlan(0.1, 8, 16<<10) // the rate, the number of hash functions, and the maximum bytes
//	filter := plan.Build(items, random)
//	isMissing := !filter.Contains(item)
//
// The same items and random numbers give the same filter on every machine.
package bloom
