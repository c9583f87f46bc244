package e2e

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/core/wire"
	"gossip/internal/real/proc"
	"gossip/internal/test/testenv"
)

// TestTrust checks the guarantees of doc/reference/security.md with real processes.
func TestTrust(t *testing.T) {
	t.Parallel()
	for name, test := range testenv.SampleByName(6, map[string]func(*lab){
		"another user tries every verb": (*lab).strangerTriesEveryVerb,
		"another user takes a port":     (*lab).strangerTakesAPort,
		"root uses another's network":   (*lab).rootUsesAnothersNetwork,
		"forged relays":                 (*lab).forgedRelays,
		"few files":                     (*lab).fewFiles,
		"a peer lies":                   (*lab).peerLies,
		"the key of datagrams":          (*lab).keyStaysSecret,
		"two texts":                     (*lab).twoTexts,
		"the clock is set back":         (*lab).clockIsSetBack,
		"the accepting node is killed":  (*lab).acceptingNodeIsKilled,
		"all are killed":                (*lab).allAreKilled,
	}) {
		sub(t, name, test)
	}
}

const nobody = 65534

func (l *lab) sayAsNobody(id int, line string) string {
	_, port, _ := net.SplitHostPort(l.node(id).Addr)
	cmd := exec.Command("bash", "-c", `exec 3<>/dev/tcp/127.0.0.1/$0; echo "$1" >&3; head -n 1 <&3`,
		port, line)
	cmd.Dir = "/"
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
	answer, _ := cmd.Output() // the node may reset the connection
	return string(answer)
}

// everyVerb returns requests that node 2 of a line would carry out for its owner. The first is /NEW.
func (l *lab) everyVerb() []string {
	return []string{"/NEW:1|x", `/POST:{"text":"x"}`, `/RELAY:1|["x_7", [1]]`, "/GET:all|all",
		"/PEERS:", "/REMOVE:1", "/HELP:", "/OPEN:{}", "/STATUS:", "/MESSAGES:all",
		`/CONNECT:{"id":1,"addr":"127.0.0.1:1"}`, "/REPLACE:[]", "/READY:{}", "/MEMBERS:", "/SAMPLE:",
		"/AWAIT:{}", "/TRACE:{}", "/DELIVERIES:{}", "/WATCH:{}", l.openAs(1),
		`/WRITE:{"writes":[{"op":"set","key":"x"}]}`, "/READ:{}", `/INPUT:{"input":1}`,
		`/PUBLISH:{"text":"x","topic":"t"}`, `/SUBSCRIBE:{"topics":["t"]}`, `/UNSUBSCRIBE:{"topics":["t"]}`,
		`/URGENT:{"text":"x"}`,
		`/TAG:{"tags":["a=b"]}`, `/UNTAG:{"names":["a"]}`,
		`/LOCATE:{"keys":["x"]}`, "/RING:{}", `/EVICT:{"id":1}`, "/DEFLATE:1|x",
		fmt.Sprintf(`/STOP:{"run":%q}`, l.network().Record().StartID)}
}

func (l *lab) openAs(peer int) string {
	return fmt.Sprintf(`/OPEN:{"peer":%d,"network":%q,"run":%q}`, peer, l.name, l.network().Record().StartID)
}

func (l *lab) strangerTriesEveryVerb() {
	testenv.NeedLinux(l, identifiesCallers)
	l.needRoot()
	l.start("line -n 2")
	before := l.status(2)
	verbs := regexp.MustCompile(`/[A-Z]+`).FindAllString(l.say(2, "/which:"), -1)
	require.NotEmpty(l, verbs)
	for _, verb := range verbs {
		require.Contains(l, strings.Join(l.everyVerb(), " "), verb+":")
	}
	for _, line := range l.everyVerb() {
		assert.Contains(l, l.sayAsNobody(2, line), `{"error":"permission denied: without --open, a node serves only the user`, line)
	}
	assert.Equal(l, before.Peers, l.status(2).Peers)
	assert.Zero(l, l.status(2).Messages)

	l.do("stop-network")
	l.start("line -n 2 --open")
	assert.Contains(l, l.sayAsNobody(2, "/PEERS:"), "Gossip-Node-1")
}

// Node 1 dials the port of node 2, which is dead.
func (l *lab) strangerTakesAPort() {
	testenv.NeedLinux(l, identifiesCallers)
	l.needRoot()
	l.start("line -n 2")
	l.kill(2)
	listener := testenv.Listen(l, l.node(2).Addr)
	defer listener.Close()
	require.NoError(l, listener.(*net.TCPListener).SetDeadline(time.Now().Add(time.Minute)))
	runtime.LockOSThread() // a socket belongs to the file system user of the thread that accepts it
	require.NoError(l, unix.Setfsuid(nobody))
	conn, err := listener.Accept()
	require.NoError(l, errors.Join(err, unix.Setfsuid(0)))
	require.NoError(l, conn.SetDeadline(time.Now().Add(time.Minute)))
	defer conn.Close()
	fmt.Fprintln(conn, `{"node":2}`)
	heard, _ := io.ReadAll(conn)
	assert.NotContains(l, string(heard), "/SYNC")
	assert.Contains(l, l.do("logs 1"), "another user has the port")
}

