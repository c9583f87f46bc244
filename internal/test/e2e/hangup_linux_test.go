package e2e

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/core/wire"
	"gossip/internal/test/testenv"
)

// TestLongCallersThatHangUp sends requests as the ancestor's client does: it closes without reading a reply.
func TestLongCallersThatHangUp(t *testing.T) {
	testenv.Long(t)
	testenv.NeedLinux(t, identifiesCallers)
	t.Parallel()
	for kernel, start := range kernels() {
		sub(t, "the dead are removed on "+kernel, func(l *lab) { l.theDeadAreRemoved(start) })
		sub(t, "another user cuts nothing on "+kernel, func(l *lab) { l.strangerHangsUp(start) })
	}
	sub(t, "a late node", (*lab).nodeIsLate)
}

// kernels returns a function that starts a network for each kind of kernel.
func kernels() map[string]func(*lab, string) {
	return map[string]func(*lab, string){
		"this kernel":   func(l *lab, args string) { l.start(args) },
		"an old kernel": (*lab).startOnOldKernel,
	}
}

// startOnOldKernel starts a network whose nodes are told that the kernel is Linux 2.6. So they cannot identify
// any caller that has closed its socket.
func (l *lab) startOnOldKernel(args string) {
	const uname26 = 0x20000 // see personality(2)
	cmd, failure := l.command("start-network --ports-origin 0 "+args), make(chan error)
	go func() {
		runtime.LockOSThread() // and never unlocked, so that the thread ends with the goroutine
		if _, _, errno := unix.RawSyscall(unix.SYS_PERSONALITY, uname26, 0, 0); errno != 0 {
			failure <- errno
			return
		}
		failure <- cmd.Run()
	}()
	require.NoError(l, <-failure)
}

func (l *lab) ancestor(id int) ancestorClient { return ancestorClient{l.T, l.node(id).Addr} }

// noMessageIsLost sends 400 pairs of messages with the highest relay limit, among many cheap ones. Each of them
// travels around the ring 64 times.
func (l *lab) noMessageIsLost(start func(*lab, string)) {
	start(l, "circular -n 4")
	client, sent := l.ancestor(1), 0
	sendPairs := func(pairs, relays int) {
		for range pairs {
			client.sendMessage(fmt.Sprint("new ", sent), relays)
			client.relay(fmt.Sprint("relayed ", sent, "_", time.Now().UnixNano()), relays, 2)
			sent += 2
		}
	}
	sendPairs(400, 1)
	sendPairs(400, 64)
	for range 5000 {
		client.sendMessage(fmt.Sprint("burst ", sent), 1)
		sent++
	}
	for _, id := range []int{1, 3} {
		l.awaitStatus(id, fmt.Sprint(sent, " messages"), func(s wire.Status) bool {
			require.Zero(l, s.Refused)
			return s.Messages == sent
		})
	}
	assert.NotContains(l, l.do("list-nodes"), "--open")
}

func (l *lab) theDeadAreRemoved(start func(*lab, string)) {
	const nodes = 12
	start(l, fmt.Sprint("full -n ", nodes))
	all := l.network().Record().Nodes
	for victim := nodes; victim > 1; victim-- {
		require.NoError(l, unix.Kill(all[victim-1].PID, unix.SIGTERM))
		for id := 1; id < victim; id++ {
			ancestorClient{l.T, all[id-1].Addr}.removePeer(victim)
		}
		for id := 1; id < victim; id++ {
			l.awaitStatus(id, "rid of the dead", func(s wire.Status) bool {
				return len(s.Peers) == victim-2 && s.Refused == wire.Refused{}
			})
		}
	}
}

