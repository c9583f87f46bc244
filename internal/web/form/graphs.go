package form

import (
	"net/url"
	"os"
	"sync"

	"gossip/internal/study/scenario"
	"gossip/topology"
)

// latestFile caches the graph of the file that was used last, because describing one form checks about 70 variants of
// the settings.
var latestFile struct {
	sync.Mutex
	info   os.FileInfo
	graphs *scenario.Graphs
}

// graphsFor returns the cache of graphs to use for a run. If the run's topology is the file that was used last, and
// that file has not changed, it returns the cache in latestFile. Otherwise it returns an empty cache.
func graphsFor(runSettings url.Values) *scenario.Graphs {
	words := scenario.SplitTopology(runSettings.Get("topology"))
	if len(words) != 2 || words[0] != topology.File {
		return new(scenario.Graphs)
	}
	info, err := os.Stat(words[1])
	if err != nil || !info.Mode().IsRegular() {
		return new(scenario.Graphs)
	}

	latestFile.Lock()
	defer latestFile.Unlock()
	if latestFile.info == nil || !isUnchanged(latestFile.info, info) {
		latestFile.info = info
		latestFile.graphs = new(scenario.Graphs)
	}
	return latestFile.graphs
}

// isUnchanged reports whether before and now describe the same file, with the same size and modification time.
func isUnchanged(before, now os.FileInfo) bool {
	return os.SameFile(before, now) && before.Size() == now.Size() && before.ModTime().Equal(now.ModTime())
}