// Root can change and stop the network, but every file stays with the owner, and no link is followed.
func (l *lab) rootUsesAnothersNetwork() {
	l.needRoot()
	l.start("line -n 2 --durable")
	dir := filepath.Join(l.dir, l.name)
	require.NoError(l, exec.Command("chown", "-R", fmt.Sprint(nobody), dir).Run())

	rootsFile := filepath.Join(l.dir, "of-root")
	require.NoError(l, os.WriteFile(rootsFile, []byte("secret"), 0o600))
	require.NoError(l, os.Symlink(rootsFile, filepath.Join(dir, "network.json.new")))

	const refusal = "belongs to another user (ID 65534)"
	assert.Contains(l, l.fails(1, "restart-node 2"), refusal)
	assert.Contains(l, l.fails(1, "add-node --peers 1"), refusal)
	l.do("fault partition 2")
	l.do("stop-network")
	assert.Contains(l, l.fails(1, "start-network --resume"), refusal)
	assert.Contains(l, l.fails(1, "start-network --ports-origin 0"), refusal)

	ofRoot, err := exec.Command("find", dir, rootsFile, "-user", "root").Output()
	require.NoError(l, err)
	assert.Equal(l, rootsFile+"\n", string(ofRoot))
	content, err := os.ReadFile(rootsFile)
	require.NoError(l, err)
	assert.Equal(l, "secret", string(content))
}

func (l *lab) forgedRelays() {
	l.start("circular -n 3 --store-limit 4MiB")
	assert.Contains(l, l.say(1, `/RELAY:64|["x_7", [`+strings.Repeat("2,3,", 250_000)+"2]]"),
		"the path has 500001")
	assert.Zero(l, l.status(1).Traffic.RelaysSent)
	assert.Contains(l, l.say(1, "/REPLACE:["+strings.Repeat(`{"id":2},`, 99_999)+"{}]"),
		"too many peers (100000)")
	accepted := 0
	for ns := range 170 {
		reply := l.say(1, fmt.Sprintf(`/RELAY:1|["%s_%d", [2]]`, strings.Repeat("x", 512<<10), ns+1))
		if reply == "" {
			accepted++
		} else {
			require.Contains(l, reply, "node 1 is full")
		}
	}
	assert.Equal(l, accepted, l.status(1).Messages, "each relay without an error is stored")
	testenv.Until(l.T, func() error {
		if full := strings.Count(l.do("list-nodes"), "(full)"); full < 3 {
			return fmt.Errorf("%d nodes are full", full)
		}
		return nil
	})
	for id := 1; id <= 3; id++ {
		assert.LessOrEqual(l, l.status(id).StoredBytes, int64(4<<20))
	}
}

func (l *lab) slowReaders() {
	l.start("line -n 1")
	l.say(1, "/OPEN:{}\n"+strings.Repeat("/NEW:1|"+strings.Repeat("x", 1<<20)+"\n", 4)+
		strings.Repeat("/NEW:1|x\n", 50_000))
	require.Equal(l, 50_004, l.status(1).Messages)
	node := l.node(1)
	for range 500 {
		conn := hostile(l.T, node.Addr)
		defer conn.Close()
		fmt.Fprintln(conn, "/MESSAGES:all")
		_, err := conn.Read(make([]byte, 1))
		require.NoError(l, err)
	}
	l.Logf("%d MiB", proc.MemoryOf(node.PID)>>20)
	assert.Less(l, proc.MemoryOf(node.PID), int64(memoryBound))
}

func (l *lab) fewFiles() {
	l.start("line -n 2")
	node := l.node(2)
	for i := range 300 {
		if i == 100 { // fewer than it has open
			require.NoError(l,
				unix.Prlimit(node.PID, unix.RLIMIT_NOFILE, &unix.Rlimit{Cur: 64, Max: 64}, nil))
		}
		conn := hostile(l.T, node.Addr)
		defer conn.Close()
		fmt.Fprintln(conn, "/OPEN:{}")
	}
	l.do("add-node --peers 2")
	l.do("send-message 2 honest --wait")
}

