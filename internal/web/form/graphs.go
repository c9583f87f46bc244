package form

import (
	"net/url"
	"os"
	"sync"

	"gossip/internal/study/experiment"
	"gossip/topology"
)

// latestFile keeps the graph of the file that was used last, because one form checks about 70 variants of its
// settings.
var latestFile struct {
	sync.Mutex
	info   os.FileInfo
	graphs *experiment.Graphs
}

// graphsFor returns a cache that has the graph file of a run if that is unchanged since its last use.
func graphsFor(side url.Values) *experiment.Graphs {
	words := experiment.SplitTopology(side.Get("topology"))
	if len(words) != 2 || words[0] != topology.File {
		return new(experiment.Graphs)
	}
	info, err := os.Stat(words[1])
	if err != nil || !info.Mode().IsRegular() {
		return new(experiment.Graphs)
	}
	latestFile.Lock()
	defer latestFile.Unlock()
	if last := latestFile.info; last == nil || !os.SameFile(last, info) || last.Size() != info.Size() ||
		!last.ModTime().Equal(info.ModTime()) {
		latestFile.info, latestFile.graphs = info, new(experiment.Graphs)
	}
	return latestFile.graphs
}
