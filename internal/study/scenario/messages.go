package scenario

import (
	"math"
	"math/rand/v2"
	"strconv"
	"strings"
	"time"

	"gossip/internal/model/filler"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
	"gossip/internal/sim"
)

// This file draws the messages of a run: their times, origins, texts and priorities.

// arrivals returns a function that gives the time of one message after the other. The first is at 0.
func arrivals(l settings.Load, seed uint64) func() time.Duration {
	draws := rand.New(rand.NewPCG(seed, arrivalDraws))
	const unit = time.Second // of the draws, so that they are exact for short intervals too
	gaps := link.Exponential(unit).Sampler()
	intervals := 0.0
	return func() time.Duration {
		at := time.Duration(math.Round(intervals * l.Interval))
		if l.IsPoisson {
			intervals += float64(gaps.Draw(draws.Uint64())) / float64(unit)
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
	return min(max(int(math.Round(*l.Urgent*float64(l.Count))), 1), l.Count)
}

// urgencies returns a function that says for one message after the other whether it is urgent. All choices of
// urgentCount messages are equally likely.
func urgencies(l settings.Load, seed uint64) func() bool {
	draws := rand.New(rand.NewPCG(seed, urgentDraws))
	urgent, left := urgentCount(l), l.Count
	return func() bool {
		isUrgent := urgent > 0 && draws.IntN(left) < urgent
		if left--; isUrgent {
			urgent--
		}
		return isUrgent
	}
}

// drawMessages returns the messages of a run among n nodes.
func drawMessages(l settings.Load, n int, seed uint64) []sim.Message {
	if l.Count == 0 {
		return nil
	}
	draws := rand.New(rand.NewPCG(seed, originDraws))
	messages := make([]sim.Message, l.Count)
	nextTime, nextIsUrgent := arrivals(l, seed), urgencies(l, seed)
	for i := range messages {
		m := sim.Message{At: nextTime(), Origin: l.Node, Relays: uint8(l.Relays), IsUrgent: nextIsUrgent()}
		if l.Round > 0 {
			m.At -= m.At % l.Round
		}
		switch l.From {
		case "all":
			m.Origin = i%n + 1
		case "random":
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

// messageText returns the text of a message with a size. Its length does not depend on Entropy.
func messageText(l settings.Load, number, size int, seed uint64) string {
	if l.Entropy == nil {
		return paddedNumber(number, size)
	}
	return filler.Text(seed, number, max(size, len(strconv.Itoa(number))), *l.Entropy)
}

// paddedNumber writes a number with at least size digits. Package fmt cannot: its widths end at a million.
func paddedNumber(number, size int) string {
	digits := strconv.Itoa(number)
	return strings.Repeat("0", max(size-len(digits), 0)) + digits
}
