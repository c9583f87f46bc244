package load

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/base/wait"
	"gossip/internal/core/gossip"
	"gossip/internal/model/filler"
	"gossip/internal/real/client"
)

// The defaults of a run, which takes less than ten seconds: at most publishLimit to publish, replyGrace for
// the last replies, and meanwhile defaultTimeout for the messages to arrive.
const (
	maxPresetMessages   = 10_000
	maxPresetDeliveries = 400_000 // of all nodes: more would take long to fetch
	cyclicDivisor       = 5       // fewer messages where each is relayed in many cycles
	maxWaitingMessages  = 200     // where messages wait for long timers, which let few of them pass at a time
	defaultSeconds      = 2       // of messages, if there is a rate
	publishLimit        = 3 * time.Second
	defaultTimeout      = 4 * time.Second
)

// rateWindow replaces the window if there is a rate. It limits what a node that does not reply can cost a
// client.
const rateWindow = 1 << 14

// A Plan says what is published, by one client for each node.
type Plan struct {
	Messages int           // in all; 0: as many as suit the network
	Size     int           // bytes of each text
	Entropy  int           // of the texts in bits per byte, if the network compresses
	SizeText string        // Size as the user typed it; may be ""
	Window   int           // messages of each client without a reply, at most
	Rate     float64       // messages/s of all clients together; 0: as fast as the window allows
	From     int           // the only node that gets messages; 0: all in turn
	Timeout  time.Duration // for the messages to arrive, after the last reply
	Patient  bool          // Timeout begins only when no node has messages pending, see wire.Status.Pending

	tag      string        // marks the texts of this run
	limit    time.Duration // for publishing; 0: none
	isRandom bool          // the texts have Entropy
}

// DefaultPlan keeps any network busy, for at most ten seconds.
func DefaultPlan() Plan { return Plan{Size: 64, Window: 32, Timeout: defaultTimeout} }

// fit completes the plan for a protocol and a number of nodes. Each node can store room more messages.
func (p Plan) fit(row gossip.ProtocolInfo, nodes, room int) (Plan, error) {
	p.tag = strconv.FormatInt(time.Now().UnixMilli(), 36)
	if p.Rate > 0 {
		p.Window = rateWindow
	}
	switch {
	case room < 1:
		full := errors.New("there is no room for more messages: the nodes have reached their store limit")
		return p, problem.WithHint(full, "restart the network with a larger --store-limit")
	case p.Messages > room:
		return p, problem.Usagef("%d messages of %s are too many: each node would have to store all of them",
			p.Messages, p.sizeText()).
			WithHint(fmt.Sprintf("at most %d fit within the store limit and this machine's memory", room))
	case p.Messages == 0:
		p.Messages, p.limit = min(defaultMessages(nodes, p.Rate, row.Periodic), room), publishLimit
		if row.Waits {
			p.Messages = min(p.Messages, maxWaitingMessages)
		}
	}
	return p, nil
}

// defaultMessages returns the default number of messages.
func defaultMessages(nodes int, rate float64, cyclic bool) int {
	n := min(maxPresetMessages, maxPresetDeliveries/max(nodes, 1))
	if cyclic {
		n /= cyclicDivisor
	}
	if rate > 0 {
		n = min(n, int(rate*defaultSeconds))
	}
	return max(n, 1)
}

// Source returns the messages of one of several clients: first, first+clients and so on.
func (p Plan) Source(begin time.Time, first, clients int) Source {
	number := first
	return func(ctx context.Context) (client.PublishRequest, bool) {
		var delay time.Duration
		if p.Rate > 0 {
			delay = time.Until(begin.Add(p.due(number)))
		}
		if number >= p.Messages || !wait.Sleep(ctx, delay) {
			return client.PublishRequest{}, false
		}
		message := client.PublishRequest{Number: number, Text: p.text(number), Relays: 1}
		number += clients
		return message, true
	}
}

// due returns when a message has to be published, since the beginning. It does not depend on earlier
// replies.
func (p Plan) due(number int) time.Duration {
	if p.Rate == 0 {
		return 0
	}
	return time.Duration(float64(number) / p.Rate * float64(time.Second))
}

// text returns the text of a message, as long as planned. A very short one has only the last digits of the
// number.
func (p Plan) text(number int) string {
	if p.isRandom {
		const seed = 1
		return filler.Text(seed, number, p.Size, p.Entropy)
	}
	const letters = "abcdefghijklmnopqrstuvwxyz0123456789"
	head := fmt.Sprintf("bench %s %08d ", p.tag, number)
	if missing := p.Size - len(head); missing >= 0 {
		return head + strings.Repeat(letters, missing/len(letters)+1)[:missing]
	}
	digits := head[:len(head)-1]
	return digits[max(len(digits)-p.Size, 0):]
}

func (p Plan) sizeText() string { return cmp.Or(p.SizeText, text.RoundSize(int64(p.Size))) }

func (p Plan) words(clients int) string {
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
