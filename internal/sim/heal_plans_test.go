package sim_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/catalog"
	"gossip/topology"
)

const (
	// A plan has at least minHealingTime, and healingPeriods of its membership, between its last change and its
	// last message. That message has spreadingTime to reach all nodes.
	minHealingTime = 2 * time.Minute
	healingPeriods = 60
	spreadingTime  = time.Minute
	// Without standing links, a node that can reach only one member of its view may draw others for minutes.
	spreadingTimeWithCuts = 4 * time.Minute

	messageInterval = 10 * time.Second
)

// viewSizes returns settings of a membership: the defaults, and views down to the smallest that it accepts.
func viewSizes(membership string) []string {
	return append([]string{""}, map[string][]string{
		"sampling":  {"size=4", "size=8", "size=8 heal=4"},
		"hyparview": {"active=3", "active=3 passive=4", "active=4 passive=8"},
		"swim":      {"rings=1", "rings=0", "rules=memberlist rings=0 verify=false"},
		"phi":       {"seeds=0", "fanout=3 echo=false ln10=false system=chitchat"},
	}[membership]...)
}

// plan is a random scenario while it is drawn.
type plan struct {
	*rand.Rand
	n       int
	args    []string
	end     time.Duration // of the last change
	crashed []int         // for good
}

// drawPlan returns the arguments of gossip simulate for a random scenario. At its end, the pairs of live nodes
// that can exchange packets in both directions form a connected graph.
func drawPlan(m gossip.MembershipInfo, seed uint64) []string {
	p := &plan{Rand: rand.New(rand.NewPCG(seed, 3))}
	p.n = 3 + p.IntN(pick(p, 10, 22, 58))
	p.drawNetwork()
	protocol := p.drawProtocol(m)
	for range p.IntN(6) {
		pick(p, p.shortPartitions, p.shortPartitions, p.partition, p.temporaryCut, p.lossBursts, p.nodeFault,
			p.nodeFault, p.churn)()
	}
	if m.Name != catalog.Static && p.IntN(4) == 0 {
		p.permanentCrash()
	}
	spreading := spreadingTime
	if m.Name != catalog.Static && p.IntN(3) == 0 {
		p.permanentCuts()
		if !protocol.StandingLinks() {
			spreading = spreadingTimeWithCuts
		}
	}
	p.addMessages(p.end+max(minHealingTime, healingPeriods*protocol.Period()), spreading)
	return append(p.args, "--runs", "1", "--seed", fmt.Sprint(seed))
}

func pick[T any](p *plan, choices ...T) T { return choices[p.IntN(len(choices))] }

func (p *plan) add(args ...string) { p.args = append(p.args, args...) }

func (p *plan) drawNetwork() {
	kind := pick(p, "full", "star", "line", "circular", "tree", "hubs", "powerlaw")
	if kind == "powerlaw" {
		p.n = max(p.n, 4)
	}
	p.add(kind, "-n", strconv.Itoa(p.n), "--latency", pick(p, "5ms..20ms", "5ms..20ms", "1ms", "1ms..150ms"))
}

// drawProtocol draws the view sizes, and a protocol that guarantees delivery. Packet loss has no end in the
// simulator, so only protocols that repair it get some.
func (p *plan) drawProtocol(m gossip.MembershipInfo) *gossip.Protocol {
	p.add("--membership", m.Name)
	params := map[string]string{}
	for setting := range strings.FieldsSeq(pick(p, viewSizes(m.Name)...)) {
		name, value, _ := strings.Cut(m.Name+"_"+setting, "=")
		params[name] = value
		p.add("--param", name+"="+value)
	}
	var usable []*gossip.Protocol
	for _, info := range catalog.Protocols() {
		protocol, err := catalog.NewProtocolOver(m.Name, info.Name, params)
		if err == nil && info.Reliable {
			usable = append(usable, protocol)
		}
	}
	protocol := pick(p, usable...)
	p.add("--protocol", protocol.Info().Name)
	if protocol.Info().Name == "serf" { // spreadingTime allows for repairs as frequent as those of hybrid
		p.add("--param", "event_sync=500ms")
	}
	if protocol.Info().RepairsLoss() && p.IntN(4) == 0 {
		p.add("--loss", "2%")
	}
	return protocol
}

// addMessages lets the nodes publish in turn, until a live node has done so after the given time.
func (p *plan) addMessages(healed, spreading time.Duration) {
	last := int(healed/messageInterval) + 1
	for slices.Contains(p.crashed, last%p.n+1) {
		last++
	}
	p.add("--messages", strconv.Itoa(last+1), "--from", "all", "--rate", fmt.Sprint(1/messageInterval.Seconds()),
		"--until", (time.Duration(last)*messageInterval + spreading).String())
}

// upTo returns a time from 1 ms to the limit.
func (p *plan) upTo(limit time.Duration) time.Duration {
	return time.Duration(1+p.Int64N(limit.Milliseconds())) * time.Millisecond
}

func (p *plan) moment() time.Duration { return p.upTo(pick(p, 5*time.Second, 40*time.Second)) }

func (p *plan) length() time.Duration {
	return p.upTo(pick(p, 2*time.Second, 20*time.Second, 2*time.Minute))
}

