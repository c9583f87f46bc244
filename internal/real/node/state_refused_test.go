package node

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestARefusedWriteSaysHowManyWereApplied(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {2}, 2: {1}}, patient)
		const good, bad = `{"op":"add","key":"a","amount":1}`, `{"op":"set","key":"@tags/1"}`
		write := func(list string) string { return talk(t, nw.nodes[1].addr, `/WRITE:{"writes":[`+list+"]}\n") }
		assert.Contains(t, write(bad+","+good), `"applied":0}`)
		assert.Contains(t, write(good+","+good+","+bad+","+good), `"applied":2}`)
		nw.nodes[2].node.do(func(d *driver) {
			assert.EqualValues(t, 2, d.read("a").Value, "a peer holds them before the reply")
		})
	})
}
