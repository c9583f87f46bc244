package experiment

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
)

func firstRunOf(t *testing.T, words ...string) func(metric string) float64 {
	d, err := ParseDesign(append([]string{"random", "4", "-n=40", "--messages=2", "--rate=10"}, words...)...)
	require.NoError(t, err)
	cfg, err := d.Points[0].Setup.Config(5)
	require.NoError(t, err)
	cfg.ThroughWire = true
	result, err := sim.NewWorker().Run(t.Context(), cfg)
	require.NoError(t, err)
	require.NotEqual(t, trace.Expired, result.End)
	return func(metric string) float64 {
		value, isMeasured := result.Value(metric)
		require.True(t, isMeasured, metric)
		return value
	}
}

func TestSignaturesTurnCorruptNodesIntoDroppers(t *testing.T) {
	t.Parallel()
	for _, info := range catalog.Protocols() {
		if !info.SpreadsMessages() {
			continue
		}
		t.Run(info.Name, func(t *testing.T) {
			protocol := "--protocol=" + info.Name
			assert.Positive(t, firstRunOf(t, protocol, "--fault=corrupt 40%")("changed_held"))
			signed := firstRunOf(t, protocol, "--fault=corrupt 40%", "--signed")
			assert.Zero(t, signed("changed_delivered"))
			assert.Zero(t, signed("changed_held"))
			assert.Positive(t, signed("rejected"))
			if info.Reliable { // otherwise the coverage depends on the timing
				assert.Equal(t, firstRunOf(t, protocol, "--fault=drop 40%")("coverage"), signed("coverage"))
			}
			with, without := firstRunOf(t, protocol, "--signed"), firstRunOf(t, protocol)
			for _, metric := range []string{"events", "t_avg", "duplicates"} {
				assert.Equal(t, without(metric), with(metric), "signing changes no random choice: %s", metric)
			}
			assert.Zero(t, with("rejected"))
		})
	}
}

func TestSignedIsRefusedWithAHint(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"--signed --protocol pushsum":  "--signed does not apply",
		"--signed=yes":                 "true or false",
		"--signed false,true":          "as in --signed=false,true",
		"random 4 --signed false,true": "as in --signed=false,true",
		"--metrics rejected":           "add --signed",
	} {
		d, err := ParseDesign(strings.Fields(line)...)
		if err == nil {
			err = d.CheckMetrics()
		}
		require.Error(t, err, line)
		assert.Contains(t, err.Error()+problem.HintOf(err), want)
	}
}
