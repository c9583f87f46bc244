package e2e

import (
	"io"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/core/wire"
	"gossip/internal/test/testenv"
)

func TestLongMetrics(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	sub(t, "messages expire", (*lab).countersOutliveMessages)
	sub(t, "a journal is restored", (*lab).restoredMessagesAreNotCounted)
	sub(t, "a host is silent", (*lab).scrapeEndsInTime)
}

func (l *lab) hasMetrics(text string, lines ...string) {
	l.Helper()
	for _, line := range lines {
		assert.Contains(l, text, "\ngossip_"+line+"\n")
	}
}

func (l *lab) countersOutliveMessages() {
	l.start("line -n 2 --retain 1s")
	l.do("send-message 1 hello")
	for _, id := range []int{1, 2} {
		l.awaitStatus(id, "empty", func(s wire.Status) bool { return s.Forgotten == 1 })
	}
	l.hasMetrics(l.do("metrics -o text"), `stored_messages{node="1"} 0`, `stored_messages{node="2"} 0`,
		`accepted_total{node="1"} 1`, `accepted_total{node="2"} 0`,
		`deliveries_total{node="1"} 1`, `deliveries_total{node="2"} 1`)
}

func (l *lab) restoredMessagesAreNotCounted() {
	l.start("line -n 2 --durable")
	l.do("send-message 1 old --wait")
	l.do("restart-node 2")
	l.do("send-message 1 new --wait")
	l.hasMetrics(l.do("metrics -o text"), `stored_messages{node="2"} 2`,
		`accepted_total{node="2"} 0`, `deliveries_total{node="2"} 1`, `accepted_total{node="1"} 2`)
}

// scrapeEndsInTime lets the silent host resume after the scrape timeout. So a scrape that waited for longer
// would have the memory of its node, which only the slice can measure.
func (l *lab) scrapeEndsInTime() {
	slices := l.useSlices()
	l.start("line -n 3")
	served := l.command("metrics --listen 127.0.0.1:0")
	request, err := http.NewRequest(http.MethodGet, startServer(l.T, served), nil)
	require.NoError(l, err)
	defer served.Wait()
	defer served.Process.Signal(unix.SIGTERM)

	silent := slices[2].Process
	require.NoError(l, silent.Signal(unix.SIGSTOP))
	defer silent.Signal(unix.SIGCONT)
	_, err = unix.Wait4(silent.Pid, nil, unix.WUNTRACED, nil) // until all its threads have stopped
	require.NoError(l, err)
	defer time.AfterFunc(3*time.Second, func() { _ = silent.Signal(unix.SIGCONT) }).Stop()
	request.Header.Set("X-Prometheus-Scrape-Timeout-Seconds", "2")
	response, err := http.DefaultClient.Do(request)
	require.NoError(l, err)
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	require.NoError(l, err)
	l.hasMetrics(string(body), `node_up{node="1"} 1`, `node_up{node="2"} 1`)
	assert.NotContains(l, string(body), `memory_bytes{node="3"}`)
}
