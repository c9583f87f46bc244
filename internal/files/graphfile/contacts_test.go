package graphfile

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const timeFirst = "the lines begin with a time, so the nodes are in columns 2 and 3 (to choose others, add " +
	"--node-columns)"

// contactList writes random contacts among the nodes from firstID on. The format gets the time and the two nodes.
func contactList(format string, start, step, perStep, firstID, nodes, lines int) string {
	random := rand.New(rand.NewPCG(1, uint64(lines)))
	var text strings.Builder
	for line := range lines {
		pair := random.Perm(nodes)[:2]
		fmt.Fprintf(&text, format+"\n", start+line/perStep*step, firstID+slices.Min(pair), firstID+slices.Max(pair))
	}
	return text.String()
}

func TestContactLists(t *testing.T) {
	for name, text := range map[string]string{
		"few lines":           contactList("%d %d %d", 28800, 20, 2, 101, 6, 12),
		"classes":             contactList("%d\t%d\t%d\tNUR\t2BIO1", 140, 20, 1, 1098, 75, 3000),
		"numbered classes":    contactList("%d %d %d 1 2", 0, 20, 3, 1098, 75, 200),
		"times among IDs":     contactList("%d,%d,%d", 20, 20, 4, 1, 300, 3000),
		"Unix times":          contactList("%d %d %d", 1385982020, 20, 5, 1, 9000, 50),
		"one crowded step":    contactList("%d %d %d", 34220, 20, 1500, 1426, 200, 3000),
		"fractions":           contactList("%d.5 %d %d", 0, 1, 1, 1, 10, 50),
		"steps below the IDs": contactList("%d %d %d", 1, 1, 2, 101, 8, 50),
		"names":               contactList("%d p%d p%d", 1, 1, 2, 1, 10, 50),
		"dates":               contactList("2024-05-%d 08:00:00,%d,%d", 10, 1, 1, 1, 10, 5),
		"an unknown header":   "step,i,j\n" + contactList("%d,%d,%d", 100, 20, 2, 1, 10, 50),
	} {
		want, err := Read(strings.NewReader(text), "", Options{NodeColumns: "2,3"})
		require.NoError(t, err, name)
		got, err := Read(strings.NewReader(text), "", Options{})
		require.NoError(t, err, name)
		assert.Equal(t, graphText(want), graphText(got), name)
		assert.Contains(t, got.Remarks, timeFirst, name)
	}
	checkGraphs(t, Options{}, map[string]graphCase{
		"titles": {"t i j\n1 1 2\n", "1-2",
			`line 1 was read as a header with the nodes in "i" and "j" (ignored columns: "t")`},
		"date and time": {"2024-05-10 08:00:00 1 2\n", "1-2", strings.Replace(timeFirst, "2 and 3", "3 and 4", 1)},
		"long IDs":      {"1000000001 1000000002 5 6\n", "1000000001-1000000002:5", "ignored the columns from 4 on"},
	})
	const doubt, hint = "the first column can have times or nodes", "--node-columns 2,3 if it has times"
	checkRefusals(t, Options{}, map[string]refusalCase{
		"too few lines": {"20 1 2\n40 2 3\n60 1 3\n", doubt, hint},
		"many nodes":    {contactList("%d %d %d", 28800, 20, 1, 1, 400, 30), doubt, hint},
		"steps as IDs":  {contactList("%d %d %d", 1, 1, 30, 1, 40, 300), doubt, hint},
	})
}

// Weights and timestamps in the third column may look like nodes, and a sorted first column like times.
func TestLongEdgeListsAreNoContactLists(t *testing.T) {
	testenv.Long(t)
	random := rand.New(rand.NewPCG(1, 2))
	for range 300 {
		nodes := []int{4, 8, 20, 100, 400}[random.IntN(5)]
		degree, largest := 1+random.IntN(nodes), []int{3, nodes, 2 * nodes, 1 << 30}[random.IntN(4)]
		var text strings.Builder
		for a := 1; a <= nodes && text.Len() < 20_000; a++ {
			for b := a + 1; b <= nodes; b++ {
				if b == a+1 || random.IntN(nodes) < degree {
					fmt.Fprintln(&text, a, b, 1+random.IntN(largest))
				}
			}
		}
		g, err := Read(strings.NewReader(text.String()), "", Options{})
		require.NoError(t, err, text.String())
		require.Len(t, g.Values, strings.Count(text.String(), "\n"), text.String())
		require.NotContains(t, g.Remarks, timeFirst)
	}
}
