package experiment

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"gossip/internal/fault"
	"gossip/internal/gossip"
	"gossip/internal/human"
	"gossip/internal/problem"
	"gossip/topology"
)

// model is the model of time that a flag belongs to.
type model uint8

const (
	anyModel     model = iota
	asynchronous       // packets have latencies
	synchronous        // time is in rounds
)

// quantity is a flag that takes one or several values.
type quantity struct {
	flag, shorthand string
	domain          Domain
	preset          string // "": without the flag, the quantity is not set
	usage           string
	words           string // for figures; "": those of the flag
	model           model
	class           protocolClass
	apply           func(*Setup, Value) // sets up the runs; nil: Scenario.newPoint does it
	topologyParam   string              // the name of this parameter of a topology; "" if it is none

	text   string  // all that was given, should the flag be repeated
	values []Value // at least one, if there is a preset or the flag is given
}

// Set, String and Type implement pflag.Value.
func (q *quantity) Set(text string) (err error) {
	q.text = strings.TrimPrefix(q.text+","+text, ",")
	q.values, err = q.domain.Parse(q.text)
	return err
}

func (q *quantity) String() string {
	words := make([]string, len(q.values))
	for i, v := range q.values {
		words[i] = v.Text
	}
	return strings.Join(words, ",")
}

func (q *quantity) Type() string { return "list" }

// axis returns the values under the name that the quantity has in results.
func (q *quantity) axis() Axis {
	if q.topologyParam != "" {
		return Axis{Name: topologyParamName(q.topologyParam), Values: q.values}
	}
	return Axis{Name: strings.ReplaceAll(q.flag, "-", "_"), Values: q.values}
}

// The bounds of simulations.
const (
	MaxRuns     = 1_000_000 // of all points together
	MaxMessages = 1_000_000
)

// quantities returns the flags of simulate that take several values, except those of topologies.
func quantities() []*quantity {
	chance := Between(Share, "0", "1")
	whole := func(low, high int) Domain { return Between(Whole, strconv.Itoa(low), strconv.Itoa(high)) }
	ids := whole(1, topology.MaxNodes)
	latency := Domain{noun: "a latency like 10ms, 5ms..20ms, exp:10ms or normal:10ms,2ms",
		canonical: canonicalLatency}
	return []*quantity{
		{flag: "num-nodes", shorthand: "n", preset: "1000", domain: ids,
			usage: "number of nodes", words: "number of nodes"},
		{flag: "membership", domain: Domain{noun: "a membership", canonical: canonicalMembership},
			usage: "see gossip describe-membership"},
		{flag: "settle", domain: Between(DurationValue, "0s", "24h"),
			usage: "it runs so long first (default 10 periods)",
			apply: func(s *Setup, v Value) { s.Settle = new(time.Duration(v.Number * 1e9)) }},
		{flag: "latency", preset: "5ms..20ms", model: asynchronous, domain: latency,
			usage: "how long packets take",
			apply: func(s *Setup, v Value) { s.Network.Latency, _ = fault.ParseLatency(v.Text) }},
		{flag: "latency-between", model: asynchronous, domain: latency,
			usage: "the same between zones; 0: as --latency", words: "latency between zones",
			apply: func(s *Setup, v Value) { s.Network.Between, _ = fault.ParseLatency(v.Text) }},
		{flag: "latency-per", model: asynchronous, domain: Words("message or link", "message", "link"),
			usage: "drawn for each message (default) or link",
			apply: func(s *Setup, v Value) { s.Network.PerLink = v.Text == "link" }},
		{flag: "loss", domain: chance,
			usage: "chance that a packet vanishes, like 2%", words: "packet loss",
			apply: func(s *Setup, v Value) { s.Network.Loss = v.Number }},
		{flag: "duplicate", domain: chance,
			usage: "chance that a packet arrives twice", words: "packet duplication",
			apply: func(s *Setup, v Value) { s.Network.Duplicate = v.Number }},
		{flag: "bandwidth", model: asynchronous, domain: Between(Size, "1", "1000GB"),
			usage: "bytes a second of a link, like 1MiB", words: "bandwidth per second",
			apply: func(s *Setup, v Value) { s.Network.Bandwidth = int64(v.Number) }},
		{flag: "connection-limit", model: synchronous, class: contacting, domain: whole(0, 1_000_000),
			usage: "contacts that a node accepts in a round",
			apply: func(s *Setup, v Value) { s.Rounds.ConnectionLimit = v.Int() }},
		{flag: "hunt", model: synchronous, class: contacting, domain: whole(0, 1_000_000),
			usage: "other peers that a rejected node tries",
			apply: func(s *Setup, v Value) { s.Rounds.Hunt = v.Int() }},
		{flag: "messages", class: spreading, domain: whole(1, MaxMessages),
			usage: "number of messages (default 1)",
			apply: func(s *Setup, v Value) { s.Load.Count = v.Int() }},
		{flag: "warmup", class: spreading, domain: whole(0, MaxMessages-1),
			usage: "first messages that the metrics leave out",
			apply: func(s *Setup, v Value) { s.Load.Warmup = v.Int() }},
		{flag: "from", class: spreading,
			domain: Domain{noun: "all, random, or the number of a node",
				canonical: canonicalOrigin, numbers: &ids},
			usage: "origin: a node, all or random (default 1)",
			apply: func(s *Setup, v Value) {
				s.Load.From = v.Text
				s.Load.Node, _ = human.ParseNode(v.Text)
			}},
		{flag: "rate", class: spreading, domain: Between(Decimal, "0.001", "1000000000"),
			usage: "messages a second, or a round"},
		{flag: "size", class: spreading, domain: Between(Size, "1", strconv.Itoa(gossip.DefaultTextLimit)),
			usage: "size of each text, like 1KiB", words: "text size",
			apply: func(s *Setup, v Value) { s.Load.Size = v.Int() }},
		{flag: "relays", shorthand: "r", class: spreading, domain: whole(1, gossip.MaxRelays),
			usage: "relay limit, for flood (default 1)",
			apply: func(s *Setup, v Value) { s.Load.Relays = v.Int() }},
		{flag: "error", class: aggregating, domain: chance,
			usage: "largest error of a mean (default 1e-6)",
			apply: func(s *Setup, v Value) { s.Error = v.Number }},
	}
}

