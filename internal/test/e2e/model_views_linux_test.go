package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
)

// compareViews fails the test if a view of peers or subscriptions differs from the model. Links and messages need time,
// so their differences are returned.
func (m *model) compareViews() error {
	live := m.live()
	for _, id := range live {
		if err := m.compareLines(id); err != nil {
			return err
		}
	}

	m.compareTopics()
	m.comparePlot()
	return errors.Join(m.compareNodeList(), m.compareCommands(live[len(m.messages)%len(live)]))
}

func (m *model) peersOf(id int) (all, down []int) {
	all = slices.Sorted(maps.Keys(m.nodes[id].peers))
	isUp := func(peer int) bool { return m.hasEdge(id, peer) && !m.nodes[peer].isDead }
	return all, slices.DeleteFunc(slices.Clone(all), isUp)
}

func (m *model) comparePeers(view string, id int, peers, down []int) error {
	wantPeers, wantDown := m.peersOf(id)
	require.ElementsMatch(m, wantPeers, peers, "%s, node %d", view, id)
	if !slices.Equal(wantDown, down) {
		return fmt.Errorf("%s: node %d has no link to %v, but the model says %v", view, id, down, wantDown)
	}
	return nil
}

func (m *model) compareTexts(view string, id int, texts []string) error {
	require.Len(m, setOf(texts), len(texts), "%s: node %d has a duplicate", view, id)
	for text := range m.nodes[id].held {
		if !slices.Contains(texts, text) {
			return fmt.Errorf("%s: node %d lacks %s", view, id, text)
		}
	}
	return nil
}

// compareLines checks the replies of a node to /PEERS, /STATUS and /GET.
func (m *model) compareLines(id int) error {
	peers, _ := m.peersOf(id)
	var entries []string
	for _, peer := range peers {
		entries = append(entries, fmt.Sprintf(`[%d, "Gossip-Node-%[1]d (%s)"]`, peer, m.nodes[peer].addr))
	}
	require.JSONEq(m, "["+strings.Join(entries, ",")+"]", m.say(id, "/PEERS\n"), "node %d", id)

	var down []int
	for _, peer := range m.status(id).Peers {
		if m.hasEdge(id, peer.ID) {
			require.Equal(m, m.latency, peer.Latency, "from node %d to node %d", id, peer.ID)
		}
		if peer.Link != "up" {
			down = append(down, peer.ID)
		}
	}

	var paths map[string]any
	require.NoError(m, json.Unmarshal([]byte(m.say(id, "/GET\n")), &paths))
	var texts []string
	for messageID := range paths {
		text, _, _ := strings.Cut(messageID, "_")
		texts = append(texts, text)
	}
	return errors.Join(m.comparePeers("/STATUS", id, peers, down), m.compareTexts("/GET", id, texts))
}

// compareCommands checks list-peers and get-messages for one node.
func (m *model) compareCommands(id int) error {
	var listed struct {
		Peers []struct {
			ID   int
			Down bool
		}
		Messages []struct{ Text string }
	}
	m.query(&listed, "list-peers %d", id)
	m.query(&listed, "get-messages %d", id)

	var peers, down []int
	for _, peer := range listed.Peers {
		peers = append(peers, peer.ID)
		if peer.Down {
			down = append(down, peer.ID)
		}
	}
	var texts []string
	for _, message := range listed.Messages {
		texts = append(texts, message.Text)
	}
	return errors.Join(m.comparePeers("list-peers", id, peers, down), m.compareTexts("get-messages", id, texts))
}

func (m *model) compareNodeList() (err error) {
	var listed struct{ Nodes []listedNode }
	m.query(&listed, "list-nodes")
	require.Len(m, listed.Nodes, len(m.nodes))

	for _, node := range listed.Nodes {
		want := m.nodes[node.ID]
		require.Equal(m, want.isDead, node.State == "dead", "node %d", node.ID)
		if !want.isDead {
			require.Equal(m, want.topics, setOf(node.Topics), "node %d", node.ID)
			err = errors.Join(err, m.comparePeers("list-nodes", node.ID, node.Peers, node.Down))
		}
	}
	return err
}

func (m *model) compareTopics() {
	want, got := map[string][]int{}, map[string][]int{}
	for _, id := range m.ids() {
		for topic := range m.nodes[id].topics {
			want[topic] = append(want[topic], id)
		}
	}

	var listed struct {
		Topics []struct {
			Topic       string
			Subscribers []int
		}
	}
	m.query(&listed, "list-topics")
	for _, topic := range listed.Topics {
		got[topic.Topic] = topic.Subscribers
	}
	require.Equal(m, want, got, "list-topics")
}

// comparePlot checks the size of the drawn graph, which includes the dead nodes.
func (m *model) comparePlot() {
	type size struct{ Nodes, Edges int }
	want := size{Nodes: len(m.nodes)}
	for id, node := range m.nodes {
		for peer := range node.peers {
			if id < peer && m.hasEdge(id, peer) {
				want.Edges++
			}
		}
	}

	var got size
	m.query(&got, "plot %s", filepath.Join(m.dir, "plot.svg"))
	require.Equal(m, want, got, "plot")
}
