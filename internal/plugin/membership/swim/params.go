package swim

import (
	"math"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/plugin/membership/view"
)

// config holds the parameters, and the caches and buffers that all nodes of a gossip.Arena share. The fields are named
// after the parameters, which the function params describes.
type config struct {
	interval, timeout, gossipInterval, sync, reconnect time.Duration
	tcpTimeout                                         time.Duration
	deadTime                                           time.Duration // memberlist's GossipToTheDeadTime
	indirect, fanout, retransmit, rings                int
	suspicion, suspicionMax, confirmations             int
	health, confirm, buddy, tcp, verify                bool
	likeMemberlist                                     bool // see memberlist.go
	likeDskit                                          bool // see dskit.go; it implies likeMemberlist

	rosters   rosters
	records   *recordTable
	timeouts  map[timeoutKey]time.Duration   // the cache of suspicionTime
	listSpace [maxAppended]gossip.Descriptor // scratch memory of sendNews
}

// checksReach reports whether nodes look for members that they cannot reach directly; see reach.go. The SWIM of the
// papers does not.
func (c *config) checksReach() bool { return c.rings > 0 || c.verify }

// longestDetection returns the timeout of an unconfirmed suspicion in periods, plus some periods for the probe that
// precedes the suspicion.
func (c *config) longestDetection(nodes int) float64 {
	const probePeriods = 4
	return probePeriods + float64(c.suspicionMax)*c.minSuspicion(nodes)
}

// minSuspicion returns the timeout of a fully confirmed suspicion, in periods.
func (c *config) minSuspicion(nodes int) float64 {
	return float64(c.suspicion) * max(1, math.Log10(float64(nodes)))
}

// Membership describes the membership swim.
var Membership = gossip.MembershipInfo{
	Name:    "swim",
	Summary: "every node knows all members and detects failures by probing",
	Doc: `
In each protocol period a node probes one member over UDP. If there is no reply, it asks other members
to probe indirectly, and then suspects the member. A suspect that does not refute the suspicion in time
is declared dead. Membership updates are piggybacked on the probes. The initial nodes of a network all
know each other, regardless of the topology. A node's peers are its neighbors on hash rings of the live
members.

Differences from the paper: a node checks reports and asks more than k members to probe (off with
swim_verify=false, or by setting swim_indirect), retries a probe over TCP (off with swim_tcp=false),
gossips between probes (off with swim_fanout=0), compares full member lists (off with swim_sync=0),
contacts dead members (off with swim_reconnect=0), and keeps and checks links to its ring neighbors
(off with swim_rings=0). Lifeguard is on (off with swim_health=false, swim_confirm=false and
swim_buddy=false). Poor health also slows gossip, and every packet carries its sender's latest
refutation (both off with swim_rules=memberlist and swim_verify=false). A member that was declared
dead can always refute that and return. A failed probe worsens a node's health by 1, and not at all if
every nack arrives, whereas the Lifeguard paper adds 1 for the probe and 1 more for a missed nack, and
so takes longer to detect many crashes.`[1:],
	Source:      "Das, Gupta, Motivala, DSN 2002 (SWIM); Dadgar, Phillips, Currey, DSN 2018 (Lifeguard)",
	FullView:    true,
	SendsProbes: true,
	Params:      params(),
	OtherNames:  otherNames(),
	Packets: []*gossip.PacketKind{
		view.Neighbor, view.Accept, view.Disconnect, view.Ping, view.Ack, view.PingFor, Nack, view.News,
		Digest, MemberList,
	},
	YieldingDefaults: yieldingDefaults,
	Notes:            notes,
	Prepare:          prepare,
}

func prepare(v param.Values) (gossip.MembershipSetup, error) {
	cfg := newConfig(v)
	create := func(contacts gossip.Peers) gossip.Membership {
		cfg.rosters.nodes++
		return newSwim(cfg, contacts)
	}

	return gossip.MembershipSetup{
		New:              create,
		Period:           cfg.interval,
		StandingLinks:    cfg.rings > 0,
		HasLargePackets:  cfg.likeDskit,
		SystemSize:       memberlistSize,
		LongestDetection: cfg.longestDetection,
		TCPTimeout:       cfg.tcpTimeoutOf,
		Detector: gossip.Detector{
			Probe:      view.Ping,
			Answer:     view.Ack,
			Request:    view.PingFor,
			ChecksLink: isCheck,
			Timeout:    cfg.timeout,
		},
	}, nil
}

// The sources of defaults.
const (
	lan       = "memberlist's LAN configuration"
	lifeguard = "Dadgar et al. 2018"
)

const maxSuspicion = 1000

