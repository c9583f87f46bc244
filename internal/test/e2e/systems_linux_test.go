package e2e

import (
	"fmt"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/test/testenv"
)

// identifiesCallers is the reason for testenv.NeedLinux in the tests of what other users may do.
const identifiesCallers = "identifies the user at the other end of a connection"

// TestSystems runs the program in namespaces and under limits, as containers, WSL and shared machines have them.
func TestSystems(t *testing.T) {
	t.Parallel()
	for name, test := range testenv.SampleByName(6, map[string]func(*lab){
		"a look from another namespace": (*lab).lookFromAnotherNamespace,
		"an unmapped user":              (*lab).unmappedUser,
		"signals are refused":           (*lab).signalsAreRefused,
		"a soft limit on processes":     (*lab).softProcessLimit,
		"a caller in another kernel":    (*lab).foreignCaller,
		"GOSSIP_OPEN has limits":        (*lab).openVariableHasLimits,
	}) {
		sub(t, name, test)
	}
}

// under returns the lab with a wrapper around its commands. It skips the test if the wrapper does not work here.
func (l *lab) under(wrapper ...string) *lab {
	l.needRoot()
	if out, err := exec.Command(wrapper[0], append(wrapper[1:], "true")...).CombinedOutput(); err != nil {
		l.Skipf("%s: %v: %s", wrapper, err, out)
	}
	wrapped := *l
	wrapped.wrapper = wrapper
	return &wrapped
}

// asNobody gives the state directory to another user, and returns the lab with commands of that user.
func (l *lab) asNobody(wrapper ...string) *lab {
	other := l.under(append([]string{"setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"}, wrapper...)...)
	other.program = copyOfProgram(l.T)
	require.NoError(l, os.Chmod(filepath.Dir(l.dir), 0o755))
	shell(l.T, "/", "chown", "-R", strconv.Itoa(nobody), l.dir)
	return other
}

func (l *lab) lookFromAnotherNamespace() {
	container := l.under("unshare", "--pid", "--fork", "--mount-proc")
	l.start("line -n 2 --durable")
	for _, line := range []string{"list-nodes", "stop-network", "stop-network --forget", "fault crash 2"} {
		assert.Contains(l, container.fails(1, line), "it runs in another container", line)
	}
	assert.Contains(l, container.fails(11, "start-network --ports-origin 0"), "it runs in another container")
	assert.Equal(l, "elsewhere", container.field("list-networks", "networks.0.state"))
	assert.Contains(l, container.do("logs 1"), "node=1")
	offline := l.under("unshare", "--net", "sh", "-c", `ip link set lo up && exec "$@"`, "sh")
	assert.Contains(l, offline.fails(1, "restart-node 2"), "they run in another network namespace")
	l.do("send-message 1 hello --wait")
	l.do("stop-network")
	assert.Zero(l, l.processes())

	container.start("line -n 2") // the nodes end with the first process of the namespace
	assert.Contains(l, l.fails(10, "list-nodes"), "its processes have exited")
}

// Without a map, every user has the overflow ID, so the node could not tell its owner from others.
func (l *lab) unmappedUser() {
	unmapped := l.under("unshare", "--user")
	unmapped.start("line -n 2 --open=false")
	assert.Contains(l, l.say(2, "/PEERS\n"), "needs TLS")
	assert.Contains(l, unmapped.do("send-message 1 hello --wait"), "2 of 2")
	unmapped.do("stop-network")

	testenv.NeedLinux(l, identifiesCallers)
	l.under("unshare", "--map-root-user").start("line -n 2")
	assert.Contains(l, l.sayAsNobody(2, "/PEERS:"), "permission denied")
	assert.Contains(l, l.say(2, "/PEERS:"), "Gossip-Node-1")
}

func (l *lab) signalsAreRefused() {
	l.needRoot()
	l.start("line -n 2")
	other := l.asNobody()
	for _, line := range []string{"fault crash 2", "fault pause 2"} {
		assert.Regexp(l, `^error: nothing was changed: send a signal to node 2 \(process \d+\): operation not permitted`,
			other.fails(1, line))
	}
	assert.Empty(l, l.network().Record().Faults)
	testenv.NeedLinux(l, identifiesCallers) // elsewhere these nodes are open, so anyone can ask them to stop
	assert.Contains(l, other.fails(1, "stop-network"), "operation not permitted")
	assert.Equal(l, 2, l.processes())
}

func (l *lab) softProcessLimit() {
	testenv.NeedLinux(l, "counts threads against the limit on processes")
	said := l.asNobody("prlimit", "--nproc=500:").fails(2, "start-network -n 100 --ports-origin 0")
	assert.Contains(l, said, "needs about 900 processes and threads, but the limit is 500\nhint: ")
}

