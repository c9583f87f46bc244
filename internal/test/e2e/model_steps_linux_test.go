package e2e

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

func pick[T any](m *model, from []T) T { return from[m.random.IntN(len(from))] }

// step makes one random step. Each kind of step gets a live node and any node, and reports whether it was possible.
func (m *model) step() {
	kinds := []func(live, other int) bool{
		m.sendAndWait, m.sendAndWait, m.sayNew, m.sayRelay, m.sayRemove, m.sayRemove, m.sayConnect, m.saySubscribe,
		m.changeEdge, m.changeTopic, m.changeLatency, m.addNode, m.removeNode, m.restartNodes, m.restructure,
		m.crash, m.killNode, m.heal, m.pauseDuringChange, m.pauseAndRestart, m.pauseAndRemove, m.resume, m.signalAll,
	}
	for isDone := false; !isDone; {
		isDone = pick(m, kinds)(pick(m, m.live()), pick(m, m.ids()))
	}
}

func (m *model) newMessage(origin int, topic string) string {
	text := fmt.Sprint("m", len(m.messages))
	m.messages[text] = topic
	m.nodes[origin].held[text] = true
	return text
}

func (m *model) sendAndWait(origin, _ int) bool {
	topic := pick(m, append(slices.Sorted(maps.Keys(m.nodes[origin].topics)), ""))
	text := m.newMessage(origin, topic)
	line := fmt.Sprintf("send-message %d %s --wait --timeout 1m", origin, text)
	if topic != "" {
		line += " --topic " + topic
	}

	m.Log("gossip", line)
	audience := m.audience(topic)
	if len(m.reach(origin, audience)) < len(audience) {
		require.Contains(m, m.fails(exitGoal, line), fmt.Sprint("no path from node ", origin))
		return true
	}

	out := m.do(line)
	require.Contains(m, out, fmt.Sprintf("Reached %d of %[1]d ", len(audience)))
	require.NotContains(m, out, "no path")

	var traced struct{ Reached, Nodes int }
	m.query(&traced, "trace %s", text)
	require.Equal(m, []int{len(audience), len(audience)}, []int{traced.Reached, traced.Nodes})
	return true
}

// sayNew sometimes restarts the origin at once, while the message is on its way.
func (m *model) sayNew(origin, _ int) bool {
	m.tell(origin, "/NEW %s", m.newMessage(origin, ""))
	m.spread()
	if m.random.IntN(2) == 0 {
		m.restartNodes(origin, origin)
	}
	return true
}

// sayRelay gives a message to both ends of a link, because each assumes that the node in the path has it.
func (m *model) sayRelay(a, b int) bool {
	if !m.hasEdge(a, b) || m.nodes[b].isDead {
		return false
	}
	const origin = 900
	text := m.newMessage(a, "")
	for _, ends := range [][2]int{{a, b}, {b, a}} {
		m.tell(ends[0], `/RELAY ["%s_%d", [%d, %d]]`, text, len(m.messages), origin, ends[1])
	}
	return true
}

func (m *model) sayRemove(id, peer int) bool {
	if !m.nodes[id].peers[peer] {
		return false
	}
	m.tell(id, "/REMOVE %d", peer)
	delete(m.nodes[id].peers, peer)
	m.nodes[id].isChanged = true
	return true
}

func (m *model) sayConnect(a, b int) bool {
	if a <= b || m.nodes[b].isDead {
		return false
	}
	for _, ends := range [][2]int{{a, b}, {b, a}} {
		m.tell(ends[0], `/CONNECT {"id":%d,"addr":%q,"latency":%q}`, ends[1], m.nodes[ends[1]].addr, m.latency)
		m.nodes[ends[0]].isChanged = true
	}
	m.connect(a, b)
	return true
}

func toggle(topics set[string], topic string, subscribes bool) {
	delete(topics, topic)
	if subscribes {
		topics[topic] = true
	}
}

func (m *model) saySubscribe(id, _ int) bool {
	if m.topics == nil {
		return false
	}
	topic, verb := pick(m, m.topics), "/SUBSCRIBE"
	if m.nodes[id].topics[topic] {
		verb = "/UNSUBSCRIBE"
	}

	m.tell(id, `%s {"topics":[%q]}`, verb, topic)
	toggle(m.nodes[id].topics, topic, verb == "/SUBSCRIBE")
	m.nodes[id].isChanged = true
	return true
}

func (m *model) changeTopic(_, id int) bool {
	if m.topics == nil {
		return false
	}
	topic, command := pick(m, m.topics), pick(m, []string{"subscribe", "subscribe", "unsubscribe"})
	ids, word := []int{id}, fmt.Sprint(id)
	if m.random.IntN(4) == 0 {
		ids, word = m.ids(), "all"
		toggle(m.topicsForAll, topic, command == "subscribe")
	}

	m.change(nil, "%s %s %s", command, word, topic)
	for _, id := range ids {
		toggle(m.nodes[id].topics, topic, command == "subscribe")
	}
	return true
}

func (m *model) changeEdge(a, b int) bool {
	switch {
	case a == b:
		return false
	case m.random.IntN(3) == 0:
		m.change(nil, "disconnect %d %d", a, b)
		delete(m.nodes[a].peers, b)
		delete(m.nodes[b].peers, a)
	default:
		m.change(nil, "connect %d %d", a, b)
		m.connect(a, b)
	}
	return true
}

func (m *model) changeLatency(_, _ int) bool {
	if m.latency == m.startLatency {
		m.change(nil, "fault --latency=3ms")
		m.latency = "3ms"
	} else {
		m.change(nil, "heal latency")
		m.latency = m.startLatency
	}
	return true
}

