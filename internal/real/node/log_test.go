package node

import (
	"log/slog"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheOverflowsForOnePeerDoNotHideThoseForAnother(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	repeats := newRepeatCounter(slog.NewTextHandler(&log, nil))
	d := &driver{cfg: Config{Log: slog.New(repeats)}}

	for range 2 * maxRepeats {
		d.overflow(newLink(2, nil, nil), false)
	}
	d.overflow(newLink(5, nil, nil), false)

	repeats.mu.Lock() // the end of the period also writes to the log
	defer repeats.mu.Unlock()
	assert.Contains(t, log.String(), " peer=2 ")
	assert.Contains(t, log.String(), " peer=5 ")
}
