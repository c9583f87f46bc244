package crdt

import (
	"fmt"
	"math"
	"testing"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// concurrentAddAndDelete returns a replica that has added 100 and then 1, and one that has deleted the 100.
func concurrentAddAndDelete(t *testing.T) (adder, deleter *Replica) {
	adder, deleter = replica(2), replica(1)
	write(t, adder, 10, "add hits 100")
	pull(deleter, adder, 1000)
	write(t, deleter, 20, "delete hits")
	write(t, adder, 30, "add hits 1")
	return adder, deleter
}

func TestDeletedAdditionsStayDeleted(t *testing.T) {
	for name, between := range map[string]func(deleter *Replica){
		"at once":                     func(*Replica) {},
		"after the tombstone expires": func(r *Replica) { r.Forget(math.MaxInt64) },
		"after the key is used again": func(r *Replica) { write(t, r, 25, "set hits x", "delete hits") },
	} {
		t.Run(name, func(t *testing.T) {
			adder, deleter := concurrentAddAndDelete(t)
			between(deleter)
			pull(deleter, adder, 1000)
			assert.Equal(t, "hits=1", reads(deleter), "before the adder learns of the deletion")
			pull(adder, deleter, 1000)
			write(t, adder, 40, "add hits 2")
			exchange(deleter, adder)
			assert.Equal(t, "hits=3", reads(adder))
			assert.Equal(t, "hits=3", reads(deleter))
		})
	}
}

func TestADeletedCounterLeavesNothing(t *testing.T) {
	for name, laterLife := range map[string]bool{"the adder lives": false, "it is back from its journal": true} {
		t.Run(name, func(t *testing.T) {
			adder, deleter := concurrentAddAndDelete(t)
			exchange(deleter, adder)
			write(t, deleter, 40, "delete hits")
			if laterLife {
				journal := adder.Delta(nil, math.MaxInt)
				adder = New(Owner{Node: 2, Born: 2})
				adder.Merge(journal)
				adder.MarkOwnWritesComplete()
			}
			exchange(adder, deleter)
			for _, r := range []*Replica{adder, deleter} {
				r.Forget(math.MaxInt64)
				assert.Empty(t, r.Delta(nil, math.MaxInt).Entries)
			}
		})
	}
}

// A life without a journal cannot know of the last addition of the one before.
func TestALateAdditionOfAnEarlierLife(t *testing.T) {
	old, deleter := concurrentAddAndDelete(t)
	exchange(New(Owner{Node: 2, Born: 2}), deleter)
	deleter.Forget(math.MaxInt64)
	pull(deleter, old, 1000)
	assert.Equal(t, "hits=1", reads(deleter))
}

// Only a third replica sees both the addition and the deletion before the tombstone expires.
func TestAnAdditionThatTheDeleterNeverSaw(t *testing.T) {
	adder, deleter, third := replica(1), replica(2), replica(3)
	write(t, adder, 10, "add hits 100")
	pull(third, adder, 1000)
	write(t, deleter, 20, "delete hits")
	write(t, adder, 30, "add hits 1")
	exchange(third, deleter)
	deleter.Forget(math.MaxInt64)
	pull(deleter, adder, 1000)
	assert.Equal(t, "hits=1", reads(deleter))
}

// Whoever sees what and when, a counter ends as the sum of the additions after the last deletion.
func TestACounterIsTheSumSinceItsDeletion(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		all, want := []*Replica{replica(1), replica(2), replica(3)}, int64(0)
		some := rapid.SampledFrom(all)
		for step := range rapid.Int64Range(0, 50).Draw(t, "steps") {
			r, w := some.Draw(t, "replica"), Write{Op: Add, Key: "n", Amount: 1 << step}
			switch rapid.IntRange(0, 5).Draw(t, "action") {
			case 0, 1:
				pull(r, some.Draw(t, "from"), 600)
				continue
			case 2:
				w, want = Write{Op: Delete, Key: "n"}, 0
			}
			want += w.Amount
			d, err := r.Prepare(1000*(step+1), w)
			require.NoError(t, err)
			r.Merge(r.FollowUp(0, d, r.Merge(d)))
		}
		for i := range 10 { // all learn of the deletion, and then of the reactions to it
			exchange(all[0], all[1+i%2])
		}
		for _, r := range all {
			got, _ := r.Read("n").Value.(int64)
			assert.Equal(t, want, got)
			assert.Equal(t, all[0].Hash(), r.Hash())
		}
	})
}

func TestConcurrentAdditionsPassTheLimitExactly(t *testing.T) {
	for nodes, want := range map[int]int64{2: 2 * MaxCount, 512: 512 * MaxCount, 2000: maxSum} {
		var all []*Replica
		for i := range nodes {
			all = append(all, replica(uint32(100+i)))
			write(t, all[i], 1, fmt.Sprint("add big ", MaxCount))
		}
		sum := replica(1)
		for _, r := range all {
			sum.Merge(r.Delta(nil, math.MaxInt))
		}
		assert.Equal(t, want, sum.Read("big").Value)
	}
}
