package crdt

import (
	"fmt"
	"math"
	"testing"
)

// filled returns a replica after count writes, each with its number in place of %d.
func filled(t testing.TB, count int, formats ...string) *Replica {
	r := replica(1)
	writeEach(t, r, count, formats...)
	return r
}

func writeEach(t testing.TB, r *Replica, count int, formats ...string) {
	for i := range count {
		for _, format := range formats {
			write(t, r, 1, fmt.Sprintf(format, i))
		}
	}
}

// BenchmarkGrowth shows that the time and the memory per key are about the same at 10^4 and 10^5 keys.
func BenchmarkGrowth(b *testing.B) {
	writes := func(formats ...string) func(*Replica, int) {
		return func(r *Replica, keys int) { writeEach(b, r, keys, formats...) }
	}
	for _, c := range []struct {
		name, before string
		work         func(r *Replica, keys int)
	}{
		{"write", "", writes("set key%d a")},
		{"overwrite", "set key%d a", writes("set key%d b")},
		{"delete", "set key%d a", writes("delete key%d")},
		{"forget", "delete key%d", func(r *Replica, _ int) { r.Forget(math.MaxInt64) }},
		{"count", "add key%d 1", writes("add key%d 1")},
		{"set", "", writes("add-element set %d")},
		{"queue", "", writes("add-element queue %06d", "remove-element queue %06d")},
		{"read", "set key%d a", func(r *Replica, _ int) { r.ReadAll() }},
		{"pull", "set key%d a", func(r *Replica, _ int) { pull(replica(2), r, 96<<10) }},
	} {
		for _, keys := range []int{10_000, 100_000} {
			b.Run(fmt.Sprintf("%s/keys=%d", c.name, keys), func(b *testing.B) {
				b.ReportAllocs()
				for b.Loop() {
					b.StopTimer()
					r := replica(1)
					if c.before != "" {
						r = filled(b, keys, c.before)
					}
					b.StartTimer()
					c.work(r, keys)
				}
				b.ReportMetric(float64(b.Elapsed())/float64(b.N*keys), "ns/key")
			})
		}
	}
}
