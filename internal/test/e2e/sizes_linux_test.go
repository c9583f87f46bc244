package e2e

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/test/testenv"
)

func TestAMessageReachesAllNodesAtAnySize(t *testing.T) {
	t.Parallel()
	for _, number := range testenv.Cases(t, 5, 17) {
		nodes := number + 1
		t.Run(fmt.Sprint(nodes), func(t *testing.T) {
			l := newLab(t)
			l.start(fmt.Sprint("-n ", nodes))
			l.do("send-message 1 hello --wait")

			for id := 1; id <= nodes; id++ {
				assert.Contains(t, l.do(fmt.Sprint("get-messages ", id)), "hello", "node %d", id)
			}
		})
	}
}

func TestLongAnySize(t *testing.T) {
	testenv.Long(t)
	TestAMessageReachesAllNodesAtAnySize(t)
}
