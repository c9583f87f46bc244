package node

import (
	"context"
	"log/slog"
	"sync"
	"time"
)

// A node logs the same message at most maxRepeats times in a repeatPeriod.
const (
	maxRepeats   = 10
	repeatPeriod = 10 * time.Second
)

// repeatCounter is a slog.Handler that counts repeated lines instead of writing them. Debug lines are always written.
type repeatCounter struct {
	slog.Handler
	mu     sync.Mutex
	counts map[string]int // how often each log message has occurred in the current period
}

func newRepeatCounter(next slog.Handler) *repeatCounter {
	return &repeatCounter{Handler: next, counts: make(map[string]int)}
}

// Handle implements slog.Handler.
func (c *repeatCounter) Handle(ctx context.Context, r slog.Record) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if r.Level > slog.LevelDebug {
		if len(c.counts) == 0 { // this line begins a new period
			time.AfterFunc(repeatPeriod, c.report)
		}
		c.counts[r.Message]++
		if c.counts[r.Message] > maxRepeats {
			return nil
		}
	}
	return c.Handler.Handle(ctx, r)
}

// report ends a period, and logs how many lines were left out in it.
func (c *repeatCounter) report() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for text, count := range c.counts {
		if count > maxRepeats {
			slog.New(c.Handler).Warn(text, "repeated", count-maxRepeats)
		}
	}
	clear(c.counts)
}
