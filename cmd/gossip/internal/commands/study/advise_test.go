package study

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/commands/everyday"
	"gossip/internal/model/settings"
	"gossip/internal/study/advise"
	"gossip/internal/study/reproduce"
	"gossip/internal/study/scenario"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

// TestAdviceCanBeFollowed checks that start-network accepts the flags that advise recommends.
func TestAdviceCanBeFollowed(t *testing.T) {
	t.Parallel()
	for _, q := range []advise.Question{
		{Nodes: 8, Reliability: 0.9}, {Nodes: 100, Loss: 0.1, Crash: 0.2, Reliability: 0.99},
		{Nodes: 101, Crash: 0.1, Reliability: 0.99},
		{Nodes: 64, Crash: 0.1, Reliability: 0.99, Topology: topology.Full},
	} {
		a, err := advise.Run(t.Context(), q, advise.Options{Theory: true})
		require.NoError(t, err)
		best := a.Candidates[a.Recommended.Candidate]
		require.Equal(t, best.Start, strings.Fields(a.Recommended.Command))
		require.Equal(t, best.Start[1:], a.Recommended.Args)
		for _, candidate := range a.Candidates {
			words := candidate.Start
			require.Equal(t, "start-network", words[1])

			s := scenario.New(new(pflag.FlagSet), settings.StartNetwork)
			s.FlagSet.SetInterspersed(true)
			require.NoError(t, s.FlagSet.Parse(words[2:]))
			s.Topology = s.FlagSet.Args()
			single, err := s.Single()
			require.NoError(t, err, words)
			assert.Equal(t, candidate.Protocol, single.Points[0].Setup.Protocol.Info().Name)
			assert.Equal(t, q.Nodes, single.Points[0].Setup.Nodes)

			start := everyday.NewStartNetwork(clitest.NewCommand())
			require.NoError(t, start.ParseFlags(words[2:]), "the command itself takes it")
		}
	}
}

// TestLongAdviceIsChecked runs the command line of each check. It must show the same figures as advise.
func TestLongAdviceIsChecked(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for _, q := range []advise.Question{
		{Nodes: 20, Loss: 0.1, Crash: 0.145, Reliability: 0.9},
		{Nodes: 21, Reliability: 0.9, Topology: topology.Full},
		{Nodes: 30, Crash: 0.07, Reliability: 0.99, Prefer: advise.PreferTime},
	} {
		a, err := advise.Run(t.Context(), q, advise.Options{Seed: 7})
		require.NoError(t, err)
		q.Prefer = advise.PreferMessages
		theory, err := advise.Run(t.Context(), q, advise.Options{Seed: 7, Theory: true})
		require.NoError(t, err)
		for i, candidate := range a.Candidates {
			assert.Equal(t, candidate.Repeat, theory.Candidates[i].Repeat)
			_, r := simulated(t, candidate.Repeat[2:]...)
			check, got := candidate.Checks[0], r.Points[0].Metrics
			last := check.Rounds.Mean
			if r.Unit == "s" {
				last = check.TimeMS / 1000
			}
			reached := got["t_100"].Runs
			if _, some := got["t_100"]; some && reached == 0 {
				reached = r.Runs
			}
			assert.Equal(t, []int{check.Runs, check.Reached}, []int{r.Runs, reached}, candidate.Repeat)
			for name, want := range map[string]float64{
				"coverage": check.Coverage.Mean, "t_last": last,
				"payload_messages": check.Payload.Mean, "control_messages": check.Control.Mean,
			} {
				assert.InDelta(t, want, got[name].Mean, 1e-8, "%s of %s", name, candidate.Repeat)
			}
		}
	}
}

// TestLongReproducedCommands checks that simulate accepts the command lines that reproduce prints.
func TestLongReproducedCommands(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for _, table := range reproduce.Tables(reproduce.Options{Seed: 1}) {
		for _, line := range strings.Split(table.Command, "; ") {
			words := clitest.ShellWords(line)
			require.Equal(t, []string{"gossip", "simulate"}, words[:2], table.Name)
			_, _, err := designed(t, words[2:]...)
			require.NoError(t, err, line)
		}
	}
}

// TestLongReproducedRuns makes a few runs of each table, and then runs the command lines that reproduce prints
// for them. Both must show the same figures.
func TestLongReproducedRuns(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	computed := []string{"conversations", "to table 4", "slope"} // simulate does not show these
	computed = append(computed, "urgent wait", "ordinary wait")
	for _, table := range reproduce.Tables(reproduce.Options{Runs: 2, Seed: 9, Quick: true}) {
		if table.Name == "plumtree" {
			continue // its figures are of single messages, and those of simulate are means
		}
		if table.Name == "bloom" {
			continue // its runs publish a second batch of messages, which no flag of simulate does
		}
		if table.Name == "compression" {
			continue // its figures are ratios of two runs
		}
		if strings.Contains(table.Command, "--membership") || strings.Contains(table.Command, "--preset cassandra") {
			continue // most of their figures come from single events, and the others take long to make twice
		}
		t.Run(table.Name, func(t *testing.T) {
			report, err := table.Run(t.Context(), nil)
			require.NoError(t, err)
			shown := make(map[string]bool)
			for _, line := range strings.Split(report.Command, "; ") {
				assert.Contains(t, line, " --runs 2 --seed 9")
				_, r := simulated(t, clitest.ShellWords(line)[2:]...)
				for _, p := range r.Points {
					for _, m := range p.Metrics {
						shown[fmt.Sprintf("%.9g", m.Mean)] = true
					}
				}
			}
			for _, row := range report.Rows {
				if row.Quantity == "copies" {
					row.Mean-- // simulate shows rmr
				}
				if row.Quantity == "digest rounds" {
					row.Mean++ // simulate shows t_100
				}
				if !slices.Contains(computed, row.Quantity) &&
					!(table.Name == "pushsum" && row.Quantity == "factor") {
					assert.Contains(t, shown, fmt.Sprintf("%.9g", row.Mean), "%s of %s", row.Quantity,
						row.Case)
				}
			}
		})
	}
}
