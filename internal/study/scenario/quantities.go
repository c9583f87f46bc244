package scenario

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/filler"
	"gossip/internal/model/flags"
	"gossip/internal/model/netmodel"
	"gossip/internal/plugin/catalog"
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
	Label           string // for figures; "": those of the flag
	model           model
	class           protocolClass
	apply           func(*Setup, Value) // sets up the runs; nil: Scenario.newPoint does it
	topologyParam   string              // the name of this parameter of a topology; "" if it is none

	text   string  // all that was given, should the flag be repeated
	values []Value // at least one, if there is a preset or the flag is given
}

// IsListFlag reports whether a flag of a Scenario takes a list of values, and adds to it when it is repeated.
func IsListFlag(f *pflag.Flag) bool {
	_, isQuantity := f.Value.(*quantity)
	return isQuantity
}

// Set, String and Type implement pflag.Value.
func (q *quantity) Set(text string) (err error) {
	q.text = strings.TrimPrefix(q.text+","+text, ",")
	if q.flag == originFlag && mayNameOrigins(q.text) {
		q.values = []Value{{Text: q.text}} // until resolveOrigins
		return nil
	}
	q.values, err = q.domain.Parse(q.text)
	return err
}

func (q *quantity) String() string {
	words := make([]string, len(q.values))
	for i, v := range q.values {
		words[i] = v.Text
	}
	if q.domain.parseOwn != nil && netmodel.HasClasses(q.text) {
		return q.text
	}
	return strings.Join(words, ",")
}

