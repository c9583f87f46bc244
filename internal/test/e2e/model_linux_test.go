package e2e

import (
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
)

var sequences = flag.Int("sequences", 8, "number of seeds for TestModel and TestLongModel together")

// TestModel applies random steps to a real network and to a model of it, and compares all views after each step. The
// seed chooses the steps, and its low bits choose the topology, --durable, topics and latency.
func TestModel(t *testing.T) {
	t.Parallel()
	steps := 6
	if testenv.IsSelected() {
		steps = 25
	}

	for _, seed := range testenv.Cases(t, 1, *sequences) {
		sub(t, fmt.Sprint("seed=", seed), func(l *lab) {
			m := startModel(l, seed)
			for range steps {
				m.step()
				m.spread()
				testenv.Until(l.T, m.compareViews)
			}
		})
	}
}

func TestLongModel(t *testing.T) {
	testenv.Long(t)
	t.Run("more", TestModel)
}

type set[T comparable] = map[T]bool

// model is what a user expects of a network.
type model struct {
	*lab
	random    *rand.Rand
	isDurable bool
	topics    []string // the topics that the steps use

	nodes        map[int]*modelNode
	topicsForAll set[string]
	messages     map[string]string // the topic of each acknowledged text
	startLatency string
	latency      string
}

type modelNode struct {
	addr   string
	peers  set[int] // an edge needs both ends
	topics set[string]
	held   set[string] // the texts that the node must have

	isDead    bool
	isCrashed bool // a fault has ended it, so heal restarts it
	isChanged bool // a client has changed this process, which kill -9 may undo unless it is durable
}

var mainTopologies = []string{"circular", "random-regular", "power-law 2", "turan 3"}

// listedNode is a node in the JSON of several commands.
type listedNode struct {
	ID          int
	Addr, State string
	Peers, Down []int
	Topics      []string
}

func startModel(l *lab, seed int) *model {
	m := &model{lab: l, random: rand.New(rand.NewPCG(uint64(seed), 1)), nodes: map[int]*modelNode{},
		topicsForAll: set[string]{}, messages: map[string]string{}}

	line := fmt.Sprintf("start-network %s -n %d --seed %d --ports-origin %d", mainTopologies[seed%4],
		5+m.random.IntN(3), seed, testenv.ReservePorts(l))
	variant := seed/4 + 3*(seed%4) // each topology gets all eight variants within 32 seeds
	if variant&1 != 0 {
		m.isDurable = true
		line += " --durable"
	}
	if variant&2 != 0 {
		m.topics = []string{"lobby", "news"}
		m.topicsForAll["lobby"] = true
		line += " --subscribe lobby"
	}
	if variant&4 != 0 {
		m.startLatency, m.latency = "10ms", "10ms"
		line += " --latency 10ms"
	}

	var started struct{ Nodes []listedNode }
	m.change(&started, "%s", line)
	for _, node := range started.Nodes {
		m.add(node)
	}
	return m
}

func (m *model) add(node listedNode) {
	m.nodes[node.ID] = &modelNode{addr: node.Addr, peers: setOf(node.Peers), topics: maps.Clone(m.topicsForAll),
		held: set[string]{}}
}

func setOf[T comparable](elements []T) set[T] {
	s := set[T]{}
	for _, element := range elements {
		s[element] = true
	}
	return s
}

// change logs and runs a command that must succeed, and decodes its JSON into result unless that is nil.
func (m *model) change(result any, format string, args ...any) {
	m.Helper()
	m.Logf("gossip "+format, args...)
	m.query(result, format, args...)
}

func (m *model) query(result any, format string, args ...any) {
	m.Helper()
	cmd := m.command(fmt.Sprintf(format, args...))
	cmd.Args = append(cmd.Args, "-o", "json")
	var stderr strings.Builder
	cmd.Stderr = &stderr

	out, err := cmd.Output()
	require.NoError(m, err, "%v: %s", cmd.Args, &stderr)
	if result != nil {
		require.NoError(m, json.Unmarshal(out, result))
	}
}

// tell logs a line, and sends it to a node, which must accept it.
func (m *model) tell(id int, format string, args ...any) {
	m.Helper()
	line := fmt.Sprintf(format, args...)
	m.Logf("to node %d: %s", id, line)
	require.NotContains(m, m.say(id, line+"\n"), `"error"`)
}

func (m *model) ids() []int { return slices.Sorted(maps.Keys(m.nodes)) }

func (m *model) live() []int {
	return slices.DeleteFunc(m.ids(), func(id int) bool { return m.nodes[id].isDead })
}

func (m *model) hasEdge(a, b int) bool { return m.nodes[a].peers[b] && m.nodes[b].peers[a] }

func (m *model) connect(a, b int) { m.nodes[a].peers[b], m.nodes[b].peers[a] = true, true }

// audience returns the live nodes that take the messages of a topic.
func (m *model) audience(topic string) []int {
	return slices.DeleteFunc(m.live(), func(id int) bool { return topic != "" && !m.nodes[id].topics[topic] })
}

// reach returns the nodes that have a path from one node within a group.
func (m *model) reach(from int, group []int) []int {
	reached := []int{from}
	for i := 0; i < len(reached); i++ {
		for _, id := range group {
			if m.hasEdge(reached[i], id) && !slices.Contains(reached, id) {
				reached = append(reached, id)
			}
		}
	}
	return reached
}

// spread passes each message along all paths.
func (m *model) spread() {
	for text, topic := range m.messages {
		audience := m.audience(topic)
		for _, holder := range audience {
			if !m.nodes[holder].held[text] {
				continue
			}
			for _, id := range m.reach(holder, audience) {
				m.nodes[id].held[text] = true
			}
		}
	}
}

// isDispensable reports whether other nodes are live, and have all messages of a node. Only such a node is ended, so
// that no acknowledged message may ever be missing.
func (m *model) isDispensable(id int) bool {
	others := slices.DeleteFunc(m.live(), func(other int) bool { return other == id })
	for text := range m.nodes[id].held {
		if !slices.ContainsFunc(others, func(other int) bool { return m.nodes[other].held[text] }) {
			return false
		}
	}
	return len(others) >= 2
}

// canHandOver reports whether a node has a link to a live peer that takes every message.
func (m *model) canHandOver(id int) bool {
	return slices.ContainsFunc(m.live(), func(peer int) bool {
		return m.hasEdge(id, peer) && len(m.nodes[peer].topics) == len(m.topics)
	})
}

func (m *model) endProcess(id int) {
	m.nodes[id].isDead = true
	if !m.isDurable {
		clear(m.nodes[id].held)
	}
}

// startProcess gives a node a new process, which has only those peers that have the node as a peer.
func (m *model) startProcess(id int) {
	node := m.nodes[id]
	node.isDead, node.isCrashed, node.isChanged = false, false, false
	maps.DeleteFunc(node.peers, func(peer int, _ bool) bool { return !m.hasEdge(id, peer) })
}