func (l *lab) openVariableHasLimits() {
	testenv.NeedLinux(l, identifiesCallers)
	l.needRoot()
	l.start("line -n 2 --durable")
	l.env = []string{"GOSSIP_OPEN=1"}
	l.do("restart-node 2")
	assert.Contains(l, l.sayAsNobody(2, "/PEERS:"), "permission denied", "a node has the setting of its network")
	l.do("stop-network")
	for _, step := range [][2]string{{"", "denied"}, {"--open", "Node-1"}, {"", "Node-1"}, {"--open=false", "denied"}} {
		l.do("start-network --resume --ports-origin 0 " + step[0])
		assert.Contains(l, l.sayAsNobody(2, "/PEERS:"), step[1], "only the flag changes a saved setting")
		l.do("stop-network")
	}

	l.start("line -n 2 --open=false")
	assert.Contains(l, l.sayAsNobody(2, "/PEERS:"), "permission denied", "the flag has precedence")
	l.do("stop-network")
	l.start("line -n 2 --host 0.0.0.0")
	assert.NotEmpty(l, l.network().Record().KeyFile, "beyond loopback the variable does not turn off TLS")

	l.env = []string{"GOSSIP_OPEN=yes"}
	assert.Contains(l, l.fails(2, "compare"), `GOSSIP_OPEN must be 1 or 0, not "yes"`)
}

// mirroredLoopback connects two new network namespaces so that the second reaches 127.0.0.1 of the first, as
// Windows reaches that of WSL 2 in its mirrored mode. It returns a wrapper for each.
func (l *lab) mirroredLoopback() (linux, windows []string) {
	l.under("unshare", "--net", "sh", "-c", "ip link add one type veth peer name two") // else the test is skipped
	hold := func() (pid int, wrapper []string) {
		holder := exec.CommandContext(l.Context(), "sleep", "600")
		holder.SysProcAttr = &unix.SysProcAttr{Cloneflags: unix.CLONE_NEWNET}
		require.NoError(l, holder.Start())
		l.Cleanup(func() { _ = holder.Wait() })
		return holder.Process.Pid, []string{"nsenter", fmt.Sprintf("--net=/proc/%d/ns/net", holder.Process.Pid)}
	}
	_, linux = hold()
	pid, windows := hold()
	const routeLoopback = "echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet; "
	shell(l.T, "/", append(linux, "sh", "-ec", routeLoopback+fmt.Sprintf(`ip link set lo up
		ip link add loopback0 type veth peer name host netns %d; ip link set loopback0 up
		ip route add 127.0.0.9 dev loopback0 table local`, pid))...)
	shell(l.T, "/", append(windows, "sh", "-ec",
		routeLoopback+"ip address add 127.0.0.9/8 dev host scope global; ip link set host up")...)
	return linux, windows
}

func (l *lab) foreignCaller() {
	testenv.NeedLinux(l, identifiesCallers)
	linux, windows := l.mirroredLoopback()
	wsl := l.under(linux...)
	firstLine := func(addr, request string) string {
		host, port, _ := net.SplitHostPort(addr)
		return strings.TrimSpace(shell(l.T, "/", append(windows, "timeout", "60", "bash", "-c",
			`exec 3<>/dev/tcp/$0/$1; printf %s "$2" >&3; head -n 1 <&3`, host, port, request)...))
	}

	ui := wsl.command("ui --no-browser")
	page, err := url.Parse(startServer(l.T, ui))
	require.NoError(l, err)
	defer func() {
		assert.NoError(l, ui.Process.Signal(os.Interrupt))
		assert.NoError(l, ui.Wait())
	}()
	get := "GET %s HTTP/1.1\r\nHost: " + page.Host + "\r\n\r\n"
	assert.Equal(l, "HTTP/1.1 303 See Other", firstLine(page.Host, fmt.Sprintf(get, page.RequestURI())))
	assert.Equal(l, "HTTP/1.1 401 Unauthorized", firstLine(page.Host, fmt.Sprintf(get, "/")))

	wsl.start("line -n 2")
	for _, request := range []string{"/PEERS:\n", "/GET:all|all\n", "/OPEN:{}\n"} {
		assert.Regexp(l, `^{"error":"permission denied: the kernel cannot identify this caller.*--open`,
			firstLine(l.node(1).Addr, request))
	}
	wsl.await("logs 1", "refused a caller that the kernel cannot identify")
	assert.NotContains(l, wsl.do("logs 1"), "hung up")
	wsl.do("stop-network")
	wsl.start("line -n 2 --open")
	assert.Contains(l, firstLine(l.node(1).Addr, "/PEERS:\n"), "Gossip-Node-2")
	wsl.do("stop-network")
}