func (q *quantity) Type() string {
	if q.domain.kind == BoolValue {
		return "bool"
	}
	return "number"
}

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
	textSize := Between(Size, "1", strconv.Itoa(gossip.DefaultTextLimit))
	latency := Domain{noun: "a latency like 10ms, 5ms..20ms, exp:10ms or normal:10ms,2ms",
		canonical: canonicalLatency}
	return []*quantity{
		{flag: "num-nodes", shorthand: "n", preset: "1000", domain: ids,
			usage: "number of nodes", Label: "number of nodes"},
		{flag: "membership", domain: Domain{noun: "a membership", canonical: canonicalMembership},
			usage: "`name` of the membership protocol; see gossip describe-membership (default static)"},
		{flag: "signed", class: spreading, domain: DomainOf(BoolValue),
			usage: "sign each message at its origin (Ed25519), and reject copies without a valid signature; " +
				"--signed=false,true compares both",
			apply: func(s *Setup, v Value) { s.Signed = v.Text == "true" }},
		{flag: "compress", domain: DomainOf(BoolValue),
			usage: "compress the batches between nodes (DEFLATE) where that makes them shorter; " +
				"--compress=false,true compares both",
			apply: func(s *Setup, v Value) { s.Compress = v.Text == "true" }},
		{flag: "settle", domain: Between(DurationValue, "0s", "24h"),
			usage: "warm-up `time` before the run starts, for a membership or a protocol that builds a mesh, " +
				"like 30s (default: at least 10 membership periods, plus what the protocol needs)",
			apply: func(s *Setup, v Value) { s.Settle = new(time.Duration(v.Number * 1e9)) }},
		{flag: "latency", preset: "5ms..20ms", model: asynchronous, usage: netmodel.LatencyUsage,
			domain: Domain{noun: latency.noun, canonical: canonicalLatencyOrSource},
			apply:  func(s *Setup, v Value) { s.Links.Latency, _ = fault.ParseLatency(v.Text) }},
		{flag: "latency-between", model: asynchronous, domain: latency,
			usage: "one-way packet `delay` between zones, like 40ms; " +
				"0s or unset uses --latency",
			Label: "latency between zones",
			apply: func(s *Setup, v Value) { s.Links.Between, _ = fault.ParseLatency(v.Text) }},
		{flag: "latency-per", model: asynchronous, domain: Words("message or link", "message", "link"),
			usage: "`scope` of a random latency: draw a latency for each packet (message) or once per " +
				"link direction (link) (default message)",
			apply: func(s *Setup, v Value) { s.Links.PerLink = v.Text == "link" }},
		{flag: "latency-jitter", model: asynchronous, domain: latency, usage: netmodel.JitterUsage,
			apply: func(s *Setup, v Value) { s.Links.Jitter, _ = fault.ParseLatency(v.Text) }},
		{flag: "processing-delay", model: asynchronous, domain: delayDomain(latency),
			usage: netmodel.ProcessingUsage,
			apply: func(s *Setup, v Value) { s.Links.Processing, _ = fault.ParseLatency(v.Text) }},
		{flag: "upload", model: asynchronous, domain: Domain{parseOwn: parseUploads},
			usage: netmodel.UploadUsage,
			apply: func(s *Setup, v Value) { s.Upload, _ = netmodel.ParseUpload(v.Text) }},
		{flag: "loss", domain: chance,
			usage: "`probability` that a packet is lost, like 2% or 0.02", Label: "packet loss",
			apply: func(s *Setup, v Value) { s.Links.Loss = v.Number }},
		{flag: "duplicate", domain: chance,
			usage: "`probability` that a packet arrives twice, like 1% or 0.01", Label: "packet duplication",
			apply: func(s *Setup, v Value) { s.Links.Duplicate = v.Number }},
		{flag: "bandwidth", model: asynchronous, domain: Between(Size, "1", "1000GB"),
			usage: "`bytes` per second in each direction of a link, like 1MiB (default: unlimited)",
			Label: "bandwidth per second",
			apply: func(s *Setup, v Value) { s.Links.Bandwidth = int64(v.Number) }},
		{flag: "connection-limit", model: synchronous, class: contacting, domain: whole(0, 1_000_000),
			usage: "maximum `number` of contacts that a node accepts per round; needs --synchronous " +
				"(default: 0, unlimited)",
			apply: func(s *Setup, v Value) { s.Rounds.ConnectionLimit = v.Int() }},
		{flag: "hunt", model: synchronous, class: contacting, domain: whole(0, 1_000_000),
			usage: "`number` of other peers that a node tries in the same round after a peer at its " +
				"--connection-limit rejects it (default 0)",
			apply: func(s *Setup, v Value) { s.Rounds.Hunt = v.Int() }},
		{flag: "messages", class: spreading, domain: whole(0, MaxMessages),
			usage: "`number` of messages to publish per run; 0 measures a membership alone (default 1)",
			apply: func(s *Setup, v Value) { s.Load.Count = v.Int() }},
		{flag: "warmup", class: spreading, domain: whole(0, MaxMessages-1),
			usage: "`number` of initial messages to exclude from the metrics, for example while plumtree " +
				"builds its tree",
			apply: func(s *Setup, v Value) { s.Load.Warmup = v.Int() }},
		{flag: "from", class: spreading,
			domain: Domain{noun: "all, random, or a node ID",
				canonical: canonicalOrigin, numbers: &ids},
			usage: "`origin` of the messages: a node ID or name, all (every node in turn) or random " +
				"(default 1)",
			apply: func(s *Setup, v Value) {
				s.Load.From = v.Text
				s.Load.Node, _ = text.ParseNode(v.Text)
			}},
		{flag: "rate", class: spreading, domain: Between(Decimal, "0.001", "1000000000"),
			usage: "`number` of messages published per second, or per round with --synchronous " +
				"(default: all at once)"},
		{flag: "arrivals", class: spreading, domain: Words("regular or poisson", "regular", "poisson"),
			usage: "`process` by which messages are published at the --rate: regular, or poisson for " +
				"exponential gaps (default regular)",
			apply: func(s *Setup, v Value) { s.Load.IsPoisson = v.Text == "poisson" }},
		{flag: "urgent", model: asynchronous, class: spreading, domain: chance,
			usage: "`fraction` of the messages that are urgent, like 10%; they overtake others that wait " +
				"for --upload or --bandwidth",
			Label: "urgent messages",
			apply: func(s *Setup, v Value) { s.Load.Urgent = &v.Number }},
		{flag: "urgent-size", model: asynchronous, class: spreading, domain: textSize,
			usage: "`size` of the text of each urgent message (default: --size)",
			Label: "size of urgent messages",
			apply: func(s *Setup, v Value) { s.Load.UrgentSize = v.Int() }},
		{flag: "priority", model: asynchronous, class: spreading, domain: DomainOf(BoolValue),
			usage: "let urgent messages overtake; --priority=false,true compares with one queue for all " +
				"(default true)",
			apply: func(s *Setup, v Value) { s.Load.NoPriority = v.Text == "false" }},
		{flag: "size", class: spreading, domain: textSize,
			usage: "`size` of the text of each message, like 1KiB (default: a few bytes)",
			Label: "message size",
			apply: func(s *Setup, v Value) { s.Load.Size = v.Int() }},
		{flag: "entropy", class: spreading, domain: whole(0, filler.MaxEntropy), usage: filler.EntropyUsage,
			Label: "entropy in bits per byte",
			apply: func(s *Setup, v Value) { s.Load.Entropy = new(v.Int()) }},
		{flag: "relays", shorthand: "r", class: spreading, domain: whole(1, gossip.MaxRelays),
			usage: "relay `limit` of protocol flood: how many times a node may forward a message to each " +
				"peer (default 1)",
			apply: func(s *Setup, v Value) { s.Load.Relays = v.Int() }},
		{flag: "subscribers", class: spreading, domain: Between(Share, "0.000001", "1"),
			usage: "`fraction` of the nodes that subscribe to the topic of the messages, like 10%; the origins " +
				"are among them, and metrics count only them (default: all)",
			apply: func(s *Setup, v Value) {
				s.Load.Subscribers, s.Load.Topic = v.Number, cmp.Or(s.Load.Topic, DefaultTopic)
			}},
		{flag: "topic", class: spreading, domain: Domain{noun: "a topic", canonical: canonicalTopic},
			usage: "`name` of the topic of the messages (default: none, or " + DefaultTopic + " with --subscribers)",
			apply: func(s *Setup, v Value) { s.Load.Topic = v.Text }},
		{flag: "error", class: aggregating, domain: chance,
			usage: "relative `tolerance` for aggregation: a run has converged when every estimate is this " +
				"close to the true mean or median (default 1e-6)",
			apply: func(s *Setup, v Value) { s.Error = v.Number }},
	}
}

