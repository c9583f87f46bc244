package minheap

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAHeapIsASortedList(t *testing.T) {
	var heap Heap[int, string]
	var list []Entry[int, string]
	random := rand.New(rand.NewPCG(1, 2))
	for order := range uint32(3000) {
		e := Entry[int, string]{Key: random.IntN(20), Order: order, Value: string(rune('a' + order%26))}
		switch step := random.IntN(5); {
		case len(list) == 0 || step < 2:
			heap.Push(e.Key, e.Order, e.Value)
			list = append(list, e)
		case order%50 == 0:
			isOdd := func(e Entry[int, string]) bool { return e.Order%2 == 1 }
			heap.DeleteFunc(isOdd)
			list = slices.DeleteFunc(list, isOdd)
		case step == 2:
			heap[0], list[0] = e, e
			heap.FixFirst()
		default:
			require.Equal(t, list[0], heap.Pop())
			list = list[1:]
		}
		slices.SortFunc(list, func(a, b Entry[int, string]) int {
			return cmp.Or(cmp.Compare(a.Key, b.Key), cmp.Compare(a.Order, b.Order))
		})
		require.Len(t, heap, len(list))
	}
}
