package e2e

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/nomad/api"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/cluster/statedir"
	"gossip/internal/test/testenv"
)

// TestLongRealNomad runs all its cases on one agent.
func TestLongRealNomad(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	if _, err := exec.LookPath("nomad"); err != nil {
		t.Skip("there is no nomad on the PATH; the other tests use a fake one")
	}
	a := startNomadAgent(newLab(t))
	a.weakTokensLeaveNothing()
	a.impossibleJobsLeaveNothing()
	a.networkRunsWithDocumentedPolicy()
	a.killedSliceComesBack()
	a.sweepRecipeRunsTwice()
}

// nomadAgent is a real Nomad with ACLs. Its one client is in the node pool "lab".
type nomadAgent struct {
	*lab
	addr   string
	admin  *api.Client
	guide  string // the text of clusters.md
	policy string // the one in the manual
}

// agentConfig keeps the agent from looking for cloud metadata, Consul, Vault and Docker.
const agentConfig = `{
	"ports": {"http": %d, "rpc": %d, "serf": %d}, "disable_update_check": true,
	"acl": {"enabled": true, "token_min_expiration_ttl": "1ms"},
	"consul": {"address": "unix://%s/no-consul", "auto_advertise": false, "server_auto_join": false,
		"client_auto_join": false},
	"client": {"cpu_total_compute": 2000, "node_pool": "lab", "options": {"driver.allowlist": "raw_exec",
		"fingerprint.denylist": "env_aws,env_gce,env_azure,env_digitalocean,consul,vault"}}}`

func startNomadAgent(l *lab) *nomadAgent {
	origin := testenv.ReservePorts(l)
	httpPort, rpcPort, serfPort := origin+1, origin+2, origin+3
	config := filepath.Join(l.dir, "agent.json")
	settings := fmt.Appendf(nil, agentConfig, httpPort, rpcPort, serfPort, l.dir)
	require.NoError(l, os.WriteFile(config, settings, 0o600))
	agent := exec.Command("nomad", "agent", "-dev", "-config", config)
	require.NoError(l, agent.Start())
	l.Cleanup(func() {
		_ = agent.Process.Signal(os.Interrupt)
		_ = agent.Wait()
	})

	a := &nomadAgent{lab: l, addr: fmt.Sprint("http://127.0.0.1:", httpPort)}
	var err error
	a.admin, err = api.NewClient(&api.Config{Address: a.addr})
	require.NoError(l, err)
	var token *api.ACLToken
	require.Eventually(l, func() bool {
		token, _, err = a.admin.ACLTokens().Bootstrap(nil)
		return err == nil
	}, 2*time.Minute, 100*time.Millisecond)
	a.admin.SetSecretID(token.SecretID)
	require.Eventually(l, func() bool {
		nodes, _, _ := a.admin.Nodes().List(nil)
		return len(nodes) > 0 && nodes[0].Status == api.NodeStatusReady
	}, 2*time.Minute, 100*time.Millisecond)

	page, err := os.ReadFile("../../../doc/guides/clusters.md")
	require.NoError(l, err)
	a.guide = string(page)
	_, block, _ := strings.Cut(a.guide, "```hcl\n")
	a.policy, _, _ = strings.Cut(block, "```")
	return a
}

// token returns the secret of a new token. A lifetime of 0 is unlimited.
func (a *nomadAgent) token(policy string, lifetime time.Duration) string {
	name := fmt.Sprint("policy-", time.Now().UnixNano())
	_, err := a.admin.ACLPolicies().Upsert(&api.ACLPolicy{Name: name, Rules: policy}, nil)
	require.NoError(a, err)
	token, _, err := a.admin.ACLTokens().Create(
		&api.ACLToken{Type: "client", Policies: []string{name}, ExpirationTTL: lifetime}, nil)
	require.NoError(a, err)
	return token.SecretID
}

// tokenWithout returns a token with the policy of the manual, from which one piece is cut.
func (a *nomadAgent) tokenWithout(piece string) string {
	require.Contains(a, a.policy, piece)
	return a.token(strings.Replace(a.policy, piece, "", 1), 0)
}

// use sets the environment of the next commands. Later variables override earlier ones.
func (a *nomadAgent) use(token string, more ...string) {
	a.env = []string{"NOMAD_ADDR=" + a.addr, "NOMAD_TOKEN=" + token, "NOMAD_NAMESPACE=", "NOMAD_REGION="}
	a.env = append(a.env, more...)
}

func (a *nomadAgent) jobsAndVariables() [2]int {
	everywhere := &api.QueryOptions{Namespace: api.AllNamespacesNamespace}
	jobs, _, err := a.admin.Jobs().List(everywhere)
	require.NoError(a, err)
	variables, _, err := a.admin.Variables().List(everywhere)
	require.NoError(a, err)
	return [2]int{len(jobs), len(variables)}
}

// refused starts a network, which must fail and leave nothing. It returns the output without "hint: ".
func (a *nomadAgent) refused(flags string) string {
	a.Helper()
	out := a.fails(exitFailed, "start-network --on nomad --timeout 2m "+flags)
	assert.NotContains(a, out, "may still have")
	assert.Zero(a, a.jobsAndVariables(), out)
	assert.NoDirExists(a, filepath.Join(a.dir, a.name), out)
	return strings.ReplaceAll(out, "hint: ", "")
}

