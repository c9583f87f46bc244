package node

import (
	"fmt"
	"log/slog"
	"net"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/plugin/catalog"
	"gossip/internal/plugin/membership/view"
	"gossip/internal/test/memnet"
	"gossip/internal/test/testenv"
)

// asMember gives a node a membership with a period, and no UDP.
func asMember(t testing.TB, membership, period string) func(*Config) {
	protocol, err := catalog.NewProtocolOver(membership, "", map[string]string{"interval": period})
	require.NoError(t, err)
	return func(c *Config) { c.Protocol = protocol }
}

// withStrayUDP gives a node a socket at another port than its own, so that no datagram of others reaches it.
func withStrayUDP(t *testing.T) func(*Config) {
	return func(c *Config) {
		c.Datagrams = mute{must(net.ListenPacket("udp", "127.0.0.1:0"))(t)}
		c.Key = []byte("the key of this test")
	}
}

type mute struct{ net.PacketConn }

func (mute) WriteTo(b []byte, _ net.Addr) (int, error) { return len(b), nil }

// withBlockedUDP gives a node a fake socket that neither sends nor receives anything.
func withBlockedUDP(c *Config) {
	c.Datagrams = blocked{closed: make(chan struct{})}
	c.Key = []byte("the key of this test")
}

type blocked struct {
	mute
	closed chan struct{}
}

func (b blocked) ReadFrom([]byte) (int, net.Addr, error) {
	<-b.closed
	return 0, nil, net.ErrClosed
}

func (b blocked) Close() error {
	close(b.closed)
	return nil
}

// believes waits until a node considers a member something.
func (nw *network) believes(node, member int, state string) {
	nw.t.Helper()
	c := nw.client(node)
	testenv.Until(nw.t, func() error {
		reply, err := c.Members(ctx(nw.t))
		isSo := func(m wire.Member) bool { return m.ID == member && m.State == state }
		if !slices.ContainsFunc(reply.Members, isSo) {
			return fmt.Errorf("node %d does not consider %d %s: %v, %v", node, member, state, reply, err)
		}
		return nil
	})
}

// chain is nodes that know only the one before them.
func chain() map[int][]int { return map[int][]int{1: {}, 2: {1}, 3: {2}, 4: {3}} }

func TestOneContactIsEnoughToJoin(t *testing.T) {
	t.Parallel()
	for _, m := range catalog.Memberships()[1:] {
		t.Run(m.Name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T) {
				nw := start(t, chain(), asMember(t, m.Name, "200ms"))
				nw.believes(1, 4, "alive")
				nw.believes(4, 1, "alive")
				nw.publish(1, "hello")
				nw.holds(1)
				assert.Contains(t, talk(t, nw.nodes[1].addr, "/REMOVE:2\n"), "membership protocol chooses them")
			})
		})
	}
}

func TestSwimWhereUDPDoesNotPass(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		var log logText
		nw := start(t, chain(), asMember(t, "swim", "200ms"), withBlockedUDP, log.config)
		log.await(t, `cause="only TCP"`)
		nw.believes(1, 4, "alive")
		nw.publish(4, "hello")
		nw.holds(1)
	})
}

func TestRawDatagramsArrive(t *testing.T) {
	t.Parallel()
	conn := newRawDatagrams(must(net.ListenPacket("udp", "127.0.0.1:0"))(t))
	defer conn.Close()
	require.NoError(t, conn.SetDeadline(time.Now().Add(testTimeout)))
	must(conn.WriteTo([]byte("ping"), conn.LocalAddr()))(t)
	buffer := make([]byte, 10)
	size, _, err := conn.ReadFrom(buffer)
	require.NoError(t, err)
	assert.Equal(t, "ping", string(buffer[:size]))
}

