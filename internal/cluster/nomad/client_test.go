package nomad

import (
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/hashicorp/nomad/api"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
)

var errRefused = &net.OpError{Op: "dial", Err: syscall.ECONNREFUSED}

// Each kind of request fails twice, before or after Nomad has carried it out.
func TestTransientErrorsAreRetried(t *testing.T) {
	for name, fail := range map[string]func(*http.Request) (*http.Response, error){
		"500": func(*http.Request) (*http.Response, error) { return response(500, "No cluster leader"), nil },
		"502": func(*http.Request) (*http.Response, error) { return response(502, ""), nil },
		"429": func(*http.Request) (*http.Response, error) { return response(429, "too many"), nil },
		"EOF": func(*http.Request) (*http.Response, error) { return nil, io.EOF },
		"cut": func(*http.Request) (*http.Response, error) { return response(200, `{"ID`), nil },
		"reset": func(*http.Request) (*http.Response, error) {
			return nil, &net.OpError{Op: "read", Err: syscall.ECONNRESET}
		},
	} {
		for when, isCarriedOut := range map[string]bool{"before": false, "after": true} {
			if name == "cut" && !isCarriedOut {
				continue // status 200 means that it was
			}
			withMock(t, name+" "+when, func(m *mock) {
				var mu sync.Mutex
				attempts := make(map[string]int)
				m.intercept = func(r *http.Request, pass func() *http.Response) (*http.Response, error) {
					mu.Lock()
					defer mu.Unlock()
					if attempts[describe(r)]++; attempts[describe(r)]%3 == 0 {
						return pass(), nil
					}
					if isCarriedOut {
						pass()
					}
					return fail(r)
				}
				m.mustStart()
				require.NoError(m, m.remove())
				assert.Nil(m, m.job)
				assert.Nil(m, m.variable)
			})
		}
	}
}

func TestConnections(t *testing.T) {
	failNext := func(m *mock, n int, fail func(*http.Request) error) {
		var mu sync.Mutex
		m.intercept = func(r *http.Request, pass func() *http.Response) (*http.Response, error) {
			mu.Lock()
			n--
			fails := n >= 0
			mu.Unlock()
			if fails {
				return nil, fail(r)
			}
			return pass(), nil
		}
	}
	refused := func(*http.Request) error { return errRefused }
	withMock(t, "a wrong address fails at once", func(m *mock) {
		failNext(m, 1, refused)
		assert.Contains(m, problem.HintOf(m.startError()), "NOMAD_ADDR")
	})
	withMock(t, "the agent restarts", func(m *mock) {
		failNext(m, 5, refused)
		_, _, err := m.client.Place(m.aMinute(), m.spec)
		require.NoError(m, err)
		m.client.hasAnswered.Store(false) // another process removes the job
		failNext(m, 5, refused)
		require.NoError(m, m.remove())
	})
	withMock(t, "a request hangs", func(m *mock) {
		failNext(m, 2, func(r *http.Request) error { <-r.Context().Done(); return r.Context().Err() })
		m.mustStart()
	})
}

func TestLastingFailureDoesNotBlameTheToken(t *testing.T) {
	for request, wantMayExist := range map[string]bool{
		"GET /v1/job/gossip-n": false, "GET /v1/var": false, "DELETE /v1/var": false,
		"PUT /v1/var": true, "PUT /v1/jobs": true, "GET /v1/job/gossip-n/evaluations": true,
		"GET /v1/job/gossip-n/allocations": true, "GET /v1/allocations": true,
	} {
		withMock(t, request, func(m *mock) {
			m.refuse(request, 500, "No cluster leader")
			_, mayExist, err := m.start()
			require.ErrorContains(m, err, "HTTP 500: No cluster leader")
			assert.Equal(m, wantMayExist, mayExist)
			assert.Contains(m, problem.HintOf(err), "unavailable")
			assert.NotContains(m, problem.HintOf(err), "NOMAD_")
			assert.InDelta(m, 60, m.count(request), 10, "about one attempt per second")
		})
	}
}

func TestDeniedRequests(t *testing.T) {
	for request, wantMayExist := range map[string]bool{
		"GET /v1/job": false, "GET /v1/var": false, "DELETE /v1/var": false, "PUT /v1/var": false,
		"PUT /v1/jobs": true,
	} {
		withMock(t, request, func(m *mock) {
			m.client.namespace = "lab"
			m.refuse(request, 403, "Permission denied")
			_, mayExist, err := m.start()
			assert.Contains(m, problem.HintOf(err), "lacks a permission")
			assert.Contains(m, problem.HintOf(err), `namespace "lab" {`)
			assert.Equal(m, 1, m.count(request))
			assert.Equal(m, wantMayExist, mayExist)
			assert.Equal(m, wantMayExist, m.variable != nil)
		})
	}
	withMock(t, "after an attempt whose reply was lost", func(m *mock) {
		m.intercept = func(r *http.Request, pass func() *http.Response) (*http.Response, error) {
			if r.Method != "PUT" {
				return pass(), nil
			}
			pass()
			m.refuse("", 500, "ACL token expired")
			return nil, io.EOF
		}
		_, mayExist, err := m.start()
		assert.Contains(m, problem.HintOf(err), "has expired")
		assert.True(m, mayExist)
	})
}

