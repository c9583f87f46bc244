package main

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"gossip/internal/testenv"

	"github.com/stretchr/testify/assert"
)

// challenge is the test by which people compare their programs, see doc/maelstrom.md.
func challenge(args string) trial {
	return trial{
		args: strings.Fields(args), workload: "broadcast", nodes: 25, latency: 100 * time.Millisecond,
		rate: 100, duration: 20 * time.Second, recovery: func(w *workbench) { w.pause(10 * time.Second) },
	}
}

// virtually makes a trial on a virtual clock, where its times do not depend on the machine.
func virtually(t *testing.T, tr trial) (v figures) {
	synctest.Test(t, func(t *testing.T) {
		tr.spawn = spawnGoroutine
		v = tr.run(t)
	})
	t.Log(v)
	return v
}

func assertValid(t testing.TB, v figures) {
	t.Helper()
	assert.True(t, v.acknowledged > 0 && v.lost == 0 && v.wrong == 0, "%v", v)
}

// partition cuts the nodes for which inside holds off the others, for nearly all of a trial.
func partition(inside func(node int) bool) func(*workbench) {
	return func(w *workbench) {
		w.pause(w.duration / 10)
		w.cut(func(from, to int) bool { return inside(from) != inside(to) })
		w.pause(w.duration * 9 / 10)
	}
}

func TestLongMaelstromAims(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	v := virtually(t, challenge(""))
	assertValid(t, v)
	assert.Less(t, v.perOperation, 10.0)
	assert.Less(t, v.median, 200*time.Millisecond)
	assert.Less(t, v.slowest, 300*time.Millisecond)
}

// TestLongWorkbenchAgreesWithMaelstrom has the results that Maelstrom itself gave for a prototype with the
// same protocol and topology.
func TestLongWorkbenchAgreesWithMaelstrom(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	v := virtually(t, challenge("tree 4 --param linger=0"))
	assert.InEpsilon(t, 12.1, v.perOperation, 0.05)
	assert.InEpsilon(t, 356*time.Millisecond, v.median, 0.15)
}

// TestWorkbenchNoticesLoss: the death of its only hub cuts a star.
func TestWorkbenchNoticesLoss(t *testing.T) {
	t.Parallel()
	tr := challenge("star")
	tr.duration, tr.nemesis = 3*time.Second, func(w *workbench) { w.kill(0) }
	assert.Positive(t, virtually(t, tr).lost)
}

func TestLongMaelstromUnderFaults(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	hubs, odd := partition(func(i int) bool { return i < 2 }), partition(func(i int) bool { return i%2 == 1 })
	for name, change := range map[string]func(*trial){
		"both hubs are cut off": func(tr *trial) { tr.nemesis, tr.duration = hubs, 20*time.Second },
		"each half has a hub":   func(tr *trial) { tr.nemesis = odd },
		"the given grid":        func(tr *trial) { tr.nemesis, tr.args = hubs, []string{"given"} },
		"g-set":                 func(tr *trial) { tr.nemesis, tr.workload = odd, "g-set" },
		"batches overtake":      func(tr *trial) { tr.nemesis, tr.jittery = hubs, true },
		"hub 1 dies":            func(tr *trial) { tr.nemesis = func(w *workbench) { w.kill(0) } },
		"hub 2 dies":            func(tr *trial) { tr.nemesis = func(w *workbench) { w.kill(1) } },
		"a node hears, and is not heard": func(tr *trial) {
			tr.nodes, tr.nemesis = 5, func(w *workbench) {
				w.cut(func(from, to int) bool { return from == 4 || to == 4 })
				w.pause(3 * time.Second)
				w.cut(func(from, _ int) bool { return from == 4 })
				w.pause(17 * time.Second) // its retries have become rare
			}
		},
		"a single node": func(tr *trial) { tr.nodes = 1 },
	} {
		t.Run(name, func(t *testing.T) {
			tr := challenge("")
			tr.duration = 3 * time.Second
			change(&tr)
			assertValid(t, virtually(t, tr))
		})
	}
}

