package nomad

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/nomad/api"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster/record"
	"gossip/internal/real/keytls"
)

// jobIndex is the Raft index at which the mock creates a job.
const jobIndex = 100

// mock is a Nomad in memory with the replies of version 1.11.3, and a client for it.
type mock struct {
	*testing.T
	client *Client
	spec   record.Job
	mux    *http.ServeMux

	// intercept, unless nil, handles each request. pass hands it to Nomad.
	intercept func(r *http.Request, pass func() *http.Response) (*http.Response, error)

	mu       sync.Mutex
	requests []string // see describe
	job      *api.Job
	variable *api.Variable
	evals    []*api.Evaluation
	allocs   []*api.AllocationListStub
	index    uint64
	changed  chan struct{} // closed when index grows
}

// withMock runs a test on a fake clock. The job has two hosts, whose slices run at once.
func withMock(t *testing.T, name string, test func(*mock)) {
	t.Run(name, func(t *testing.T) {
		keyFile := filepath.Join(t.TempDir(), "key")
		_, err := keytls.CreateKey(keyFile)
		require.NoError(t, err)
		synctest.Test(t, func(t *testing.T) {
			m := &mock{T: t, mux: http.NewServeMux(), index: jobIndex, changed: make(chan struct{}),
				spec:   record.Job{Hosts: 2, Network: "n", StartID: "ours", KeyFile: keyFile},
				allocs: []*api.AllocationListStub{alloc("b", "running"), alloc("a", "running")}}
			m.client, err = newClient(&api.Config{Address: "http://nomad.invalid", SecretID: "secret",
				HttpClient: &http.Client{Transport: m}})
			require.NoError(t, err)
			m.addRoutes()
			test(m)
		})
	})
}

func alloc(host, status string) *api.AllocationListStub {
	ports := []api.PortMapping{{HostIP: host, Value: 7400}}
	return &api.AllocationListStub{ID: host, NodeName: host, ClientStatus: status, DesiredStatus: "run",
		AllocatedResources: &api.AllocatedResources{Shared: api.AllocatedSharedResources{Ports: ports}}}
}

func (m *mock) addRoutes() {
	for pattern, handle := range map[string]func(*http.Request) (int, any){
		"GET /v1/job/{id}":             func(*http.Request) (int, any) { return found(m.job, "job") },
		"GET /v1/var/":                 func(*http.Request) (int, any) { return found(m.variable, "variable") },
		"GET /v1/job/{id}/evaluations": func(*http.Request) (int, any) { return 200, m.evals },
		"GET /v1/job/{id}/allocations": func(*http.Request) (int, any) { return 200, m.allocs },
		"GET /v1/allocations":          func(*http.Request) (int, any) { return 200, m.allocs },
		"GET /v1/acl/token/self":       func(*http.Request) (int, any) { return 200, api.ACLToken{} },
		"PUT /v1/jobs":                 m.register,
		"DELETE /v1/job/{id}":          m.deregister,
		"PUT /v1/var/":                 m.createVariable,
		"DELETE /v1/var/":              m.deleteVariable,
	} {
		m.mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			m.block(r)
			m.mu.Lock()
			defer m.mu.Unlock()
			status, body := handle(r)
			w.Header().Set("X-Nomad-Index", fmt.Sprint(m.index))
			w.WriteHeader(status)
			if text, isText := body.(string); isText {
				fmt.Fprint(w, text)
			} else {
				assert.NoError(m, json.NewEncoder(w).Encode(body))
			}
		})
	}
}

func found[T any](value *T, kind string) (int, any) {
	if value == nil {
		return 404, kind + " not found"
	}
	return 200, value
}

// block holds a blocking query.
func (m *mock) block(r *http.Request) {
	m.mu.Lock()
	isCurrent, changed := r.FormValue("index") == fmt.Sprint(m.index), m.changed
	m.mu.Unlock()
	if wait, _ := time.ParseDuration(r.FormValue("wait")); isCurrent {
		select {
		case <-changed:
		case <-time.After(wait):
		case <-r.Context().Done():
		}
	}
}

