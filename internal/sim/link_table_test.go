package sim

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestALinkTableKeepsTheTimesToComeAndStaysSmall(t *testing.T) {
	const inFlight = 300
	table, want, random := newLinkTable(), map[int64]int64{}, rand.New(rand.NewPCG(1, 2))
	for now := range int64(20_000) {
		direction := random.Int64N(100)<<32 | (100 + random.Int64N(100))
		if got := table.find(direction).at; max(got, now) != max(want[direction], now) {
			t.Fatalf("at %d, direction %x has the time %d, not %d", now, direction, got, want[direction])
		}
		want[direction] = now + random.Int64N(inFlight)
		table.set(direction, want[direction], now)
	}
	assert.LessOrEqual(t, len(table.slots), 8*inFlight)
}