func params() []param.Param {
	return []param.Param{
		rulesParam(),
		param.NewDuration("interval", defaultInterval.String(), "protocol period: time between a node's probes; "+
			"a swim_timeout that is not below the default raises it to twice that timeout", lan),
		timeoutParam(),
		param.NewInteger("indirect", "3", 0, 64,
			"number of members asked to probe indirectly (k in the SWIM paper); setting it makes false the "+
				"default of swim_verify, which asks more members", lan),
		param.NewBoolean("tcp",
			"retry an unanswered probe over TCP; with Lifeguard's rules, also send updates over TCP "+
				"while UDP is blocked", lan),
		tcpTimeoutParam(),
		param.NewInteger("suspicion", "4", 0, maxSuspicion,
			"minimum suspicion timeout in protocol periods; multiplied by log10(n) for n > 10 members; with 0, "+
				"a failed probe declares the member dead at once, as in the paper's basic protocol", lan),
		param.NewBoolean("health",
			"Lifeguard's local health: a node that misses replies or is suspected probes more slowly",
			lifeguard),
		param.NewBoolean("confirm", "Lifeguard's dynamic suspicion timeout: it starts at its maximum and "+
			"shrinks as other members confirm the suspicion", lifeguard),
		param.NewInteger("suspicion_max", "6", 1, 100, "maximum suspicion timeout, as a multiple of the minimum; "+
			"applies while a suspicion is unconfirmed", lan),
		confirmationsParam(),
		param.NewBoolean("buddy", "Lifeguard's buddy system: a probe tells a suspected member of the suspicion",
			lifeguard),
		param.NewBoolean("verify",
			"ask a member directly before accepting a report that it has joined, left or died, and ask "+
				"up to 16 more members to probe indirectly before suspecting one; false by default if "+
				"swim_indirect is set",
			"our choice: otherwise one false report gets a live member declared dead; the papers use false"),
		param.NewInteger("retransmit", "4", 1, 100, "retransmission multiplier: with n members, a node sends "+
			"each update swim_retransmit x ceil(log10(n+1)) times", lan),
		param.NewInteger("fanout", "3", 0, 64, "number of members that a node gossips updates to between probes; "+
			"0 only piggybacks updates on probes, as in the SWIM paper", lan),
		gossipIntervalParam(),
		param.NewDuration("sync", "30s", "time between full comparisons of member lists; "+
			"twice as long from 32 other members, three times from 64, and so on; rounded up to whole periods",
			lan).OrOff(),
		view.ReconnectParam(),
		param.NewInteger("rings", "2", 0, 16, "number of hash rings, each of which gives a node two peers; "+
			"0 makes all members peers, without persistent links",
			"our choice: resembles a random graph of degree 4"),
	}
}

func rulesParam() param.Param {
	p := param.NewChoice("rules", []string{"lifeguard", "memberlist", "dskit"}, "whose rules apply where the "+
		"Lifeguard paper and hashicorp/memberlist differ, as in the effect of a node's health on its probes; "+
		"dskit is memberlist as Loki and Mimir use it", lifeguard)
	p.Minor = true
	return p
}

func tcpTimeoutParam() param.Param {
	p := param.NewDuration("tcp_timeout", "10s", "time after which a node gives up a TCP handshake or packet "+
		"that --loss or a fault keeps losing", lan)
	p.Minor = true
	return p
}

func gossipIntervalParam() param.Param {
	p := param.NewDuration("gossip_interval", "200ms",
		"time between rounds of gossip while a node has updates to send", lan)
	p.Advice = "to turn the rounds off, as gossip_interval=0 does in Consul, use gossip_nodes=0"
	return p
}

func timeoutParam() param.Param {
	p := param.NewDuration("timeout", "500ms", "time that a node waits for the reply to a probe before it probes "+
		"indirectly; half of swim_interval replaces a larger default, and a value that is not below swim_interval",
		lan)
	p.Min /= 2 // Adapt may choose half of the shortest allowed interval

	p.Adapt = func(v param.Values, isGiven bool) (int64, string) {
		timeout, interval := v.Duration("timeout"), v.Duration("interval")
		switch {
		case !isGiven:
			return int64(min(timeout, interval/2)), "its default is at most half of " + v.FullName("interval")
		case timeout >= interval:
			return int64(interval / 2), "indirect probes need a part of " + v.FullName("interval")
		}
		return int64(timeout), ""
	}
	return p
}

func confirmationsParam() param.Param {
	p := param.NewInteger("confirmations", "2", 0, maxSuspicion, "number of independent confirmations that "+
		"reduce the suspicion timeout to its minimum (K in the Lifeguard paper); with memberlist's rules, "+
		"the default is swim_suspicion minus 2", lan)
	p.Adapt = func(v param.Values, isGiven bool) (int64, string) {
		if !isGiven && followsMemberlist(v) {
			return int64(max(v.Int("suspicion")-2, 0)), ""
		}
		return int64(v.Int("confirmations")), ""
	}
	return p
}

// notes says where the results differ from those of the paper or of the real system.
func notes(v param.Values, w gossip.Workload) []string {
	all := dskitNotes(v, w)

	hasPapersK := !v.Bool("verify") && !followsMemberlist(v)
	if hasPapersK && v.Bool("tcp") && w.LosesPackets {
		all = append(all, "a failed probe is retried over TCP, which hides most of the loss; "+
			"--param swim_tcp=false probes as in the paper")
	}
	return all
}

// followsMemberlist reports whether the rules of memberlist apply. The rules of dskit include them.
func followsMemberlist(v param.Values) bool { return v.Choice("rules") != "lifeguard" }

func newConfig(v param.Values) *config {
	cfg := &config{
		interval:       v.Duration("interval"),
		timeout:        v.Duration("timeout"),
		gossipInterval: v.Duration("gossip_interval"),
		sync:           v.Duration("sync"),
		reconnect:      v.Duration("reconnect"),
		indirect:       v.Int("indirect"),
		fanout:         v.Int("fanout"),
		retransmit:     v.Int("retransmit"),
		rings:          v.Int("rings"),
		suspicion:      v.Int("suspicion"),
		suspicionMax:   v.Int("suspicion_max"),
		confirmations:  v.Int("confirmations"),
		health:         v.Bool("health"),
		confirm:        v.Bool("confirm"),
		buddy:          v.Bool("buddy"),
		tcp:            v.Bool("tcp"),
		verify:         v.Bool("verify"),
		likeMemberlist: followsMemberlist(v),
		likeDskit:      v.Choice("rules") == "dskit",
		tcpTimeout:     v.Duration("tcp_timeout"),
		records:        newRecordTable(),
		timeouts:       make(map[timeoutKey]time.Duration),
	}

	cfg.deadTime = cfg.sync // the two are equal in all three default configurations of memberlist
	if cfg.likeDskit {
		cfg.deadTime = dskitDeadTime
	}
	return cfg
}
