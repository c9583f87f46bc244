package ui

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	"gossip/internal/cluster"
)

// maxReadBytes is the size of the largest shared state that is read completely. From a larger state, only the keys
// whose changes were observed are read.
const maxReadBytes = 64 << 10

// stateVersion changes when a node restarts, and when its shared state grows or shrinks.
type stateVersion struct {
	startedNS, bytes int64
}

// read asks the nodes for the values that they have not reported: the values from before the page was opened, and
// the values that a new process has fetched. It forgets the values of nodes that are dead or removed.
func (l *liveKeys) read(ctx context.Context, network *cluster.Network, nodes []cluster.NodeInfo) {
	unread, names, reportsBefore := l.beginRead(nodes)
	values := make([]map[string]string, len(unread))
	var reading sync.WaitGroup
	for i, node := range unread {
		reading.Go(func() { values[i] = readValues(ctx, network, node, names) })
	}
	reading.Wait()

	l.mu.Lock()
	defer l.mu.Unlock()
	for i, node := range unread {
		// If the node has reported a change meanwhile, the values may be stale. The next survey reads them again.
		hasChanged := l.reports[node.ID] != reportsBefore[node.ID]
		if values[i] != nil && !hasChanged {
			l.setValues(node, values[i])
		}
	}
}

// beginRead returns the nodes to read, the names of the keys that are followed, and how many changes each node has
// reported so far.
func (l *liveKeys) beginRead(nodes []cluster.NodeInfo) (
	unread []cluster.NodeInfo, names []string, reports map[int]int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.forgetGoneNodes(nodes)
	if !l.firstChange.IsZero() {
		return nil, nil, nil // the values are changing
	}

	for _, node := range nodes {
		if node.State == cluster.NodeRunning && l.readVersions[node.ID] != versionOf(node) {
			unread = append(unread, node)
		}
	}
	for _, k := range l.keys {
		names = append(names, k.name)
	}
	return unread, names, maps.Clone(l.reports)
}

func versionOf(node cluster.NodeInfo) stateVersion {
	return stateVersion{startedNS: node.Status.StartedNS, bytes: node.Status.StateBytes}
}

// forgetGoneNodes drops the values of every node that is dead or is not among the given nodes.
func (l *liveKeys) forgetGoneNodes(nodes []cluster.NodeInfo) {
	isLive := make(map[int]bool)
	for _, node := range nodes {
		isLive[node.ID] = node.State != cluster.NodeDead
	}
	for _, k := range l.keys {
		maps.DeleteFunc(k.now, func(id int, _ string) bool { return !isLive[id] })
	}
}

// setValues replaces the known values of a node. It starts to follow new keys as long as l.keys has room.
func (l *liveKeys) setValues(node cluster.NodeInfo, values map[string]string) {
	for _, name := range slices.Sorted(maps.Keys(values)) {
		if len(l.keys) < maxTraced && l.index(name) < 0 {
			l.keys = slices.Insert(l.keys, 0, &liveKey{name: name, now: make(map[int]string)})
		}
	}

	for _, k := range l.keys {
		if value, has := values[k.name]; has {
			k.now[node.ID] = value
		} else {
			delete(k.now, node.ID)
		}
	}

	if l.readVersions == nil {
		l.readVersions = make(map[int]stateVersion)
	}
	l.readVersions[node.ID] = versionOf(node)
}

// readValues returns the values of a node by key, shortened as in its reports. It returns nil if the node does not
// answer.
func readValues(ctx context.Context, network *cluster.Network, node cluster.NodeInfo,
	names []string) map[string]string {
	const maxRunes = 200 // see crdt.Replica.Excerpt
	values := make(map[string]string)
	if node.Status.StateBytes == 0 {
		return values
	}
	if node.Status.StateBytes <= maxReadBytes {
		names = []string{""} // all keys
	}

	client, err := network.Dial(ctx, node.ID)
	if err != nil {
		return nil
	}
	defer client.Close()

	for _, name := range names {
		reply, err := client.Read(ctx, name)
		if err != nil {
			return nil
		}
		for _, v := range reply.Values {
			values[v.Key] = fmt.Sprintf("%.*s", maxRunes, v)
		}
	}
	return values
}