func (m *mock) register(r *http.Request) (int, any) {
	if m.job != nil {
		return 500, "Enforcing job modify index 0: job already exists"
	}
	var request api.JobRegisterRequest
	assert.NoError(m, json.NewDecoder(r.Body).Decode(&request))
	m.job, request.Job.CreateIndex = request.Job, new(uint64(jobIndex))
	return 200, api.JobRegisterResponse{JobModifyIndex: jobIndex}
}

func (m *mock) deregister(r *http.Request) (int, any) {
	if r.FormValue("purge") == "true" {
		m.job = nil
	}
	return 200, api.JobDeregisterResponse{}
}

func (m *mock) createVariable(r *http.Request) (int, any) {
	if m.variable != nil {
		return 409, m.variable
	}
	assert.NoError(m, json.NewDecoder(r.Body).Decode(&m.variable))
	m.variable.ModifyIndex = jobIndex - 1
	return 200, m.variable
}

func (m *mock) deleteVariable(r *http.Request) (int, any) {
	var current api.Variable
	if m.variable != nil {
		current = *m.variable
	}
	if r.FormValue("cas") != fmt.Sprint(current.ModifyIndex) {
		return 409, current
	}
	m.variable = nil
	return 204, ""
}

func (m *mock) RoundTrip(r *http.Request) (response *http.Response, err error) {
	m.mu.Lock()
	m.requests = append(m.requests, describe(r))
	m.mu.Unlock()
	pass := func() *http.Response {
		recorder := httptest.NewRecorder()
		m.mux.ServeHTTP(recorder, r)
		return recorder.Result()
	}
	if m.intercept == nil {
		response = pass()
	} else {
		response, err = m.intercept(r, pass)
	}
	if r.Context().Err() != nil {
		return nil, r.Context().Err()
	}
	return response, err
}

func describe(r *http.Request) string { return r.Method + " " + r.URL.RequestURI() }

func response(status int, body string) *http.Response {
	recorder := httptest.NewRecorder()
	recorder.WriteHeader(status)
	fmt.Fprint(recorder, body)
	return recorder.Result()
}

// refuse answers all requests whose description has this prefix.
func (m *mock) refuse(prefix string, status int, body string) {
	m.intercept = func(r *http.Request, pass func() *http.Response) (*http.Response, error) {
		if strings.HasPrefix(describe(r), prefix) {
			return response(status, body), nil
		}
		return pass(), nil
	}
}

// after changes the state of Nomad later.
func (m *mock) after(d time.Duration, change func()) {
	time.AfterFunc(d, func() {
		m.mu.Lock()
		defer m.mu.Unlock()
		change()
		m.index++
		close(m.changed)
		m.changed = make(chan struct{})
	})
}

func (m *mock) aMinute() context.Context {
	ctx, cancel := context.WithTimeout(m.Context(), time.Minute)
	m.Cleanup(cancel)
	return ctx
}

// start checks and places the job.
func (m *mock) start() (_ []record.Host, mayExist bool, _ error) {
	if err := m.client.Check(m.aMinute(), m.spec); err != nil {
		return nil, false, err
	}
	return m.client.Place(m.aMinute(), m.spec)
}

func (m *mock) mustStart() {
	hosts, _, err := m.start()
	require.NoError(m, err)
	require.Equal(m, []record.Host{{Name: "a", Addr: "a:7400"}, {Name: "b", Addr: "b:7400"}}, hosts)
}

func (m *mock) startError() error {
	_, _, err := m.start()
	require.Error(m, err)
	return err
}

func (m *mock) remove() error { return m.client.Remove(m.aMinute(), m.spec) }

func (m *mock) count(prefix string) (n int) {
	for _, request := range m.requests {
		if strings.HasPrefix(request, prefix) {
			n++
		}
	}
	return n
}
