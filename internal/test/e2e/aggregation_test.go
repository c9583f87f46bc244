package e2e

import (
	"fmt"
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/catalog"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

// Real nodes of every protocol that computes a mean agree on that of their ids, in whatever order their processes
// and links come up.
func TestLongProcessesAgreeOnTheMean(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for _, row := range catalog.Protocols() {
		if !row.Aggregates() || row.Statistic != gossip.Mean {
			continue
		}
		t.Run(row.Name, func(t *testing.T) {
			const nodes, mean = 8, 4.5
			network := startReal(t, topology.Spec{Kind: topology.Random, N: nodes, Seed: 7},
				speaking(row)...)
			testenv.Until(t, func() error {
				infos, err := network.Nodes(testenv.Patience(t))
				require.NoError(t, err)
				for _, n := range infos {
					if n.Status.Estimate == nil || math.Abs(*n.Status.Estimate-mean) > 1e-6 {
						return fmt.Errorf("node %d does not estimate %g", n.ID, mean)
					}
				}
				return nil
			})
		})
	}
}
