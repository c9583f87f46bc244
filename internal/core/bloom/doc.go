// Package bloom has Bloom filters (Bloom, CACM 1970) for sets of 64-bit hashes.
//
// A filter contains every item of its set. It also seems to contain any other item with a probability, the
// false-positive rate, that a Plan sets. Each filter has a random key for its hash functions, so two filters of one set
// have independent false positives:
//
//	plan := bloom.NewPlan(0.1, 8, 16<<10)
//	filter := plan.Build(items, random)
//	isMissing := !filter.Contains(item)
//
// The same items and random numbers give the same filter on every machine.
package bloom
