package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/test/testenv"
)

// lossyArrivals sends numbered messages from node 1 to node 2 over a link that loses half of them, and returns the
// numbers that arrive. Two independent draws give the same numbers with a probability of 2^-64.
func (l *lab) lossyArrivals() (numbers []int) {
	const messages = 64
	for i := range messages {
		l.say(1, fmt.Sprintf("/NEW:1|message %d.\n", i))
	}

	// The link keeps the order, so nothing is in flight when a later message has arrived.
	var held string
	testenv.Until(l.T, func() error {
		l.say(1, "/NEW:1|later\n")
		held = l.do("get-messages 2 all")
		if !strings.Contains(held, "later") {
			return fmt.Errorf("no later message has arrived: %s", held)
		}
		return nil
	})

	for i := range messages {
		if strings.Contains(held, fmt.Sprintf("message %d.", i)) {
			numbers = append(numbers, i)
		}
	}
	return numbers
}

func TestLongTheSeedDeterminesTheLossesButNotTheToken(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	start := func(flags string) *lab {
		l := newLab(t)
		l.do(fmt.Sprintf("start-network line -n 2 --ports-origin %d --protocol dedup --loss 50%% %s",
			testenv.ReservePorts(l), flags))
		return l
	}

	first := start("--seed 0")
	second := start("--seed 0")
	arrived := first.lossyArrivals()
	assert.Equal(t, arrived, second.lossyArrivals())
	assert.NotEqual(t, first.network().Record().StartID, second.network().Record().StartID)

	assert.NotEqual(t, arrived, start("--seed 1").lossyArrivals(), "another seed")
	assert.NotEqual(t, start("").lossyArrivals(), start("").lossyArrivals(), "no seed")

	restarted := start("--seed 0")
	restarted.do("restart-node 1")
	assert.NotEqual(t, arrived, restarted.lossyArrivals(), "a restarted node")
}
