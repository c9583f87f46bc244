package uplink

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
)

// run is packets of one priority and size, which are all queued at once.
type run struct {
	priority    gossip.Priority
	count, size int
}

// orderOf returns a letter for each packet in the order in which they leave: o, a, u or i for its priority.
func orderOf(runs ...run) string {
	var q Queue[byte]
	q.SetRates(0, 1000, 0)
	for _, r := range runs {
		for range r.count {
			q.AddWith(r.priority, 0, 1, r.size, "oaui"[r.priority])
		}
	}
	var order []byte
	for letter, _, ok := q.Pop(never); ok; letter, _, ok = q.Pop(never) {
		order = append(order, letter)
	}
	return string(order)
}

func TestOrderOfPriorities(t *testing.T) {
	u := func(n int) string { return strings.Repeat("u", n) }
	for name, c := range map[string]struct {
		runs []run
		want string
	}{
		"the one that has begun is finished": {
			[]run{{gossip.Ordinary, 3, 10}, {gossip.Urgent, 2, 10}, {gossip.Immediate, 1, 10}}, "oiuuoo"},
		"a burst is not interrupted": {
			[]run{{gossip.Ordinary, 2, 1}, {gossip.Urgent, 32, 100}}, "o" + u(32) + "o"},
		"a later packet does not wait for a whole flood": {
			[]run{{gossip.Urgent, 50, 10}, {gossip.Ordinary, 1, 10}}, u(33) + "o" + u(17)},
		"a large packet waits for nine times its size": {
			[]run{{gossip.Urgent, 100, 10}, {gossip.Ordinary, 1, 100}}, u(91) + "o" + u(9)},
		"AfterUrgent follows the earlier ones only": {
			[]run{{gossip.Urgent, 50, 10}, {gossip.AfterUrgent, 1, 10}, {gossip.Urgent, 5, 10}}, u(50) + "a" + u(5)},
		"Immediate has no limit": {
			[]run{{gossip.Ordinary, 2, 1}, {gossip.Immediate, 50, 10}}, "o" + strings.Repeat("i", 50) + "o"},
	} {
		assert.Equal(t, c.want, orderOf(c.runs...), name)
	}
}

func TestOrdinaryPacketsKeepATenthUnderAFlood(t *testing.T) {
	for _, sizes := range [][2]int{{100, 100}, {100, 1}, {7, 100}, {1000, 30}} {
		ordinary, urgent := sizes[0], sizes[1]
		order := orderOf(run{gossip.Urgent, 20_000, urgent}, run{gossip.Ordinary, 4000 * urgent / ordinary, ordinary})
		flood := order[:strings.LastIndex(order, "u")]
		served := float64(strings.Count(flood, "o") * ordinary)
		assert.InDelta(t, 0.1, served/(served+float64(20_000*urgent)), 0.005, fmt.Sprint(sizes))
	}
}

func TestThePacketsOfAFrameLeaveTogether(t *testing.T) {
	var q Queue[string]
	q.SetRates(0, 1000, 0)
	addFrames := func(priority gossip.Priority, letter string, count int) {
		for range count {
			q.AddWith(priority, 0, 1, 100, strings.ToUpper(letter))
			q.AddWith(priority, 0, 1, 0, letter)
		}
	}
	addFrames(gossip.Ordinary, "o", 2)
	addFrames(gossip.Urgent, "u", minOvertakes+1)
	order := ""
	for letter, _, ok := q.Pop(time.Hour); ok; letter, _, ok = q.Pop(time.Hour) {
		order += letter
	}
	assert.Equal(t, "Oo"+strings.Repeat("Uu", minOvertakes)+"OoUu", order)
}
