package observe

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/model/fault"
)

// paths holds the facts that determine whether a message can get from one node to another.
type paths struct {
	rec   record.Network
	topic string // the topic of the message; only its subscribers forward it
	dead  []int  // the nodes whose process has ended
}

// pathsOf returns the paths of a topic's messages. current is the result of cluster.Network.Current.
func pathsOf(current *cluster.Network, topic string) paths {
	p := paths{rec: current.Record(), topic: topic}
	p.dead = slices.DeleteFunc(p.rec.IDs(), current.Alive)
	return p
}

// without returns the paths as they would be after the end of the faults that ends selects. When a crash fault ends,
// its nodes are restarted.
func (p paths) without(ends func(record.Fault) bool) paths {
	after := p
	after.rec.Faults = slices.DeleteFunc(slices.Clone(p.rec.Faults), ends)
	restarts := func(id int) bool { return p.rec.InFault(fault.Down, id) && !after.rec.InFault(fault.Down, id) }
	after.dead = slices.DeleteFunc(slices.Clone(p.dead), restarts)
	return after
}

// cutOff returns the wanted nodes that have no path from any holder of the message. It omits dead nodes, and nodes that
// do not subscribe to the topic.
func (p paths) cutOff(holders, wanted []int) []int {
	isUnreached := make(map[int]bool) // the nodes that would forward the message and that the search has not reached
	for _, node := range p.rec.Nodes {
		if node.Subscribes(p.topic) {
			isUnreached[node.ID] = true
		}
	}
	for _, id := range slices.Concat(p.dead, holders) {
		delete(isUnreached, id)
	}

	// Search breadth-first from the holders, over the links that let some packets pass.
	model := p.rec.LinkModel()
	for queue := slices.Clone(holders); len(queue) > 0; queue = queue[1:] {
		from := queue[0]
		for _, to := range p.possiblePeers(from) {
			if !isUnreached[to] {
				continue
			}
			link := model.Wire(from-1, to-1) // the model counts nodes from 0
			if !link.Separated && link.Loss < 1 {
				delete(isUnreached, to)
				queue = append(queue, to)
			}
		}
	}

	return slices.DeleteFunc(slices.Clone(wanted), func(id int) bool { return !isUnreached[id] })
}

// possiblePeers returns the nodes to which a node can have a link. A membership can link any two nodes.
func (p paths) possiblePeers(id int) []int {
	if p.rec.HasMembership() {
		return p.rec.IDs()
	}
	return p.rec.PeerIDs(id)
}

// liveSubscribers returns the live nodes that subscribe to the topic, ascending.
func (p paths) liveSubscribers() []int {
	return slices.DeleteFunc(p.rec.Subscribers()[p.topic], p.isDead)
}

func (p paths) isDead(id int) bool { return slices.Contains(p.dead, id) }

// noPathText says that nodes are cut off from the origin of a message.
func noPathText(cutOff []int, origin int) string {
	have := "have"
	if len(cutOff) == 1 {
		have = "has"
	}
	return fmt.Sprintf("%s %s no path from node %d", text.Nodes(cutOff), have, origin)
}

// advice says how the nodes that are cut off can get a path from the origin. It names the first remedy that helps.
func (p paths) advice(cutOff []int, origin int) problem.Advice {
	helps := func(changed paths) bool { return len(changed.cutOff([]int{origin}, cutOff)) < len(cutOff) }

	// gossip heal ends all faults except link settings such as loss, which have no Kind.
	healed := p.without(func(f record.Fault) bool { return f.Kind != 0 })
	if helps(healed) {
		return faultsAdvice(p.rec.Faults, func(f record.Fault) bool { return f.Blocks() || f.Kind == fault.Down })
	}

	// Now end the link settings too, which are the only faults that remain in healed.
	lossless := healed.without(func(record.Fault) bool { return true })
	if helps(lossless) {
		return problem.Offer("the links lose every packet; to end that", "heal", "loss")
	}

	withoutTopic := healed
	withoutTopic.topic = ""
	if helps(withoutTopic) {
		return problem.Advice{Hint: subscribersHint(origin)}
	}

	restarted := healed
	restarted.dead = nil
	if helps(restarted) {
		list := strings.ReplaceAll(text.Ranges(healed.dead), " ", "")
		return problem.Offer(text.NodesAre(healed.dead)+" dead", "restart-node", list)
	}
	return problem.Offer("the network is split; to add a link", "connect", origin, cutOff[0])
}
