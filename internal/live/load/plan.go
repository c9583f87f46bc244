package load

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/base/wait"
	"gossip/internal/core/gossip"
	"gossip/internal/model/filler"
	"gossip/internal/real/client"
)

// These constants determine the number of messages if the user gives none.
const (
	maxDefaultMessages   = 10_000
	maxDefaultDeliveries = 400_000 // summed over all nodes; more would take long to fetch
	cyclicDivisor        = 5       // divides the number of messages if each is relayed in many cycles
	maxWaitingMessages   = 200     // the limit if messages wait for long timers, which release few at a time
	defaultSeconds       = 2       // how long messages are published if there is a rate
)

// These limits keep a default run below ten seconds. The wait for the last replies (see replyGrace) overlaps with
// defaultTimeout, so it adds no time.
const (
	publishLimit   = 3 * time.Second // how long publishing may take
	defaultTimeout = 4 * time.Second // how long the messages may then take to arrive everywhere
)

// rateWindow replaces Plan.Window if there is a rate. It limits how many messages a client keeps for a node that
// does not reply.
const rateWindow = 1 << 14

// A Plan says which messages a run publishes, and how fast. Each node that gets messages has its own client.
type Plan struct {
	Messages int    // the total number of messages; 0 chooses a number that suits the network
	Size     int    // the size of each text in bytes
	Entropy  int    // the entropy of the texts in bits per byte; only used if the network compresses
	SizeText string // Size as the user typed it; may be ""

	Window int     // the maximum number of messages without a reply, per client
	Rate   float64 // messages per second of all clients together; 0 means as fast as Window allows
	From   int     // the only node at which messages are published; 0 means all nodes in turn

	Timeout time.Duration // how long to wait for the messages to arrive, after the last reply
	Patient bool          // Timeout begins only when no node has messages pending; see wire.Status.Pending

	tag      string        // marks the texts of this run
	limit    time.Duration // the time limit for publishing; 0 means none
	isRandom bool          // the texts are random, with the given Entropy
}

// DefaultPlan returns a plan that keeps any network busy for at most ten seconds.
func DefaultPlan() Plan { return Plan{Size: 64, Window: 32, Timeout: defaultTimeout} }

// fit completes the plan for a protocol and a number of nodes. room is the number of further messages that each
// node can store.
func (p Plan) fit(protocol gossip.ProtocolInfo, nodes, room int) (Plan, error) {
	p.tag = strconv.FormatInt(time.Now().UnixMilli(), 36)
	if p.Rate > 0 {
		p.Window = rateWindow
	}

	switch {
	case room < 1:
		full := errors.New("there is no room for more messages: the nodes have reached their store limit")
		return p, problem.WithHint(full, "restart the network with a larger --store-limit\n"+
			"if it is durable, add --resume to keep its data")
	case p.Messages > room:
		return p, problem.Usagef("%d messages of %s are too many: each node would have to store all of them",
			p.Messages, p.sizeText()).
			WithHint(fmt.Sprintf("at most %d fit within the store limit and this machine's memory", room))
	case p.Messages == 0:
		p.Messages = min(defaultMessages(nodes, p.Rate, protocol.Periodic), room)
		p.limit = publishLimit
		if protocol.Waits {
			p.Messages = min(p.Messages, maxWaitingMessages)
		}
	}
	return p, nil
}

// defaultMessages returns the default number of messages. cyclic says that the protocol works in cycles.
func defaultMessages(nodes int, rate float64, cyclic bool) int {
	n := min(maxDefaultMessages, maxDefaultDeliveries/max(nodes, 1))
	if cyclic {
		n /= cyclicDivisor
	}
	if rate > 0 {
		n = min(n, int(rate*defaultSeconds))
	}
	return max(n, 1)
}

// Source returns the messages for one of several clients. Their numbers are first, first+clients, and so on.
func (p Plan) Source(begin time.Time, first, clients int) Source {
	number := first
	return func(ctx context.Context) (client.PublishRequest, bool) {
		if number >= p.Messages {
			return client.PublishRequest{}, false
		}

		var delay time.Duration
		if p.Rate > 0 {
			due := begin.Add(p.due(number))
			delay = time.Until(due)
		}
		if !wait.Sleep(ctx, delay) {
			return client.PublishRequest{}, false
		}

		message := client.PublishRequest{Number: number, Text: p.text(number), Relays: 1}
		number += clients
		return message, true
	}
}

// due returns how long after the beginning of the run a message is to be published. The time does not depend on
// the replies to earlier messages.
func (p Plan) due(number int) time.Duration {
	if p.Rate == 0 {
		return 0
	}
	return time.Duration(float64(number) / p.Rate * float64(time.Second))
}

// text returns the text of a message, which has p.Size bytes.
func (p Plan) text(number int) string {
	if p.isRandom {
		const seed = 1
		return filler.WithBenchMark(filler.Text(seed, number, p.Size, p.Entropy))
	}
	return filler.BenchText(p.tag, number, p.Size)
}

func (p Plan) sizeText() string { return cmp.Or(p.SizeText, text.RoundSize(int64(p.Size))) }

// describe describes the plan for the "load" row of the result.
func (p Plan) describe(clients int) string {
	phrase := fmt.Sprintf("%s of %s, ", text.Amount(p.Messages, "message"), p.sizeText())
	if p.Rate > 0 {
		return phrase + text.Number(p.Rate) + " per second"
	}

	phrase += fmt.Sprintf("up to %d in flight", p.Window)
	if clients > 1 {
		phrase += " per node"
	}
	return phrase
}