// words names a quantity in figures.
func (s *Scenario) words(name string) string {
	for _, q := range s.quantities {
		if q.words != "" && q.axis().Name == name {
			return q.words
		}
	}
	return human.Words(name)
}

// settingText names a quantity and its value in figures.
func (s *Scenario) settingText(name string, v Value) string {
	switch name {
	case "num_nodes":
		return human.Count(v.Int(), "node")
	case "topology", "protocol", "membership":
		return v.Text
	}
	if v.Kind == Share { // the axes are in percent, too
		v.Text = new(human.Fraction(v.Number)).String()
	}
	return s.words(name) + " " + v.Text
}

// canonicalLatency returns the one form that all spellings of a latency share.
func canonicalLatency(text string) (string, error) {
	latency, err := fault.ParseLatency(text)
	return latency.String(), err
}

func canonicalMembership(text string) (string, error) {
	info, err := gossip.LookupMembership(text)
	if err != nil {
		return "", errors.New(problem.HintOf(problem.AsUsage(err)))
	}
	return info.Name, nil
}

func topologyQuantities() []*quantity {
	var flags []*quantity
	for _, kind := range topology.Kinds() {
		for _, p := range kind.Params {
			known := func(q *quantity) bool { return q.topologyParam == p.Name }
			if p.Positional() || slices.ContainsFunc(flags, known) {
				continue
			}
			flags = append(flags, &quantity{
				flag: p.Flag, topologyParam: p.Name, domain: topologyParamDomain(p),
				usage: kind.Name + ": " + p.Doc,
			})
		}
	}
	return flags
}

// canonicalOrigin returns the number of a node that may be given by its name.
func canonicalOrigin(text string) (string, error) {
	if text == "all" || text == "random" {
		return text, nil
	}
	node, err := human.ParseNode(text)
	if err != nil {
		return "", errors.New("it must be all, random, or the number of a node")
	}
	return strconv.Itoa(node), nil
}