func TestLongMaelstromCounters(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	hubs, odd := partition(func(i int) bool { return i < 2 }), partition(func(i int) bool { return i%2 == 1 })
	for name, change := range map[string]func(*trial){
		"g-counter":        func(tr *trial) { tr.workload = "g-counter" },
		"a long partition": func(tr *trial) { tr.nodes, tr.nemesis, tr.duration = 5, odd, 30*time.Second },
		"batches overtake": func(tr *trial) { tr.nemesis, tr.jittery = hubs, true },
		"a single node":    func(tr *trial) { tr.nodes = 1 },
	} {
		t.Run(name, func(t *testing.T) {
			tr := challenge("--counter")
			tr.workload, tr.duration = "pn-counter", 2*time.Second
			change(&tr)
			assertValid(t, virtually(t, tr))
		})
	}
	tr := challenge("--counter star")
	tr.workload, tr.duration, tr.nemesis = "g-counter", time.Second, func(w *workbench) { w.kill(0) }
	assert.Positive(t, virtually(t, tr).wrong, "the workbench notices that a star without its hub is cut")
}

// TestLongOvertakingIsCheap: without linger dedup sends 70 relays for a broadcast, which is 35 for an operation.
func TestLongOvertakingIsCheap(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	tr := challenge("--param linger=0")
	tr.duration, tr.jittery = 5*time.Second, true
	v := virtually(t, tr)
	assertValid(t, v)
	assert.Less(t, v.perOperation, 50.0)
}

func TestLongMaelstromWithOtherProtocols(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for _, protocol := range []string{"flood", "antientropy", "hybrid", "plumtree"} {
		t.Run(protocol, func(t *testing.T) {
			tr := challenge("random 4 --protocol " + protocol)
			tr.nodes, tr.duration, tr.nemesis = 9, 2*time.Second, partition(func(i int) bool { return i < 4 })
			assertValid(t, virtually(t, tr))
		})
	}
}

// TestMaelstromProcesses has real processes, of which one is killed after a partition. It waits as long as
// they need, so that a slow machine does not fail it.
func TestMaelstromProcesses(t *testing.T) {
	t.Parallel()
	tr := challenge("")
	tr.spawn, tr.nodes, tr.latency, tr.duration = spawnProcess, 5, 10*time.Millisecond, time.Second
	tr.nemesis = partition(func(i int) bool { return i%2 == 0 })
	tr.recovery = func(w *workbench) {
		w.awaitAll()
		w.kill(0)
		w.add(3, -1)
		w.awaitAll()
	}
	assertValid(t, tr.run(t))
}

// BenchmarkMaelstrom measures the defaults and their alternatives under the stand-in, with real processes.
// Each setting takes 30 s.
func BenchmarkMaelstrom(b *testing.B) {
	cut, prompt := challenge(""), challenge("")
	cut.nemesis, prompt.promptClients = partition(func(i int) bool { return i < 12 }), true
	names, trials := []string{"default", "partition", "prompt clients"}, []trial{challenge(""), cut, prompt}
	for _, args := range []string{
		"hubs --param linger=0", "hubs --param linger=60ms", "hubs --param linger=100ms", "hubs 3", "star",
		"given", "given --param linger=0", "tree 4 --param linger=0",
		"given --protocol flood --param linger=0", "given --protocol plumtree --param linger=0",
		"given --protocol hybrid --param linger=0",
	} {
		names, trials = append(names, args), append(trials, challenge(args))
	}
	for i, tr := range trials {
		b.Run(names[i], func(b *testing.B) {
			var v figures
			for tr.spawn = spawnProcess; b.Loop(); {
				tr.seed = uint64(time.Now().UnixNano())
				v = tr.run(b)
				assertValid(b, v)
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(v.perOperation, "messages/op")
			b.ReportMetric(float64(v.median.Milliseconds()), "median-ms")
			b.ReportMetric(float64(v.slowest.Milliseconds()), "slowest-ms")
		})
	}
}
