package main

import (
	"fmt"
	"slices"
	"time"
)

// history is what the clients of a workbench saw.
type history struct {
	adds  []addition
	reads []reading
}

type addition struct {
	value        int
	acknowledged time.Time
}

type reading struct {
	began  time.Time
	values []int
}

// figures are those that Maelstrom reports. The latency of a value is the time from its acknowledgement to
// the beginning of the last read that lacked it.
type figures struct {
	acknowledged    int
	lost            int // acknowledged values that a final read lacks
	wrong           int // values in a read that nobody added, or that are there twice
	perOperation    float64
	median, slowest time.Duration
}

func (v figures) String() string {
	return fmt.Sprintf("%d acknowledged, %d lost, %d wrong; "+
		"%.1f messages an operation; median %d ms, slowest %d ms",
		v.acknowledged, v.lost, v.wrong, v.perOperation, v.median.Milliseconds(), v.slowest.Milliseconds())
}

// judge takes the reads from the given time on for the final ones.
func (h history) judge(messages int, final time.Time) figures {
	v := figures{acknowledged: len(h.adds)}
	v.perOperation = float64(messages) / float64(len(h.adds)+len(h.reads))
	lackedAt := make([]time.Time, len(h.adds))
	for _, r := range h.reads {
		slices.Sort(r.values)
		v.wrong += len(r.values)
		for i, a := range h.adds {
			if _, has := slices.BinarySearch(r.values, a.value); has {
				v.wrong--
			} else if r.began.After(lackedAt[i]) {
				lackedAt[i] = r.began
			}
		}
	}
	var latencies []time.Duration
	for i, a := range h.adds {
		if lackedAt[i].Before(final) {
			latencies = append(latencies, max(0, lackedAt[i].Sub(a.acknowledged)))
		} else {
			v.lost++
		}
	}
	if slices.Sort(latencies); len(latencies) > 0 {
		v.median, v.slowest = latencies[len(latencies)/2], latencies[len(latencies)-1]
	}
	return v
}

// judgeCounter counts the final reads that are not the sum of all acknowledged additions as wrong.
func (h history) judgeCounter(messages int, final time.Time) figures {
	v := figures{acknowledged: len(h.adds)}
	v.perOperation = float64(messages) / float64(len(h.adds)+len(h.reads))
	sum := 0
	for _, a := range h.adds {
		sum += a.value
	}
	for _, r := range h.reads {
		if !r.began.Before(final) && r.values[0] != sum {
			v.wrong++
		}
	}
	return v
}
