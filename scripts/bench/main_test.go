package main

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster"
	"gossip/internal/live/load"
	"gossip/topology"
)

// TestMain lets the test program run nodes of the reference, like the benchmark itself.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && os.Args[1] == rawNode {
		if runRawNode(context.Background(), os.Args[1:]) != nil {
			os.Exit(1)
		}
		return
	}
	os.Exit(m.Run())
}

// TestReference runs the reference in real processes. Everything must arrive everywhere, with no more
// relays than flooding needs, and no process may be left.
func TestReference(t *testing.T) {
	g, err := randomGraph(4, graphSeed)
	require.NoError(t, err)
	self, err := os.Executable()
	require.NoError(t, err)
	nodes, err := startForeign(t.Context(), g, self, rawNode)
	require.NoError(t, err)
	stopped := false
	t.Cleanup(func() {
		if !stopped {
			assert.NoError(t, nodes.Stop(t.Context()))
		}
	})

	for _, n := range nodes {
		group, err := syscall.Getpgid(n.cmd.Process.Pid)
		require.NoError(t, err)
		assert.Equal(t, n.cmd.Process.Pid, group, "like a node of gossip, it leads its own group")
	}

	for name, plan := range map[string]load.Plan{
		"closed loop": {Messages: 100, Size: 64, Window: 8, Timeout: time.Minute},
		"at a rate":   {Messages: 50, Size: 64, Rate: 1000, Timeout: time.Minute},
	} {
		r, err := load.Run(t.Context(), nodes, plan, printNote)
		require.NoError(t, err, name)
		assert.Equal(t, plan.Messages, r.Complete, name)
		assert.Positive(t, result{loaded: r}.throughput(), name)
		assert.Positive(t, *r.LatencyMS.P50, name)
		// Over 6 edges a message goes twice but for the 3 on which it first arrives.
		assert.InDelta(t, (2*6-3)/3.0, r.RelaysPerDelivery, 1e-9, name)
		assert.InDelta(t, 80*r.RelaysPerDelivery, r.BytesPerDelivery, 1e-9, name)
	}

	stopped = true
	require.NoError(t, nodes.Stop(t.Context()))
	for _, n := range nodes {
		require.NotNil(t, n.cmd.ProcessState, "process %d is still there", n.cmd.Process.Pid)
		assert.True(t, n.cmd.ProcessState.Success())
	}
}

// TestStartFailure leaves nothing behind and says what failed.
func TestStartFailure(t *testing.T) {
	g, err := topology.Generate(topology.Spec{Kind: "line", N: 2})
	require.NoError(t, err)
	_, err = startForeign(t.Context(), g, "/nonexistent/program")
	assert.ErrorContains(t, err, "spawn node 1")
	home := cluster.StateDir{Path: filepath.Join(t.TempDir(), "state"), Executable: "/nonexistent/program"}
	_, err = startOurs(t.Context(), home, g, cluster.StartOptions{})
	assert.ErrorContains(t, err, "spawn node 1")
}

func TestOnlyChosenContendersRun(t *testing.T) {
	o, err := parseOptions([]string{"-only", "bimodal,libp2p,flood"})
	require.NoError(t, err)
	var names []string
	for _, c := range o.contenders {
		names = append(names, c.name)
	}
	assert.Equal(t, []string{"raw", "flood", "libp2p", "bimodal"}, names)
}

func TestSizesChooseTheirSections(t *testing.T) {
	for args, want := range map[string][]string{
		"":                              nil,
		"-compare 16":                   {"throughput"},
		"-nodes=":                       {"throughput"},
		"-nodes 8":                      {"size"},
		"-compare=":                     {"size"},
		"-compare 16,64 -nodes 8":       {"throughput", "size"},
		"-compare 8 -sections batching": {"batching"},
	} {
		o, err := parseOptions(strings.Fields(args))
		require.NoError(t, err, args)
		assert.Equal(t, want, o.sections, args)
	}
}

func TestBadOptions(t *testing.T) {
	for args, want := range map[string]string{
		"-only averaging":      `unknown contender "averaging"`,
		"-only dedup/soon":     `unknown contender "dedup/soon"`,
		"-rate NaN":            "-rate is NaN",
		"-compare= -nodes=":    "both empty",
		"-sections size,speed": `unknown section "speed"`,
		"-nodes 4 -write .":    "-nodes changes what is measured",
		"-runs 0":              "-runs is 0",
		"throughput":           `unexpected argument "throughput"`,
	} {
		_, err := parseOptions(strings.Fields(args))
		assert.ErrorContains(t, err, want)
	}
}
