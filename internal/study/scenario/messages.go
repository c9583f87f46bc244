package scenario

import (
	"math"
	"math/rand/v2"
	"strconv"
	"strings"
	"time"

	"gossip/internal/model/filler"
	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/model/settings"
)

// This file draws the messages of a run: their times, origins, texts and priorities.

// arrivals returns a function that gives the time of the next message on each call. The first message is at 0.
func arrivals(l settings.Load, seed uint64) func() time.Duration {
	// Gaps are drawn with a mean of one second and then scaled, so that they are precise for short intervals too.
	const unit = time.Second
	gaps := link.Exponential(unit).Sampler()
	draws := rand.New(rand.NewPCG(seed, arrivalDraws))

	intervals := 0.0 // the time of the next message, in multiples of l.Interval
	return func() time.Duration {
		at := time.Duration(math.Round(intervals * l.Interval))
		if l.IsPoisson {
			gap := gaps.Draw(draws.Uint64())
			intervals += float64(gap) / float64(unit)
		} else {
			intervals++
		}
		return at
	}
}

// urgentCount returns how many messages are urgent: at least one, unless the fraction is 0.
func urgentCount(l settings.Load) int {
	if l.Urgent == nil || *l.Urgent == 0 {
		return 0
	}
	count := int(math.Round(*l.Urgent * float64(l.Count)))
	return min(max(count, 1), l.Count)
}

// urgencies returns a function that says on each call whether the next message is urgent. Exactly urgentCount messages
// are urgent, and all such sets of messages are equally likely.
func urgencies(l settings.Load, seed uint64) func() bool {
	draws := rand.New(rand.NewPCG(seed, urgentDraws))
	urgentLeft, left := urgentCount(l), l.Count
	return func() bool {
		isUrgent := urgentLeft > 0 && draws.IntN(left) < urgentLeft
		left--
		if isUrgent {
			urgentLeft--
		}
		return isUrgent
	}
}

// drawMessages returns the messages of a run among n nodes.
func (s *Setup) drawMessages(n int, seed uint64) []runspec.Message {
	l := s.Load
	if l.Count == 0 {
		return nil
	}

	draws := rand.New(rand.NewPCG(seed, originDraws))
	messages := make([]runspec.Message, l.Count)
	nextTime := arrivals(l, seed)
	nextIsUrgent := urgencies(l, seed)
	turn := firstTurn(s.run, l.Count-l.Warmup, n)
	for i := range messages {
		m := runspec.Message{At: nextTime(), Origin: l.Node, Relays: uint8(l.Relays), IsUrgent: nextIsUrgent()}
		if l.Round > 0 {
			m.At -= m.At % l.Round // round down to the start of a round
		}

		switch l.From {
		case "all":
			m.Origin = (turn+i)%n + 1
		case "random", "hubs": // for hubs, Workload offers a single node
			m.Origin = draws.IntN(n) + 1
		}

		if m.IsUrgent && l.UrgentSize > 0 {
			m.Text = messageText(l, i+1, l.UrgentSize, seed)
		} else if l.Size > 0 {
			m.Text = messageText(l, i+1, l.Size, seed)
		}
		messages[i] = m
	}
	return messages
}

// firstTurn returns the index of the node that publishes the first message of a run with --from all. The run has a
// number from 0, and measures the given number of messages.
//
// After n runs at most, all nodes have had equally many turns. Fewer runs must not take only the first nodes, which are
// hubs in many graphs. So each run advances by about the golden ratio of the nodes, which spreads any number of runs
// evenly. The origin thus depends on the number of the run, and the seed of a later run does not repeat it on its own.
func firstTurn(run, messages, n int) int {
	blockSize := gcd(messages, n)
	blocks := n / blockSize

	stride := int(float64(blocks) / math.Phi)
	for gcd(stride, blocks) != 1 {
		stride++
	}
	block := int64(run) * int64(stride) % int64(blocks)
	return int(block) * blockSize
}

func gcd(a, b int) int {
	for b != 0 {
		a, b = b, a%b
	}
	return a
}

// messageText returns a text of size bytes for a message, given its number. If the number has more than size digits,
// the text is as long as the number, with or without l.Entropy.
func messageText(l settings.Load, number, size int, seed uint64) string {
	if l.Entropy == nil {
		return paddedNumber(number, size)
	}
	length := max(size, len(strconv.Itoa(number)))
	return filler.Text(seed, number, length, *l.Entropy)
}

// paddedNumber writes a number with at least size digits. It avoids package fmt, which limits widths to a million.
func paddedNumber(number, size int) string {
	digits := strconv.Itoa(number)
	return strings.Repeat("0", max(size-len(digits), 0)) + digits
}