func (m *model) addNode(peer, _ int) bool {
	var added listedNode
	m.change(&added, "add-node --peers %d", peer)
	m.add(added)
	m.connect(added.ID, peer)
	return true
}

func (m *model) isRemovable(id int) bool { return len(m.nodes) > 4 && m.isDispensable(id) }

func (m *model) removeNode(_, id int) bool {
	if !m.isRemovable(id) {
		return false
	}
	rewires := m.random.IntN(2) == 0
	connected := m.reach(id, m.ids())[1:]
	var removed struct{ Rewire struct{ Add [][2]int } }
	m.change(&removed, "remove-node %d --rewire=%t", id, rewires)

	delete(m.nodes, id)
	for _, node := range m.nodes {
		delete(node.peers, id)
	}
	for _, edge := range removed.Rewire.Add {
		m.connect(edge[0], edge[1])
	}
	if rewires && len(connected) > 0 {
		require.ElementsMatch(m, connected, m.reach(connected[0], m.ids()), "the nodes stay connected, dead or live")
	}
	return true
}

// restartNodes restarts a node, and a second one if that cannot lose a message either.
func (m *model) restartNodes(first, second int) bool {
	ids := m.planRestarts(slices.Compact([]int{first, second}))
	if len(ids) > 0 {
		m.change(nil, "restart-node %s", list(ids))
	}
	return len(ids) > 0
}

// planRestarts restarts in the model those of the candidates that can lose no message, the dead ones first. A node
// whose handover may fail is the last one. It returns the restarted nodes in the order of the candidates.
func (m *model) planRestarts(candidates []int) []int {
	isDead := func(id int) bool { return m.nodes[id].isDead }
	dead := slices.DeleteFunc(slices.Clone(candidates), func(id int) bool { return !isDead(id) })
	live := slices.DeleteFunc(slices.Clone(candidates), isDead)

	isRestarted := set[int]{}
	for _, id := range slices.Concat(dead, live) {
		if !m.isDurable && !m.isDispensable(id) {
			continue
		}
		mayFail := !m.isDurable && !isDead(id) && !m.canHandOver(id)

		m.endProcess(id)
		m.startProcess(id)
		m.spread()
		isRestarted[id] = true
		if mayFail {
			break
		}
	}
	return slices.DeleteFunc(slices.Clone(candidates), func(id int) bool { return !isRestarted[id] })
}

func list(ids []int) string {
	return strings.Join(strings.Fields(strings.Trim(fmt.Sprint(ids), "[]")), ",")
}

func (m *model) restructure(_, _ int) bool {
	var graph struct{ Nodes []listedNode }
	m.change(&graph, "restructure-network %s --seed %d", pick(m, mainTopologies), m.random.IntN(100))
	require.Len(m, graph.Nodes, len(m.nodes))
	for _, node := range graph.Nodes {
		m.nodes[node.ID].peers = setOf(node.Peers)
	}
	return true
}

func (m *model) crash(id, _ int) bool {
	if !m.isDispensable(id) {
		return false
	}
	m.change(nil, "fault %s %d", pick(m, []string{"crash", "crash", "leave"}), id)
	m.endProcess(id)
	m.nodes[id].isCrashed = true
	return true
}

func (m *model) killNode(id, _ int) bool {
	forgetsChange := m.nodes[id].isChanged && !m.isDurable
	if forgetsChange || !m.isDispensable(id) {
		return false
	}
	m.Log("kill -9 of node", id)
	m.kill(id)
	m.endProcess(id)
	return true
}

func (m *model) heal(_, _ int) bool {
	m.change(nil, "heal")
	for id, node := range m.nodes {
		if node.isCrashed {
			m.startProcess(id)
		}
	}
	return true
}

func (m *model) pauseDuringChange(paused, other int) bool {
	m.change(nil, "fault pause %d", paused)
	pick(m, []func(int, int) bool{m.changeEdge, m.changeTopic, m.changeLatency, m.restructure})(other, paused)
	m.change(nil, "heal pause")
	return true
}

// pauseAndRestart pauses all nodes that it then restarts, so their messages survive only if paused nodes hand over.
func (m *model) pauseAndRestart(_, _ int) bool {
	live := m.live()
	ids := m.planRestarts(m.ids())
	paused := slices.DeleteFunc(live, func(id int) bool { return !slices.Contains(ids, id) })
	if len(ids) == 0 {
		return false
	}

	if len(paused) > 0 {
		m.change(nil, "fault pause %s", list(paused))
	}
	m.change(nil, "restart-node %s", list(ids))
	return true
}

func (m *model) pauseAndRemove(id, _ int) bool {
	if !m.isRemovable(id) {
		return false
	}
	m.change(nil, "fault pause %d", id)
	return m.removeNode(id, id)
}

func (m *model) resume(_, _ int) bool {
	if !m.isDurable {
		return false
	}
	m.change(nil, "stop-network")
	m.resumeEnded()
	return true
}

// signalAll ends all processes at once, as systemd or a power failure does.
func (m *model) signalAll(_, _ int) bool {
	if !m.isDurable {
		return false
	}
	signal := pick(m, []unix.Signal{unix.SIGTERM, unix.SIGKILL})
	m.Log(unix.SignalName(signal), "to all nodes")
	m.end(signal, m.live()...)
	m.resumeEnded()
	return true
}

func (m *model) resumeEnded() {
	var resumed struct{ Nodes []listedNode }
	m.change(&resumed, "start-network --resume --ports-origin 0")
	for _, node := range resumed.Nodes {
		m.nodes[node.ID].addr = node.Addr
		m.startProcess(node.ID)
	}
}