// groups returns up to count disjoint groups of nodes. At least one node is in none of them.
func (p *plan) groups(count int) (groups [][]int) {
	rest := p.Perm(p.n)
	for i := range rest {
		rest[i]++
	}
	for ; count > 0 && len(rest) > 1; count-- {
		size := pick(p, 1, len(rest)/2, 1+p.IntN(len(rest)-1))
		groups, rest = append(groups, slices.Sorted(slices.Values(rest[:size]))), rest[size:]
	}
	return groups
}

// nodeLists writes groups of nodes as in a fault.
func nodeLists(separator string, groups ...[]int) string {
	var lists []string
	for _, ids := range groups {
		lists = append(lists, strings.ReplaceAll(strings.Trim(fmt.Sprint(ids), "[]"), " ", ","))
	}
	return strings.Join(lists, separator)
}

// addFault adds a fault. A length of 0 means that it does not end.
func (p *plan) addFault(fault string, from, length time.Duration) {
	start := " from "
	if kind, _, _ := strings.Cut(fault, " "); kind == "crash" || kind == "pause" || kind == "reset" {
		start = " at "
	}
	fault += start + from.String()
	if length > 0 {
		fault += " for " + length.String()
	}
	p.add("--fault", fault)
	p.end = max(p.end, from+length)
}

func (p *plan) drawPartition() string {
	return "partition " + nodeLists(" | ", p.groups(pick(p, 1, 1, 2, 4))...)
}

func (p *plan) partition() { p.addFault(p.drawPartition(), p.moment(), p.length()) }

// shortPartitions follow each other quickly, mostly between the same sides.
func (p *plan) shortPartitions() {
	fault, at := p.drawPartition(), p.moment()
	for range 2 + p.IntN(4) {
		length := p.upTo(2 * time.Second)
		p.addFault(fault, at, length)
		at += length + p.upTo(3*time.Second)
		if p.IntN(4) == 0 {
			fault = p.drawPartition()
		}
	}
}

// addCut cuts one direction between two groups, or both.
func (p *plan) addCut(sides [][]int, from, length time.Duration) {
	p.addFault("cut "+nodeLists(" -> ", sides...), from, length)
	if p.IntN(2) == 0 {
		p.addFault("cut "+nodeLists(" -> ", sides[1], sides[0]), from, length)
	}
}

// sides returns the two groups of a cut.
func (p *plan) sides() [][]int {
	for {
		if groups := p.groups(2); len(groups) == 2 {
			p.Shuffle(2, func(i, j int) { groups[i], groups[j] = groups[j], groups[i] })
			return groups
		}
	}
}

func (p *plan) temporaryCut() {
	if p.IntN(3) == 0 {
		p.addFault("cut "+nodeLists("", p.groups(1)...)+" -> rest", p.moment(), p.length())
		return
	}
	p.addCut(p.sides(), p.moment(), p.length())
}

// lossBursts silently drop the packets of many links, each for a moment.
func (p *plan) lossBursts() {
	at := p.moment()
	for range 3 + p.IntN(6) {
		at += p.upTo(time.Second)
		p.addFault("cut 50% -> rest", at, p.upTo(time.Second))
	}
}

func (p *plan) nodeFault() {
	nodes := nodeLists("", p.groups(1)...)
	switch kind := pick(p, "crash", "crash", "pause", "slow", "reset"); kind {
	case "reset":
		p.addFault("reset "+nodes, p.moment(), 0)
	case "slow":
		p.addFault("slow "+nodes+" by 20", p.moment(), p.length())
	default:
		p.addFault(kind+" "+nodes, p.moment(), p.length())
	}
}

func (p *plan) churn() {
	every := time.Second + p.upTo(5*time.Second)
	p.addFault(fmt.Sprintf("churn %d%% every %s", max(pick(p, 10, 34), 100/p.n), every), p.moment(),
		every*time.Duration(2+p.IntN(6)))
}

// permanentCrash comes after the other faults, whose ends could restart its nodes.
func (p *plan) permanentCrash() {
	p.crashed = p.groups(1)[0]
	p.addFault("crash "+nodeLists("", p.crashed), p.end+p.moment(), 0)
}

// permanentCuts adds those of a few random cuts that leave the live nodes connected.
func (p *plan) permanentCuts() {
	var cuts [][][]int
	for range 1 + p.IntN(3) {
		if sides := p.sides(); p.isConnectedDespite(append(cuts, sides)) {
			cuts = append(cuts, sides)
			p.addCut(sides, p.moment(), 0)
		}
	}
}

func (p *plan) isConnectedDespite(cuts [][][]int) bool {
	var live []int
	var edges [][2]int32
	for a := 1; a <= p.n; a++ {
		if slices.Contains(p.crashed, a) {
			continue
		}
		for _, b := range live {
			isCut := slices.ContainsFunc(cuts, func(sides [][]int) bool {
				return slices.Contains(sides[0], a) && slices.Contains(sides[1], b) ||
					slices.Contains(sides[0], b) && slices.Contains(sides[1], a)
			})
			if !isCut {
				edges = append(edges, [2]int32{int32(a), int32(b)})
			}
		}
		live = append(live, a)
	}
	graph, err := topology.NewGraphWithIDs(live, edges)
	return err == nil && len(topology.Components(graph)) == 1
}