// A node that is 40 ms late cannot identify a caller that has hung up. Only then may it refuse the request, and it
// must count it. The node is paused meanwhile, so that each caller has hung up before it is accepted: if both happen
// at the same moment, the kernel can forget the caller at once.
func TestTheOwnerRemovesLivingPeersAndHangsUp(t *testing.T) {
	testenv.NeedLinux(t, identifiesCallers)
	var system unix.Utsname
	require.NoError(t, unix.Uname(&system))
	version := make([]int, 2)
	_, _ = fmt.Sscanf(unix.ByteSliceToString(system.Release[:]), "%d.%d", &version[0], &version[1])
	if slices.Compare(version, []int{6, 17}) < 0 {
		t.Skip("before Linux 6.17 the kernel forgets the user of a closed socket")
	}
	l := newLab(t)
	const nodes = 21 // 420 requests
	l.start(fmt.Sprint("full -n ", nodes))
	flawless := 0
	for _, node := range l.network().Record().Nodes {
		require.NoError(t, unix.Kill(node.PID, unix.SIGSTOP))
		start := time.Now()
		for peer := 1; peer <= nodes; peer++ {
			if peer != node.ID {
				ancestorClient{t, node.Addr}.removePeer(peer)
			}
		}
		require.NoError(t, unix.Kill(node.PID, unix.SIGCONT))
		l.awaitStatus(node.ID, "every request carried out or counted", func(s wire.Status) bool {
			return int64(len(s.Peers)) == s.Refused.Unidentified
		})
		if took := time.Since(start); l.status(node.ID).Refused.Unidentified > 0 {
			assert.Greater(t, took, 30*time.Millisecond, "node %d refused a request that it got in time", node.ID)
		} else {
			flawless++
		}
	}
	assert.Positive(t, flawless)
}

func (l *lab) strangerHangsUp(start func(*lab, string)) {
	l.needRoot()
	start(l, "line -n 2")
	before := l.status(2)
	_, port, _ := net.SplitHostPort(l.node(2).Addr)
	const each = 100
	lines := slices.Repeat([]string{"/REMOVE:1", "/GET:all|all", "/REPLACE:[]",
		fmt.Sprintf(`/STOP:{"run":%q}`, before.StartID)}, each)
	const script = `for line; do echo "$line" >/dev/tcp/127.0.0.1/$0; done; true`
	cmd := exec.Command("bash", append([]string{"-c", "trap '' PIPE; " + script, port}, lines...)...)
	cmd.Dir = "/"
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
	require.NoError(l, cmd.Run())
	l.awaitStatus(2, "all refused", func(s wire.Status) bool {
		return s.Refused.OtherUsers+s.Refused.Unidentified == int64(len(lines))
	})
	assert.Equal(l, before.Peers, l.status(2).Peers)
	assert.Regexp(l, `(?s)Refused by node 2: .*hint: start-network --open`, l.do("list-nodes"))
}

// nodeIsLate pauses a node until the kernel has forgotten who its callers were.
func (l *lab) nodeIsLate() {
	l.start("line -n 2")
	before, ancestor := l.status(2), l.ancestor(2)
	l.do("fault pause 2")
	for _, line := range slices.Backward(l.everyVerb()) {
		ancestor.tell(line + "\n")
	}
	l.awaitForgottenCallers(ancestor.addr)
	l.do("heal")

	const served = 4 // /NEW, /RELAY, and the two /OPEN, which ask for nothing
	refused := len(l.everyVerb()) - served
	l.awaitField("list-nodes", "nodes.*.refused.unidentified", fmt.Sprint("0,", refused))
	l.awaitField("list-nodes", "nodes.1.messages", "2")
	assert.Contains(l, strings.Join(strings.Fields(l.do("list-nodes")), " "), fmt.Sprintf(
		"Refused by node 2: %d requests from callers that disconnected before they were identified, "+
			"or are unknown to the kernel hint: start-network --open", refused))
	l.await("logs 2", "requires the caller to wait")
	l.await("logs 2", "refused to remove a living peer")
	assert.Equal(l, before.Peers, l.status(2).Peers)
}

// awaitForgottenCallers waits until no connection to an address is in the state FIN_WAIT1.
func (l *lab) awaitForgottenCallers(addr string) {
	_, digits, _ := net.SplitHostPort(addr)
	port, err := strconv.Atoi(digits)
	require.NoError(l, err)
	closing := regexp.MustCompile(fmt.Sprintf(`:%04X 04 `, port))
	testenv.Until(l.T, func() error {
		sockets, err := os.ReadFile("/proc/net/tcp")
		if err == nil && closing.Match(sockets) {
			err = fmt.Errorf("a connection to %s is still closing", addr)
		}
		return err
	})
}