func TestRemoveRemovesWhatItCan(t *testing.T) {
	withMock(t, "the key", func(m *mock) {
		m.mustStart()
		m.refuse("DELETE /v1/job", 403, "Permission denied")
		require.EqualError(m, m.remove(),
			"remove the job gossip-n on Nomad at http://nomad.invalid: HTTP 403: Permission denied")
		assert.Nil(m, m.variable)
	})
	withMock(t, "a proxy without a route", func(m *mock) {
		m.mustStart()
		m.refuse("GET /v1/", 404, "404 page not found")
		require.ErrorContains(m, m.remove(), "remove the job gossip-n on Nomad at http://nomad.invalid: HTTP 404")
	})
	withMock(t, "the job", func(m *mock) {
		m.mustStart()
		m.refuse("DELETE /v1/var", 503, "")
		require.EqualError(m, m.remove(), "remove the key in nomad/jobs/gossip-n on Nomad at "+
			"http://nomad.invalid: HTTP 503: Service Unavailable")
		assert.Nil(m, m.job)
	})
}

// Another start wins the race after Check.
func TestAnotherStartIsLeftAlone(t *testing.T) {
	place := func(m *mock, wantMayExist bool) {
		_, mayExist, err := m.client.Place(m.aMinute(), m.spec)
		require.ErrorIs(m, err, problem.Busy)
		assert.Equal(m, wantMayExist, mayExist)
		require.NoError(m, m.remove())
		require.ErrorIs(m, m.client.Check(m.aMinute(), m.spec), problem.Busy, "it is still there")
	}
	withMock(t, "its key", func(m *mock) {
		m.variable = &api.Variable{ModifyIndex: 7, Items: api.VariableItems{startItem: "theirs"}}
		place(m, false)
	})
	withMock(t, "its job", func(m *mock) {
		m.job = &api.Job{Meta: map[string]string{startItem: "theirs"}}
		place(m, true)
		assert.Nil(m, m.variable)
	})
}

func TestInvalidJobIsNotRetried(t *testing.T) {
	for name, test := range map[string]struct{ body, text, hint string }{
		"nested": {"1 error occurred:\n\t* Task slice validation failed: 1 error occurred:\n\t* 1 error " +
			"occurred:\n\t* minimum MemoryMB value is 10; got 5\n\n\n\n",
			"Task slice validation failed: minimum MemoryMB value is 10; got 5", "--print-job"},
		"several": {"2 errors occurred:\n\t* first\n\t* second\n\n", "first\nsecond", "--print-job"},
		"pool": {"1 error occurred:\n\t* job is in nonexistent node pool \"x\"\n\n",
			`job is in nonexistent node pool "x"`, "--node-pool"},
		"namespace": {"1 error occurred:\n\t* job is in nonexistent namespace \"x\"\n\n",
			`job is in nonexistent namespace "x"`, "NOMAD_NAMESPACE"},
		"long": {"99 errors occurred:" + strings.Repeat("\n\t* x", 99),
			strings.Repeat("x\n", 10) + "...", "job"},
	} {
		withMock(t, name, func(m *mock) {
			m.refuse("PUT /v1/jobs", 500, test.body)
			err := m.startError()
			assert.EqualError(m, err,
				"register the job gossip-n on Nomad at http://nomad.invalid: HTTP 500: "+test.text)
			assert.Contains(m, problem.HintOf(err), test.hint)
			assert.Equal(m, 1, m.count("PUT /v1/jobs"))
		})
	}
}

func TestWildcardNamespaceIsRefused(t *testing.T) {
	withMock(t, "check", func(m *mock) {
		m.client.namespace = "*"
		assert.ErrorIs(m, m.startError(), problem.Invalid)
		assert.Empty(m, m.requests)
	})
}

func TestManualShowsThePolicy(t *testing.T) {
	page, err := os.ReadFile("../../../doc/guides/clusters.md")
	require.NoError(t, err)
	assert.Contains(t, string(page), "```hcl\n"+strings.Replace(policy, "%q", `"default"`, 1)+"\n```")
}