func (a *nomadAgent) weakTokensLeaveNothing() {
	const lacks, invalid = "lacks a permission", "has expired or is unknown"
	for _, test := range []struct{ token, want string }{
		{a.token(a.policy, time.Millisecond), invalid},
		{"", "is not set"},
		{"00000000-0000-0000-0000-000000000001", invalid},
		{a.tokenWithout(`"submit-job", `), lacks},
		{a.tokenWithout(`, "read-job"`), lacks},
		{a.tokenWithout(`"write", `), lacks},
		{a.tokenWithout(`"read", `), lacks},
		{a.tokenWithout(`, "destroy"`), lacks},
		{a.tokenWithout(`, "read", "destroy"`), lacks},
		{a.token(strings.Replace(a.policy, "default", "team", 1), 0), lacks},
		{a.token(`namespace "default" { policy = "write" }`, 0), lacks},
	} {
		a.use(test.token)
		out := a.refused("--hosts 1 --node-pool lab")
		assert.Contains(a, out, "NOMAD_TOKEN "+test.want)
		assert.Contains(a, out, a.policy)
	}
	a.do("stop-network --all")
}

func (a *nomadAgent) impossibleJobsLeaveNothing() {
	a.use(a.token(a.policy, 0))
	assert.Contains(a, a.refused("--hosts 1"), `the node pool "default" has no host`)
	assert.Contains(a, a.refused("--hosts 1 --node-pool other"),
		fmt.Sprintf("HTTP 500: job \"gossip-%s\" is in nonexistent node pool \"other\"\n", a.name))
	assert.Contains(a, a.refused("--hosts 2 --node-pool lab"), `"distinct_hosts"`)
	a.use(a.token(strings.Replace(a.policy, "default", "other", 1), 0), "NOMAD_NAMESPACE=other")
	assert.Contains(a, a.refused("--hosts 1 --node-pool lab"), "set NOMAD_NAMESPACE")
}

func (a *nomadAgent) networkRunsWithDocumentedPolicy() {
	token := a.token(a.policy, 0)
	a.use(token, "NOMAD_ADDR="+a.lossyProxy())
	a.start("circular -n 4 --on nomad --hosts 1 --node-pool lab --timeout 2m")
	a.do("send-message 1 hello --wait")

	a.use("")
	assert.Contains(a, a.fails(exitFailed, "stop-network"), "NOMAD_TOKEN is not set")
	assert.Equal(a, [2]int{1, 1}, a.jobsAndVariables())
	assert.Equal(a, "true", a.field("list-networks", "networks.0.holds_hosts"))

	a.use(token)
	a.do("stop-network")
	assert.Zero(a, a.jobsAndVariables())
	a.awaitProcesses(0)
}

func (a *nomadAgent) killedSliceComesBack() {
	a.use(a.token(a.policy, 0))
	a.start("line -n 2 --on nomad --hosts 1 --node-pool lab --timeout 2m")

	// Without a second host, the network dies with the slice. Its logs must survive the stop.
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", a.node(1).PID))
	require.NoError(a, err)
	_, parent, _ := strings.Cut(string(status), "PPid:")
	var slicePID int
	_, err = fmt.Sscan(parent, &slicePID)
	require.NoError(a, err)
	require.Greater(a, slicePID, 1)
	require.NoError(a, unix.Kill(slicePID, unix.SIGKILL))
	a.awaitProcesses(0)

	// stop-network waits only a few seconds for the restart, which can take longer on a busy machine.
	network, err := statedir.NetworkDir{Root: a.dir, Network: a.name}.ReadHosts()
	require.NoError(a, err)
	testenv.Until(a.T, func() error {
		conn, err := net.Dial("tcp", network.Hosts[0].Addr)
		if err != nil {
			return err
		}
		return conn.Close()
	})

	assert.NotContains(a, a.do("stop-network"), "warning")
	assert.Zero(a, a.jobsAndVariables())
	assert.Contains(a, a.do("logs 2"), "node started")
}

// sweepRecipeRunsTwice follows the guide with two shards. The second sweep must not merge the parts of the first.
func (a *nomadAgent) sweepRecipeRunsTwice() {
	recipe := regexp.MustCompile("```sh\n([^`]*job=sweep[^`]*)```").FindStringSubmatch(a.guide)
	require.NotNil(a, recipe)
	script := strings.NewReplacer("40", "2", `type = "batch"`, `type = "batch"`+"\n"+`node_pool = "lab"`).
		Replace(recipe[1])
	a.use(a.token(a.policy, 0), "PATH="+filepath.Dir(a.program)+":"+os.Getenv("PATH"))
	dir := a.TempDir()

	for _, seed := range []string{"1", "2"} {
		scenario := []byte("num-nodes = 10\nseed = " + seed)
		require.NoError(a, os.WriteFile(filepath.Join(dir, "sweep.toml"), scenario, 0o600))
		shell := exec.CommandContext(testenv.Patience(a.T), "sh", "-c", script+"gossip simulate --merge part*.json")
		shell.Dir = dir
		shell.Env = append(os.Environ(), a.env...)
		out, err := shell.CombinedOutput()
		require.NoError(a, err, "%s", out)
		assert.Contains(a, string(out), ", seed "+seed+"\n")
	}
}

// lossyProxy returns the address of a proxy that passes each request on, but closes the connection instead of
// replying to the first request of each kind.
func (a *nomadAgent) lossyProxy() string {
	target, err := url.Parse(a.addr)
	require.NoError(a, err)
	proxy := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(target) }}
	var seen sync.Map
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		query := r.URL.Query()
		kind := r.Method + r.URL.Path + query.Get("purge") + query.Get("cas")
		if _, isRepeated := seen.LoadOrStore(kind, true); !isRepeated {
			proxy.ServeHTTP(httptest.NewRecorder(), r)
			panic(http.ErrAbortHandler)
		}
		proxy.ServeHTTP(w, r)
	}))
	a.Cleanup(server.Close)
	return server.URL
}
