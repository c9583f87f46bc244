package sim

import (
	"math/rand/v2"
	"slices"
	"testing"

	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
)

func TestSendingDirectlyChangesNoResult(t *testing.T) {
	protocols := map[string]*gossip.Protocol{
		"swim": wrappedSwim(t, nil, func(prepare func() newMembership) newMembership { return prepare() }),
	}
	for _, info := range catalog.Protocols() {
		if info.SpreadsMessages() {
			protocols[info.Name] = newProtocol(t, info.Name)
		}
	}
	for name, protocol := range protocols {
		direct := runspec.Config{
			Graph: graph(t, topology.Random, 12, 1), Protocol: protocol, Seed: 1,
			Network: link.Settings{Latency: link.Uniform(1*ms, 40*ms)}, Messages: []runspec.Message{{Origin: 1}},
		}
		observed := direct
		observed.Observer = trace.ObserverFunc(func(trace.Record) {})
		assert.True(t, sendsDirectly(direct), name)
		assert.False(t, sendsDirectly(observed), name)
		assert.Equal(t, metricsOf(t, observed), metricsOf(t, direct), name)
	}
}

func TestShuffleIsThatOfTheStandardLibrary(t *testing.T) {
	for _, n := range []int{0, 1, 2, 128, 129, 130, 1000} {
		got := make([]nodeTimer, n)
		for i := range got {
			got[i].node = uint32(i)
		}
		want := slices.Clone(got)
		ours, theirs := rand.New(rand.NewPCG(1, 2)), rand.New(rand.NewPCG(1, 2))
		shuffle(got, ours)
		theirs.Shuffle(n, func(i, j int) { want[i], want[j] = want[j], want[i] })
		assert.Equal(t, want, got)
		assert.Equal(t, theirs.Uint64(), ours.Uint64(), "both have drawn as many numbers")
	}
}
