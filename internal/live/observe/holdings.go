package observe

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"gossip/internal/base/parallel"
	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
)

// Holdings lists the messages that the responding nodes of a network hold. It keeps their keys between calls, and
// fetches only the new ones. The zero value is ready for use, also by several goroutines.
type Holdings struct {
	mu       sync.Mutex
	stores   map[int]StoreVersion   // what has been read from each node, by node ID
	messages map[gossip.Key]holding // the messages of these stores
	sorted   []holding              // the same messages, oldest first; outdated if it is shorter
}

// holding is a message without its text.
type holding struct {
	key    gossip.Key
	sentNS int64 // see SentNS
	holder int   // the ID of a node that holds the message
}

// StoreVersion changes whenever a node gains or loses a message.
type StoreVersion struct {
	startedNS int64 // when the node's process started
	forgotten int   // the number of messages that have expired
	end       int   // the position of the next delivery
}

// StoreVersions returns the version of each running node's store, by node ID.
func StoreVersions(nodes []cluster.NodeInfo) map[int]StoreVersion {
	versions := make(map[int]StoreVersion)
	for _, node := range nodes {
		if node.State != cluster.NodeRunning {
			continue
		}

		status := node.Status
		versions[node.ID] = StoreVersion{
			startedNS: status.StartedNS,
			forgotten: status.Forgotten,
			end:       status.Forgotten + status.Messages,
		}
	}
	return versions
}

// SentNS returns when a message entered the network that was created at createdNS. That is the time of the message,
// unless a client of /RELAY has made it up. It is then the time of an arrival. All times are in Unix ns.
func SentNS(createdNS, messageNS, arrivalNS int64) int64 {
	if isMadeUp(createdNS, messageNS, arrivalNS) {
		return arrivalNS
	}
	return messageNS
}

// isMadeUp reports whether the time of a message is impossible: before the network existed, or after an arrival.
func isMadeUp(createdNS, messageNS, arrivalNS int64) bool {
	const clockTolerance = time.Minute
	return messageNS < createdNS || messageNS > arrivalNS+int64(clockTolerance)
}

// List returns a part of the messages, newest first, and the number of all. stores is the result of StoreVersions. If
// a node fails to reply, List returns an error together with what the other nodes have reported.
func (h *Holdings) List(ctx context.Context, network *cluster.Network, stores map[int]StoreVersion, r Range) (
	messages []HeldMessage, total int, _ error) {
	h.mu.Lock()
	err := h.update(ctx, network, stores)
	total = len(h.sorted)
	part := newest(h.sorted, r)
	h.mu.Unlock()

	for _, held := range part {
		m, isHeld, traceErr := TraceKey(ctx, network, held.holder, held.key)
		err = cmp.Or(err, traceErr)
		if isHeld {
			messages = append(messages, m)
		}
	}
	return messages, total, err
}

// update reads the deliveries that are new. If any store may have lost a message, it reads all stores again, because
// h does not know which other nodes hold that message.
func (h *Holdings) update(ctx context.Context, network *cluster.Network, stores map[int]StoreVersion) error {
	if h.stores == nil || h.mayHaveLost(stores) {
		h.stores = make(map[int]StoreVersion)
		h.messages = make(map[gossip.Key]holding)
		h.sorted = nil
	}

	createdNS := network.Record().CreatedNS
	before := maps.Clone(h.stores)
	var adding sync.Mutex // guards the fields of h while the nodes are asked in parallel
	errs := parallel.Each(slices.Collect(maps.Keys(stores)), func(node int) error {
		from := before[node].end
		if stores[node].end <= from {
			return nil
		}

		readNew := func(c *client.Client, ctx context.Context) ([]wire.Delivery, error) {
			return c.Deliveries(ctx, from)
		}
		deliveries, err := Ask(ctx, network, node, readNew)
		if err != nil {
			return err
		}

		adding.Lock()
		defer adding.Unlock()
		h.add(node, deliveries, createdNS)
		h.stores[node] = stores[node]
		return nil
	})

	if len(h.sorted) < len(h.messages) {
		h.sorted = slices.SortedFunc(maps.Values(h.messages), func(a, b holding) int {
			return cmp.Or(cmp.Compare(a.sentNS, b.sentNS), cmp.Compare(a.key.Origin, b.key.Origin))
		})
	}
	return cmp.Or(errs...)
}

// mayHaveLost reports whether a node that has been read has since stopped responding, restarted, or let a message
// expire.
func (h *Holdings) mayHaveLost(stores map[int]StoreVersion) bool {
	for node, read := range h.stores {
		now := stores[node]
		if now.startedNS != read.startedNS || now.forgotten != read.forgotten {
			return true
		}
	}
	return false
}

// add records the deliveries of a node. The origin is the preferred holder, because it has the original text.
func (h *Holdings) add(node int, deliveries []wire.Delivery, createdNS int64) {
	for _, d := range deliveries {
		key := keyOf(d)
		if _, isKnown := h.messages[key]; !isKnown || node == int(key.Origin) {
			h.messages[key] = holding{key: key, sentNS: SentNS(createdNS, key.Time, d[2]), holder: node}
		}
	}
}
