package wire

import (
	"bytes"
	"encoding/json"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

// FuzzString compares our reader of JSON strings with encoding/json, and reads back what we write.
func FuzzString(f *testing.F) {
	for _, seed := range []string{
		`"`, `a"`, `12345678"`, `1234567\"8"`, "\x7f1234567\"", `\u00e9"`, `\ud83d\ude42"`, `\ud83d"`, `\`,
		`é1234567"`, "1234567\x1f\"", "a\x00\"", `a\/b\q"`,
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, rest []byte) {
		if !utf8.Valid(rest) {
			return // Split refuses it
		}
		s := scanner{rest: append([]byte(`"`), rest...)}
		decoder := json.NewDecoder(bytes.NewReader(s.rest))
		var want string
		wrong := decoder.Decode(&want)
		if wrong == nil && lostSurrogate(want, s.rest[:decoder.InputOffset()]) {
			wrong = errLoneSurrogate // the decoder replaces it instead
		}
		have, err := s.str()
		require.Equal(t, wrong == nil, err == nil, "%v, %v", wrong, err)
		if err == nil {
			require.Equal(t, want, string(have))
			require.Equal(t, len(rest)+1-int(decoder.InputOffset()), len(s.rest))
		}
		written := AppendString(nil, string(rest))
		back := scanner{rest: written}
		have, err = back.str()
		require.NoError(t, err)
		require.Equal(t, string(rest), string(have))
		require.NoError(t, json.Unmarshal(written, &want))
		require.Equal(t, string(rest), want)
	})
}

// FuzzPost compares the fast parsers of /POST and its reply with encoding/json.
func FuzzPost(f *testing.F) {
	for _, seed := range []string{
		`{"text":"a","relays":1}`, `{"text":"a\n","relays":64}`, `{"text":"a","relays":65}`,
		`{"text":"a","relays":0}`, `{"text":"a","relays":1.0}`,
		`{"text": "a", "relays": 1}`, `{"text":"a","relays":1} `, `{"text":"a","relays":1,"text":"b"}`,
		`{"relays":2,"text":"a"}`, `{"text":null,"relays":01}`,
		`{"id":"a_7","node":4}`, `{"id":"a_7","node":4,"id":"b_7"}`, `{"id":"a_7","node":-4}`,
		`{"id":"a_7","node":4}x`, `{"id": "a_7"}`,
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, payload []byte) {
		if !utf8.Valid(payload) {
			return
		}
		if relays, text, ok := parsePlainPost(payload); ok {
			var post PostRequest
			require.NoError(t, json.Unmarshal(payload, &post))
			require.Equal(t, PostRequest{Text: text, Relays: int(relays)}, post)
		}
		line := AppendPost(nil, string(payload), 7)
		written := bytes.TrimSuffix(bytes.TrimPrefix(line, []byte(VerbPost+":")), []byte("\n"))
		relays, text, ok := parsePlainPost(written)
		require.True(t, ok, "%q", line)
		require.Equal(t, []any{uint8(7), string(payload)}, []any{relays, text})

		reply := AppendPostReply(nil, PostReply{ID: string(payload), Node: 7, Holders: 2})
		have, err := ParsePostReply(reply)
		require.NoError(t, err)
		require.Equal(t, PostReply{ID: string(payload), Node: 7, Holders: 2}, have)
		var want PostReply
		require.NoError(t, json.Unmarshal(reply, &want))
		require.Equal(t, want, have)
		if json.Unmarshal(payload, &want) == nil {
			_, err = ParsePostReply(payload)
			require.NoError(t, err)
		}
	})
}

// FuzzID compares our parser of message ids with strconv.
func FuzzID(f *testing.F) {
	for _, seed := range []string{
		"a_7", "a_b_7", "_7", "a_", "a", "a_07", "a_0", "a_-7", "a_+7",
		"a_9223372036854775807", "a_9223372036854775808", "a_99999999999999999999",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, id string) {
		text, ns, err := gossip.ParseIDBytes([]byte(id))
		cut := strings.LastIndexByte(id, '_')
		want, wrong := strconv.ParseInt(id[cut+1:], 10, 64)
		good := cut > 0 && wrong == nil && want > 0 && id[cut+1:] == strconv.FormatInt(want, 10)
		require.Equal(t, good, err == nil, "%v", err)
		if good {
			require.Equal(t, want, ns)
			require.Equal(t, id[:cut], string(text))
		}
	})
}
