package wire

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestParseRequestGivesTheFullForm(t *testing.T) {
	for line, want := range map[string]string{
		"/NEW hello":           "/NEW:1|hello",
		"/NEW:hello":           "/NEW:1|hello",
		"/new: Hello, World ":  "/NEW:1|Hello, World ",
		"/New\tsee: 12:30\r":   "/NEW:1|see: 12:30",
		"/NEW 3|hello":         "/NEW:3|hello",
		"/NEW this|that":       "/NEW:1|this|that",
		"/NEW |cell|":          "/NEW:1||cell|",
		"/NEW 42":              "/NEW:1|42",
		"/NEW":                 "/NEW:1|",
		"/NEW:1|hello\r":       "/NEW:1|hello",
		"/NEW:1|a\rb\r\r":      "/NEW:1|a\rb\r",
		"/GET":                 "/GET:all|all",
		"/GET:":                "/GET:all|all",
		"/get UNREAD \r":       "/GET:unread|all",
		"/GET all":             "/GET:all|all",
		"/GET shortest":        "/GET:all|shortest",
		"/GET read  longest":   "/GET:read|longest",
		"/GET |longest":        "/GET:|longest",
		"/GET read | longest":  "/GET:read|longest",
		"/GET:Unread|Shortest": "/GET:unread|shortest",

		"/GET shortest & longest":        "/GET:all|shortest & longest",
		"/GET unread shortest & longest": "/GET:unread|shortest & longest",

		"/peers":                 "/PEERS:",
		"/REMOVE 2 ":             "/REMOVE:2",
		`/relay ["a_7", [2]]`:    `/RELAY:1|["a_7", [2]]`,
		"/MESSAGES":              "/MESSAGES:all",
		"/MESSAGES Unread|News":  "/MESSAGES:unread|News",
		"/MESSAGES unread news":  "/MESSAGES:unread|news",
		"/open\r":                "/OPEN:{}",
		"/WATCH":                 `/WATCH:{"deliveries":true}`,
		`/post {"text":"A: b"} `: `/POST:{"text":"A: b"}`,
		"/STOP":                  "/STOP:",
	} {
		verb, payload, err := ParseRequest([]byte(line))
		require.NoError(t, err, "%q", line)
		assert.Equal(t, want, verb+":"+string(payload), "%q", line)
	}
}

func TestParseRequestKeepsAFullForm(t *testing.T) {
	for _, line := range []string{
		"/NEW:1|a:b", "/NEW:1| blanks ", "/NEW:+2|a", "/NEW:02|1|a", "/NEW:x|a", "/NEW:1|/NEW b",
		"/GET:all|shortest & longest", "/PEERS:", "/REMOVE:12", "/MESSAGES:all|News", "/WATCH:{}",
		`/RELAY:2|["a_7", [2]]`,
	} {
		verb, payload, err := ParseRequest([]byte(line))
		require.NoError(t, err, line)
		assert.Equal(t, line, verb+":"+string(payload))
	}
}

func TestParseRequestRefusesLinesThatAreNoRequests(t *testing.T) {
	for line, want := range map[string]string{
		"":                 "empty line",
		"\r":               "empty line",
		"NEW:1|a":          "not a request",
		"/NEW:1|\xff":      "not valid UTF-8",
		"\x00\x01\x02":     "not a request",
		"GET / HTTP/1.1\r": "not a request",
	} {
		_, _, err := ParseRequest([]byte(line))
		assert.ErrorContains(t, err, want, "%q", line)
	}
}

func TestRepliesKeepTheCharactersOfHTML(t *testing.T) {
	line := AppendReply(nil, PostReply{ID: "<a> & é\n_7"})
	assert.Equal(t, `{"id":"<a> & \u00e9\n_7","node":0,"holders":0}`+"\n", string(line))
}