// Label names a quantity in figures.
func (s *Scenario) Label(name string) string {
	if axis, ok := s.FaultAxisNamed(name); ok {
		return axis.words
	}
	for _, q := range s.quantities {
		if q.Label != "" && q.axis().Name == name {
			return q.Label
		}
	}
	return text.Words(name)
}

// SettingText names a quantity and its value in figures.
func (s *Scenario) SettingText(name string, v Value) string {
	switch name {
	case "num_nodes":
		return text.Count(v.Int(), "node")
	case "topology", "protocol", "membership":
		return v.Text
	}
	if v.Kind == Share { // the axes are in percent, too
		v.Text = new(flags.Fraction(v.Number)).String()
	}
	if v.Kind == Size && !strings.HasSuffix(v.Text, "B") {
		v.Text = text.DecimalSize(int64(v.Number))
	}
	return s.Label(name) + " " + v.Text
}

// canonicalLatency returns the one form that all spellings of a latency share.
func canonicalLatency(text string) (string, error) {
	latency, err := fault.ParseLatency(text)
	return latency.String(), err
}

func canonicalTopic(name string) (string, error) { return name, gossip.CheckTopic(name) }

func canonicalMembership(text string) (string, error) {
	info, err := catalog.LookupMembership(text)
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
				usage: fmt.Sprintf("%s: %s (default %s)", kind.Name, p.Doc, p.Default),
			})
		}
	}
	return flags
}

// canonicalOrigin returns the number of a node that may be given by its name.
func canonicalOrigin(arg string) (string, error) {
	if arg == "all" || arg == "random" {
		return arg, nil
	}
	node, err := text.ParseNode(arg)
	if err != nil {
		return "", errors.New("it must be all, random, or a node ID")
	}
	return strconv.Itoa(node), nil
}
