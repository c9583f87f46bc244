package form

import (
	"net/url"
	"os"
	"sync"

	"gossip/internal/study/scenario"
	"gossip/topology"
)

// latestFile keeps the graph of the file that was used last, because one form checks about 70 variants of its
// settings.
var latestFile struct {
	sync.Mutex
	info   os.FileInfo
	graphs *scenario.Graphs
}

// graphsFor returns a cache that has the graph file of a run if that is unchanged since its last use.
func graphsFor(side url.Values) *scenario.Graphs {
	words := scenario.SplitTopology(side.Get("topology"))
	if len(words) != 2 || words[0] != topology.File {
		return new(scenario.Graphs)
	}
	info, err := os.Stat(words[1])
	if err != nil || !info.Mode().IsRegular() {
		return new(scenario.Graphs)
	}
	latestFile.Lock()
	defer latestFile.Unlock()
	if last := latestFile.info; last == nil || !os.SameFile(last, info) || last.Size() != info.Size() ||
		!last.ModTime().Equal(info.ModTime()) {
		latestFile.info, latestFile.graphs = info, new(scenario.Graphs)
	}
	return latestFile.graphs
}