// The test takes the place of node 1. Node 2 asks it first, and needs a message from node 3.
func (l *lab) peerLies() {
	for _, protocol := range []string{"dedup", "plumtree"} {
		l.start("line -n 3 --protocol " + protocol)
		l.kill(1)
		l.do("disconnect 2 3")
		l.do("send-message 3 missed")
		liar := hostile(l.T, l.node(2).Addr)
		defer liar.Close()
		require.NoError(l, liar.SetDeadline(time.Time{}))
		var lies atomic.Int64
		go func() {
			for lines, session := bufio.NewScanner(liar), 0; lines.Scan(); {
				if _, err := fmt.Sscanf(lines.Text(), `/SYNC:{"session":%d`, &session); err == nil {
					lies.Add(1)
					fmt.Fprintf(liar,
						`/SYNC:{"session":%d,"reply":true,"ranges":[{"count":9,"fingerprint":"%032d"}]}`+
							"\n", session, 1)
				}
			}
		}()
		fmt.Fprintln(liar, l.openAs(1)+strings.Repeat("\nbad line", 10_000))
		// The second lie comes when the node has read the first, and so all bad lines.
		require.Eventually(l, func() bool { return lies.Load() >= 2 }, time.Minute, time.Millisecond)
		l.do("connect 2 3")
		l.await("get-messages 2", "missed")
		l.do("stop-network")
		assert.Regexp(l, `"bad line from a peer" repeated=\d{4}`, l.do("logs 2"))
		assert.Less(l, len(l.do("logs 2")), 10_000)
	}
}

func (l *lab) twoTexts() {
	l.start("line -n 4 --durable")
	l.do("disconnect 2 3")
	require.Empty(l, l.say(2, `/RELAY:1|["banana_7", [9, 1]]`)+l.say(3, `/RELAY:1|["apple_7", [9, 4]]`))
	l.do("connect 2 3")
	l.await("get-messages 1", "apple")
	assert.Regexp(l, `two texts.* kept=apple replaced=true`, l.do("logs 2"))
	l.do("disconnect 2 3")
	l.do("disconnect 1 2")
	l.do("restart-node 2")
	assert.Equal(l, `{"apple_7": [[9, 1, 2]]}`+"\n", l.say(2, "/GET:all|all"), "its journal has the winner")
}

// The test leaves the machine's clock alone. It writes the state file as if the clock had been an hour ahead.
func (l *lab) clockIsSetBack() {
	l.start("line -n 1")
	rec, last := l.network().Record(), time.Now().Add(time.Hour).UnixNano()
	rec.BootNS += int64(time.Hour)
	require.NoError(l,
		os.WriteFile(filepath.Join(l.dir, l.name, "network.json"), wire.AppendJSON(nil, rec), 0o600))
	for range 2 {
		l.do("restart-node 1")
		key, err := newLedger().publish(testenv.Patience(l.T), dialNode(l.T, l.network(), 1))
		require.NoError(l, err)
		require.Greater(l, key.Time, last)
		last = key.Time
	}
}

// killUnderLoad kills nodes when each has acknowledged so many messages, and has more under way.
func (l *lab) killUnderLoad(book *ledger, messages int, ids ...int) {
	var streams []*stream
	for _, id := range ids {
		streams = append(streams, book.stream(l.T, l.network(), id, traffic{most: 2 * messages}))
	}
	for _, s := range streams {
		s.mortal = true
		require.Eventually(l, func() bool { return s.count() >= messages }, 2*time.Minute, time.Millisecond)
	}
	l.kill(ids...)
	book.close(l.T)
}

func (l *lab) acceptingNodeIsKilled() {
	for _, i := range testenv.Cases(l, 1, len(reliableProtocols())) {
		row := reliableProtocols()[i]
		sub(l.T, row.Name, func(l *lab) {
			line := "circular -n 3 --protocol " + row.Name
			if row.Name == "serf" {
				line += " --param event_sync=500ms" // the default would delay the last repair by up to 30 s
			}
			l.start(line)
			book := newLedger()
			book.bulky = true
			for kills := 0; len(book.owed()) < 10_000; kills++ {
				require.Less(l, kills, 20, "too few messages have a second holder")
				l.killUnderLoad(book, 1000, 1)
				l.do("restart-node 1")
			}
			book.settle(l.T, l.network())
		})
	}
}

func (l *lab) allAreKilled() {
	protocols := []string{"flood", "antientropy"}
	for _, i := range testenv.Cases(l, 1, len(protocols)) {
		protocol := protocols[i]
		sub(l.T, protocol, func(l *lab) {
			l.start("circular -n 4 --durable --protocol " + protocol)
			l.do("connect 1 3")
			book, before, random := newLedger(), l.picture(), rand.New(rand.NewPCG(1, 1))
			book.bulky = true
			for id := 1; id <= 4; id++ {
				path := l.network().JournalPath(id)
				l.killUnderLoad(book, 200, 1, 2, 3, 4)
				info, err := os.Stat(path)
				require.NoError(l, err)
				require.NoError(l, os.Truncate(path, random.Int64N(info.Size())))
				assert.Contains(l, l.do("start-network --resume --seed 1"),
					fmt.Sprintf("journal of Gossip-Node-%d was damaged", id))
				book.settle(l.T, l.network())
			}
			assert.Equal(l, before, l.picture())
		})
	}
}
