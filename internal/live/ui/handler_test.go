package ui

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// post sends a request as the page does, and returns the reply.
func post(t testing.TB, o Options, path, body string) *httptest.ResponseRecorder {
	t.Helper()
	o.Page.Token = "secret"
	r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, path, strings.NewReader(body))
	r.Host = "127.0.0.1:8000"
	r.Header.Set("Authorization", "Bearer "+o.Page.Token)
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	reply := httptest.NewRecorder()
	NewHandler(o).ServeHTTP(reply, r)
	return reply
}

func TestBadRequestsAreExplained(t *testing.T) {
	for _, bad := range [][3]string{
		{"/map", "x", "invalid graph in the request"},
		{"/map", "{}", "without nodes"},
		{"/map", `{"ids": [1, 2], "edges": [0, 2]}`, "3"},
		{"/map", `{"ids": [1, 2], "groups": [0]}`, "groups has length 1"},
		{"/run", "topology=moebius", "moebius"},
		{"/run", "synchronous=maybe", "synchronous: it must be true or false"},
		{"/run", "num-nodes=8,10", "the settings define 2 points"},
		{"/run", "num-nodes=30000", "at most 20000 nodes"},
		{"/run", "preset=cassandra&num-nodes=10000", "choose fewer nodes or another membership"},
		{"/run", "protocol=learning&num-nodes=8", "cannot show how nodes learn"},
		{"/run", "protocol=pushsum&num-nodes=8&processes=true", "pushsum spreads none"},
		{"/run", "messages=0&num-nodes=8", "this run has no messages"},
		{"/run", "messages=0&num-nodes=8&membership=swim&processes=true", "messages is 0"},
		{"/run", "fault=crash 1..3 nodes", "the settings define 3 points"},
		{"/measure", "num-nodes=8&processes=true", "only a simulation"},
		{"/measure", "topology=moebius", "moebius"},
		{"/do", `["stop-network"]`, "the web UI cannot run the command"},
		{"/do", "7", "the web UI cannot run the command"},
		{"/network/node", `{"node": "ten"}`, "cannot read the choices"},
		{"/network/node", `{"node": 1, "skip": -1}`, "cannot skip -1 messages"},
		{"/network/messages", `{"skip": -1}`, "cannot skip -1 messages"},
		{"/network/trace", `{"time_ns": 7}`, "cannot read the choices"},
		{"/replay", "", "no trace file is loaded"},
	} {
		reply := post(t, Options{}, bad[0], bad[1])
		assert.Equal(t, http.StatusBadRequest, reply.Code, bad)
		assert.Contains(t, reply.Body.String(), bad[2], bad)
	}
}