func TestOnlySignedDatagramsCount(t *testing.T) {
	t.Parallel()
	onRealSockets(t, func(t *testing.T) {
		refusedDials := func(c *Config) { c.Dial = new(memnet.Network).Dial } // node 2 does not run
		nw := launch(t, map[int][]int{1: {2}}, asMember(t, "swim", "1h"), withStrayUDP(t), refusedDials)
		nw.believes(1, 2, "alive")
		node := nw.nodes[1].node
		sign := func(c Config, to gossip.NodeID, body string) []byte {
			return append(c.header(2, to, time.Duration(time.Now().Add(time.Second).UnixNano()), []byte(body)),
				body...)
		}
		const goodbye = "/AT:\n/NEWS:[0,[2,3,0,0]]\n"
		otherKey, otherRun := node.cfg, node.cfg
		otherKey.Key, otherRun.StartID = []byte("a guess"), "run-2"
		for _, forged := range [][]byte{
			nil, []byte(goodbye), []byte("/FROM:2,\n" + goodbye), sign(otherKey, 1, goodbye),
			sign(otherRun, 1, goodbye),
			sign(node.cfg, 3, goodbye), append(sign(node.cfg, 1, ""), goodbye...),
		} {
			assert.ErrorContains(t, node.receiveDatagram(forged), "not signed", "%q", forged)
		}
		for body, want := range map[string]string{
			"/AT:\n/NEWS:[0,[5000,0,0,0]]\n":     "IDs must be 1 to",
			"/AT:\n/NEWS:[0,[2,4,0,0]]\n":        "/NEWS takes",
			"/AT:3=192.0.2.1:53\n/NEWS:[0]\n":    "is not a loopback address",
			"/AT:5000=127.0.0.1:1\n/NEWS:[0]\n":  "expected ID=HOST:PORT",
			"/AT:\n/RELAY:1|[\"text_7\", [2]]\n": "must be sent over a link",
		} {
			if node.cfg.Open && strings.Contains(want, "loopback") {
				continue // an open node may have peers on other machines
			}
			assert.ErrorContains(t, node.receiveDatagram(sign(node.cfg, 1, body)), want)
		}
		replayed := append(node.cfg.header(2, 1, time.Second, []byte(goodbye)), goodbye...)
		assert.NoError(t, node.receiveDatagram(replayed))
		nw.believes(1, 2, "alive")

		conn := must(net.Dial("udp", node.cfg.Datagrams.LocalAddr().String()))(t)
		defer conn.Close()
		must(conn.Write(sign(node.cfg, 1, goodbye)))(t)
		nw.believes(1, 2, "left")
	})
}

// driverAmong returns the driver of a node with contacts, whose links never come up.
func driverAmong(t testing.TB, contacts int) *driver {
	cfg := testConfig()
	cfg.ID, cfg.MaxNodes, cfg.Log = 1, 20_000, slog.New(slog.DiscardHandler)
	asMember(t, "swim", "1h")(&cfg)
	d, err := newDriver(cfg)
	require.NoError(t, err)
	d.alarm, d.overlay.dial = time.NewTimer(time.Hour), func(*link, string) {}
	var peers []wire.Peer
	for id := 2; id < 2+contacts; id++ {
		peers = append(peers, wire.Peer{ID: id, Addr: fmt.Sprint("127.0.0.1:", id)})
	}
	d.join(peers)
	return d
}

func TestHearsayOnlyFillsGapsInTheDirectory(t *testing.T) {
	t.Parallel()
	d := driverAmong(t, 2)
	require.NoError(t, d.learnAddresses(2, []byte("2=127.0.0.1:20 3=127.0.0.1:30 4=127.0.0.1:40")))
	addresses := func() []string { return []string{d.addrOf(2), d.addrOf(3), d.addrOf(4)} }
	assert.Equal(t, []string{"127.0.0.1:20", "127.0.0.1:3", "127.0.0.1:40"}, addresses())
	d.sweep()
	assert.Equal(t, []string{"127.0.0.1:20", "127.0.0.1:3", ""}, addresses(), "node 4 is no member")
}

// BenchmarkMemberMemory measures what a node of swim keeps for each other member: at first, and after each
// has had a new incarnation.
func BenchmarkMemberMemory(b *testing.B) {
	for _, members := range []int{1000, 10_000} {
		b.Run(fmt.Sprint(members), func(b *testing.B) {
			for b.Loop() {
				empty := heap()
				alone := driverAmong(b, 0)
				before := 2*heap() - empty // with what the next node needs without members
				d := driverAmong(b, members)
				b.ReportMetric(float64(heap()-before)/float64(members), "B/idle-member")
				for id := range gossip.NodeID(members) {
					news := &gossip.MemberPacket{List: []gossip.Descriptor{{ID: id + 2, Number: 1}}}
					p := gossip.Packet{Kind: view.News, Control: &gossip.Control{Members: news}}
					require.NoError(b, d.receivePacket(2, p))
				}
				b.ReportMetric(float64(heap()-before)/float64(members), "B/changed-member")
				runtime.KeepAlive([]*driver{alone, d})
			}
		})
	}
}
