package load

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/base/version"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/model/filler"
	"gossip/internal/model/spread"
)

// Result has the figures of a run. A delivery is the first arrival of a message at a node other than its
// origin.
type Result struct {
	Network             string            `json:"network"`
	Protocol            string            `json:"protocol"`
	Module              string            `json:"module,omitempty"` // see version.Module
	Params              map[string]string `json:"params"`
	Nodes               int               `json:"nodes"`    // living
	Messages            int               `json:"messages"` // accepted
	Refused             int               `json:"refused"`
	Complete            int               `json:"complete"` // messages that reached all live nodes
	SizeBytes           int               `json:"size_bytes"`
	Window              int               `json:"window"`         // 0 with a rate
	Rate                float64           `json:"rate_per_s"`     // 0 with a window
	BehindMS            float64           `json:"behind_plan_ms"` // the longest delay behind the plan
	Seconds             float64           `json:"seconds"`        // until the last arrival
	MessagesPerS        float64           `json:"messages_per_s"`
	DeliveriesPerS      float64           `json:"deliveries_per_s"`
	DeliveredFraction   float64           `json:"delivered_fraction"`
	LatencyMS           Latency           `json:"latency_ms"`                     // from acceptance
	LatencyFromPlanMS   *Latency          `json:"latency_from_plan_ms,omitempty"` // with a rate
	RelaysPerDelivery   float64           `json:"relays_per_delivery"`
	ControlPerDelivery  float64           `json:"control_per_delivery"`
	BytesPerDelivery    float64           `json:"bytes_per_delivery"`
	CPUSecondsPer1000   *float64          `json:"cpu_s_per_1000"`   // of all nodes; null where unknown
	OwnCPUSeconds       float64           `json:"own_cpu_s"`        // of this process
	OwnCPUFractionOfAll *float64          `json:"own_cpu_fraction"` // null where CPUSecondsPer1000 is
	PSSBytes            int64             `json:"pss_bytes"`        // mean of the nodes
	Interrupted         bool              `json:"interrupted"`
	Compression         *Compression      `json:"compression,omitempty"` // nil unless the network compresses
	load                string            // in words
}

// Compression says what compression has saved, and with which texts.
type Compression struct {
	Entropy int     `json:"entropy"` // in bits per byte
	Ratio   float64 `json:"ratio"`   // bytes sent, divided by their plain size
}

// Latency is that of the messages that reached all nodes; null if none did.
type Latency struct {
	P50 *float64 `json:"p50"`
	P99 *float64 `json:"p99"`
	Max *float64 `json:"max"`
}

func newLatency(sorted []float64) Latency {
	if len(sorted) == 0 {
		return Latency{}
	}
	percentile := func(percent int) *float64 { return new(sorted[spread.Rank(percent, len(sorted))-1]) }
	return Latency{P50: percentile(50), P99: percentile(99), Max: percentile(100)}
}

// result computes the figures of a run.
func (r *run) result(interrupted bool) Result {
	t := r.messages.totals(r.usage.living)
	messages, deliveries, seconds := float64(len(r.messages)), float64(t.deliveries), t.span.Seconds()
	result := Result{
		Network: r.network.Record().Network, Nodes: len(r.usage.living),
		Messages: len(r.messages), Complete: len(t.accepted),
		SizeBytes: r.plan.Size, Window: r.plan.Window, Rate: r.plan.Rate, Seconds: seconds,
		MessagesPerS:       ratio(messages, seconds),
		DeliveriesPerS:     ratio(deliveries, seconds),
		DeliveredFraction:  1,
		LatencyMS:          newLatency(t.accepted),
		RelaysPerDelivery:  ratio(float64(r.usage.relays), deliveries),
		ControlPerDelivery: ratio(float64(r.usage.control), deliveries),
		BytesPerDelivery:   ratio(float64(r.usage.bytes), deliveries),
		OwnCPUSeconds:      r.own.Seconds(),
		PSSBytes:           r.usage.pssBytes, Interrupted: interrupted, load: r.plan.words(len(r.origins)),
	}
	result.Module = version.Module()
	result.Protocol, result.Params = r.network.Record().Settings()
	if r.usage.cpu > 0 { // else the system does not tell
		each := ratio(r.usage.cpu.Seconds()*1000, messages)
		share := ratio(r.own.Seconds(), (r.own + r.usage.cpu).Seconds())
		result.CPUSecondsPer1000, result.OwnCPUFractionOfAll = &each, &share
	}
	if r.plan.isRandom {
		sent := float64(r.usage.bytes)
		result.Compression = &Compression{r.plan.Entropy, ratio(sent, sent+float64(r.usage.savedBytes))}
	}
	if t.expected > 0 {
		result.DeliveredFraction = deliveries / float64(t.expected)
	}
	for _, n := range r.origins {
		result.Refused += n.refused
		result.BehindMS = max(result.BehindMS, text.Milliseconds(n.behind))
	}
	if r.plan.Rate > 0 {
		fromPlan := newLatency(t.planned)
		result.Window, result.LatencyFromPlanMS = 0, &fromPlan
	}
	return result
}

// ratio returns a / b, or 0 if b is 0.
func ratio(a, b float64) float64 {
	if b == 0 {
		return 0
	}
	return a / b
}

