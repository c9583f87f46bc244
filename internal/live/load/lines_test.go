package load

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/files/textfile"
	"gossip/internal/real/client"
)

func TestLinesBecomeMessages(t *testing.T) {
	long := strings.Repeat("x", gossip.DefaultTextLimit+1)
	for input, want := range map[string][]string{
		"\ufeffHello\r\n \r\nWorld\r\n":  {"1 Hello", "3 World"},
		"a\rb\r":                         {"1 a", "2 b"},
		"\xff\xfea\x00\r\x00\n\x00b\x00": {"1 a", "2 b"},
		long + "\nb\n":                   {"1 " + errLineTooLong.Error(), "2 b"},
	} {
		var got []string
		s := lineStream{}
		s.Refused = func(line int, why error) { got = append(got, fmt.Sprint(line, " ", why)) }
		next := s.read(t.Context(), strings.NewReader(input))
		for message, more := next(t.Context()); more; message, more = next(t.Context()) {
			got = append(got, fmt.Sprint(message.Number, " ", message.Text))
		}
		assert.Equal(t, want, got)
		assert.NoError(t, s.endError(t.Context(), nil))
	}
	s := lineStream{readErr: textfile.ErrEndlessLine}
	assert.EqualError(t, s.endError(t.Context(), nil),
		"read standard input: the line has no end within 64 MiB; 0 messages were accepted")
}

// A short stream shows no progress.
func TestProgressOfAStream(t *testing.T) {
	var shown []int
	s := lineStream{begun: time.Now()}
	s.Shown = func(accepted, _ int) { shown = append(shown, accepted) }
	answer := func() { s.noteReply(client.PublishRequest{}, wire.PostReply{ID: "a_1"}, nil) }
	answer()
	assert.Empty(t, shown)
	s.begun = s.begun.Add(-time.Second)
	answer()
	answer()
	assert.Equal(t, []int{2}, shown)
}

// One message is singular.
func TestTheEndOfAStream(t *testing.T) {
	interrupted, cancel := context.WithCancel(t.Context())
	cancel()
	s := lineStream{readErr: errors.New("broken"), sent: Sent{Node: 1, Accepted: 1}}
	assert.EqualError(t, s.endError(interrupted, nil), "interrupted: 1 message was accepted by node 1")
	assert.EqualError(t, s.endError(t.Context(), nil), "read standard input: broken; 1 message was accepted")
	assert.Equal(t, "1 message of 64 B, up to 0 in flight", Plan{Messages: 1, Size: 64}.describe(1))
}
