package ui

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	"gossip/internal/cluster"
)

// maxReadBytes is the largest shared state that is read whole. Of a larger one, only the keys are read whose
// changes were seen.
const maxReadBytes = 64 << 10

// stateVersion changes when a node restarts, and when its shared state grows or shrinks.
type stateVersion struct {
	startedNS, bytes int64
}

// read asks the nodes for the values that they have not reported: those from before the page was opened, and
// those that a new process has fetched. It forgets the values of nodes that are dead or removed.
func (l *liveKeys) read(ctx context.Context, network *cluster.Network, nodes []cluster.NodeInfo) {
	unread, names, reports := l.beginRead(nodes)
	values := make([]map[string]string, len(unread))
	var reading sync.WaitGroup
	for i, node := range unread {
		reading.Go(func() { values[i] = readValues(ctx, network, node, names) })
	}
	reading.Wait()
	l.mu.Lock()
	defer l.mu.Unlock()
	for i, node := range unread {
		if values[i] != nil && l.reports[node.ID] == reports[node.ID] { // else the next look reads it again
			l.setValues(node, values[i])
		}
	}
}

// beginRead returns the nodes to read, the keys that are followed, and the counts of reports until now.
func (l *liveKeys) beginRead(nodes []cluster.NodeInfo) (
	unread []cluster.NodeInfo, names []string, reports map[int]int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.forgetOthers(nodes)
	if !l.first.IsZero() {
		return nil, nil, nil // the values are changing
	}
	for _, node := range nodes {
		if node.State == cluster.NodeRunning && l.known[node.ID] != versionOf(node) {
			unread = append(unread, node)
		}
	}
	for _, k := range l.keys {
		names = append(names, k.name)
	}
	return unread, names, maps.Clone(l.reports)
}

func versionOf(node cluster.NodeInfo) stateVersion {
	return stateVersion{node.Status.StartedNS, node.Status.StateBytes}
}

// forgetOthers drops the values of all nodes but the live ones among these.
func (l *liveKeys) forgetOthers(nodes []cluster.NodeInfo) {
	isLive := make(map[int]bool)
	for _, node := range nodes {
		isLive[node.ID] = node.State != cluster.NodeDead
	}
	for _, k := range l.keys {
		maps.DeleteFunc(k.now, func(id int, _ string) bool { return !isLive[id] })
	}
}

// setValues replaces what is known of a node. Further keys are followed as long as there is space.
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
	if l.known == nil {
		l.known = make(map[int]stateVersion)
	}
	l.known[node.ID] = versionOf(node)
}

// readValues returns the values of a node by key, shortened as in its reports; nil if it does not answer.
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