func (r Result) WriteText(p text.Page) error {
	rounded := text.Rounded
	accepted := strconv.Itoa(r.Messages)
	if r.Refused > 0 {
		accepted += fmt.Sprintf(" (%d refused)", r.Refused)
	}
	delivered := shareText(r.DeliveredFraction)
	if r.Complete < r.Messages {
		delivered += fmt.Sprintf("; %d of %s reached all %s", r.Complete,
			text.Amount(r.Messages, "message"), text.Amount(r.Nodes, "node"))
	} else {
		delivered += fmt.Sprintf(" on %s", text.Amount(r.Nodes, "node"))
	}
	var t text.Table
	t.Row("protocol", r.Protocol)
	if r.Module != "" {
		t.Row("module", r.Module)
	}
	t.Row("load", r.load)
	t.Row("accepted", accepted)
	t.Row("delivered", delivered)
	t.Row("throughput", fmt.Sprintf("%s messages/s, %s deliveries/s over %s s",
		rounded(r.MessagesPerS), rounded(r.DeliveriesPerS), rounded(r.Seconds)))
	t.Row("latency", r.LatencyMS.text("to reach all nodes"))
	if r.LatencyFromPlanMS != nil {
		t.Row("", r.LatencyFromPlanMS.text("(the same latency, counted from the scheduled send time)"))
		t.Row("send lag", fmt.Sprintf("up to %s ms behind schedule", rounded(r.BehindMS)))
	}
	t.Row("packets", fmt.Sprintf("%s relays and %s control packets per delivery",
		rounded(r.RelaysPerDelivery), rounded(r.ControlPerDelivery)))
	t.Row("bytes", rounded(r.BytesPerDelivery)+" per delivery")
	if c := r.Compression; c != nil {
		t.Row("compression", "to "+rounded(c.Ratio)+" of the plain size")
		t.Row("", "for "+filler.Describe(c.Entropy))
	}
	nodes, own := "-", rounded(r.OwnCPUSeconds)+" s"
	if r.CPUSecondsPer1000 != nil {
		nodes = rounded(*r.CPUSecondsPer1000) + " s per 1,000 messages, summed over all nodes"
		own += fmt.Sprintf(" (%s%% of the total for nodes and bench)", rounded(100**r.OwnCPUFractionOfAll))
	}
	t.Row("node CPU", nodes)
	t.Row("bench CPU", own)
	memory := "-"
	if r.PSSBytes > 0 {
		memory = text.RoundSize(r.PSSBytes) + " per node (PSS)"
	}
	t.Row("memory", memory)
	return t.Write(p)
}

// text writes the percentiles, followed by what they measure.
func (l Latency) text(measured string) string {
	rounded := text.Rounded
	if l.P50 == nil {
		return "unknown: no message reached all nodes"
	}
	return fmt.Sprintf("p50 %s ms, p99 %s ms, max %s ms %s",
		rounded(*l.P50), rounded(*l.P99), rounded(*l.Max), measured)
}

// shareText writes a part in percent. It is never rounded up to 100%.
func shareText(share float64) string {
	return text.Number(math.Floor(share*1e5)/1e3) + "%"
}

// messageTable has the accepted messages of a run.
type messageTable map[gossip.Key]*message

// message is an accepted message, and how far it spread. Times are Unix ns.
type message struct {
	gossip.Key
	planned int64 // when it was to be published; 0 without a rate
	last    int64 // the latest delivery so far
	reached int   // nodes that have it, besides the origin
}

// add counts new deliveries at a node, and returns how many of them are of this run.
func (table messageTable) add(node int, deliveries []wire.Delivery) (own int) {
	for _, d := range deliveries {
		m := table[gossip.Key{Origin: gossip.NodeID(d[0]), Time: d[1]}]
		if m == nil {
			continue
		}
		own++
		m.last = max(m.last, d[2])
		if int64(node) != d[0] {
			m.reached++
		}
	}
	return own
}

// forgetDeliveries undoes all calls of add.
func (table messageTable) forgetDeliveries() {
	for _, m := range table {
		m.reached, m.last = 0, 0
	}
}

// totals are the figures of all messages at the live nodes.
type totals struct {
	deliveries int           // first arrivals, except at the origins
	expected   int           // deliveries if every live node had every message
	span       time.Duration // from the first acceptance to the last delivery
	// For each message that reached all nodes, the ms that this took since its acceptance, and since its
	// planned time. Both are sorted.
	accepted, planned []float64
}

func (table messageTable) totals(living map[int]bool) (t totals) {
	if len(table) == 0 {
		return t
	}
	first, last := int64(math.MaxInt64), int64(0)
	for _, m := range table {
		others := len(living)
		if living[int(m.Origin)] {
			others--
		}
		t.expected += others
		t.deliveries += m.reached
		first, last = min(first, m.Time), max(last, m.last, m.Time)
		if m.reached < others {
			continue
		}
		t.accepted = append(t.accepted, text.Milliseconds(time.Duration(max(m.last-m.Time, 0))))
		if m.planned != 0 {
			t.planned = append(t.planned, text.Milliseconds(time.Duration(max(m.last-m.planned, 0))))
		}
	}
	t.span = time.Duration(last - first)
	slices.Sort(t.accepted)
	slices.Sort(t.planned)
	return t
}
