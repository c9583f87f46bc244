package cluster

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/real/journal"
)

// displace leaves what a start leaves if it is killed right after it has replaced the state file of a network with
// data. It returns the record of that network.
func displace(t *testing.T, home StateDir, name string) *record.Network {
	dir := home.dirOf(name)
	earlier := sampleRecord()
	earlier.Network = name
	earlier.Durable = true
	earlier.EndedNS = 6
	require.NoError(t, dir.MakeJournalDir(earlier))
	require.NoError(t, dir.Write(earlier))

	j, _, err := journal.Open(dir.JournalPath(earlier, 1), nil)
	require.NoError(t, err)
	j.Append([]byte("a message\n"))
	require.NoError(t, j.Close())
	require.NoError(t, dir.PrepareSetAside(earlier))

	later := earlier.Clone()
	later.Durable = false
	later.StartID = "later"
	later.CreatedNS++
	require.NoError(t, dir.Write(&later))
	return earlier
}

func networksWithData(t *testing.T, home StateDir) (names []string) {
	all, err := home.Networks(t.Context())
	require.NoError(t, err)
	for _, n := range all {
		if n.Data == record.DataSaved {
			names = append(names, n.Network)
		}
	}
	return names
}

func TestRetentionKeepsWhatAKilledStartHasDisplaced(t *testing.T) {
	t.Parallel()
	home := StateDir{Path: t.TempDir()}
	displace(t, home, "net")

	for i := range statedir.MaxEndedKept + 1 {
		other := sampleRecord()
		other.Network = fmt.Sprint("other", i)
		dir := home.dirOf(other.Network)
		require.NoError(t, os.Mkdir(dir.Path(), 0o700))
		require.NoError(t, dir.MarkEnded(other))
	}
	assert.Equal(t, []string{"net-previous"}, networksWithData(t, home))
}

func TestAStartFailsUntilTheDisplacedNetworkIsSetAside(t *testing.T) {
	t.Parallel()
	home := StateDir{Path: t.TempDir()}
	earlier := displace(t, home, "net")

	target := home.dirOf("net-previous")
	obstacle := target.JournalDir(earlier) // makes the last step of the move fail
	require.NoError(t, os.Mkdir(target.Path(), 0o700))
	require.NoError(t, os.WriteFile(obstacle, nil, 0o600))
	require.ErrorContains(t, home.checkNameFree(t.Context(), "net"), "could not be set aside")

	require.NoError(t, os.Remove(obstacle))
	require.NoError(t, home.checkNameFree(t.Context(), "net"))
	assert.FileExists(t, target.JournalPath(earlier, 1))
}

func TestShortenedNamesAreSetAsideSeparately(t *testing.T) {
	t.Parallel()
	home := StateDir{Path: t.TempDir()}
	prefix := strings.Repeat("x", record.MaxNameLength-1)
	displace(t, home, prefix+"a")
	displace(t, home, prefix+"b")

	assert.Equal(t, []string{prefix[:53] + "-previous-2", prefix[:55] + "-previous"}, networksWithData(t, home))
}
