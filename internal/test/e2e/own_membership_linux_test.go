package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
	"gossip/internal/test/testenv"
)

// TestLongOwnMemberships runs a user's memberships in real processes.
func TestLongOwnMemberships(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	program := buildWithMemberships(t)
	for name, test := range map[string]func(*lab){
		"nodes leave their ring": (*lab).nodesLeaveTheirRing,
		"mutual links":           (*lab).mutualLinksCarryPlumtree,
		"parts":                  (*lab).mutualLinksCarryParts,
		"large bodies":           (*lab).bodiesExceedADatagram,
		"several hosts":          (*lab).membershipSpansHosts,
		"a panic":                (*lab).membershipPanics,
		"gossip lacks it":        (*lab).gossipLacksMembership,
	} {
		sub(t, name, func(l *lab) {
			l.program = program
			test(l)
		})
	}
}

// buildWithMemberships builds testdata/memberships in a module outside the checkout, and returns the program.
func buildWithMemberships(t *testing.T) string {
	goCommand(t, "mod", "tidy", "-diff") // downloads all that the go mod tidy below needs
	r := newReader(t)
	r.prepareGo()
	require.NoError(t, os.CopyFS(r.dir, os.DirFS("testdata/memberships")))
	for _, name := range []string{"overlays", "partstest"} {
		require.NoError(t, os.CopyFS(filepath.Join(r.dir, name), os.DirFS("../"+name)))
	}

	const build = "go mod init example.com/lab && go mod edit -replace gossip=../gossip && go mod tidy && go build"
	out, err := r.shell(build).CombinedOutput()
	require.NoError(t, err, "%s", out)
	return filepath.Join(r.dir, "lab")
}

// awaitDistantPeer waits until a node of a ring has a peer that is at least three steps away. Such a peer's address can
// only have come with a body.
func (l *lab) awaitDistantPeer(id, nodes int) {
	isDistant := func(p wire.PeerStatus) bool {
		steps := (p.ID - id + nodes) % nodes
		return min(steps, nodes-steps) >= 3
	}
	l.awaitStatus(id, "beyond its neighbors", func(s wire.Status) bool {
		for _, p := range s.Peers {
			require.Equal(l, l.node(p.ID).Addr, p.Addr, "the address of node %d at node %d", p.ID, id)
		}
		return slices.ContainsFunc(s.Peers, isDistant)
	})
}

func (l *lab) nodesLeaveTheirRing() {
	const nodes = 16
	l.start(fmt.Sprint("circular --membership cyclon --param cyclon_interval=200ms --signed -n ", nodes))
	assert.Equal(l, "lab", l.nodeProgram())
	for id := 1; id <= nodes; id++ {
		l.awaitDistantPeer(id, nodes)
	}
	assert.Regexp(l, `^\* Gossip-Node-\d+ \(127.0.0.1:\d+\), age \d{1,3}\n$`, l.do("sample-peers 1"))
	l.do("send-message 1 hello --wait --timeout 1m")

	l.do("remove-node 2")
	l.do("add-node --peers 1")
	l.do("restart-node 3")
	l.do("send-message 17 again --wait --timeout 1m")
}

func (l *lab) mutualLinksCarryPlumtree() {
	l.start("star -n 8 --membership mutual --param mutual_interval=200ms --protocol plumtree --compress")
	for id := 2; id <= 8; id++ { // with four peers each, the seven leaves are connected without the hub
		l.awaitStatus(id, "linked to other leaves", func(s wire.Status) bool { return len(s.Peers) >= 4 })
	}
	l.do("fault crash 1")
	l.do("send-message 2 hello --wait --timeout 1m")
	l.do("heal")
	l.await("get-messages 1", "hello")
}

func (l *lab) mutualLinksCarryParts() {
	const nodes = 5
	l.start(fmt.Sprint("line --membership mutual --param mutual_interval=200ms --protocol shards --signed -n ", nodes))
	for id := 1; id <= nodes; id++ { // the protocol repairs nothing, so the overlay has to be complete
		l.awaitStatus(id, "linked to all others", func(s wire.Status) bool { return len(s.Peers) == nodes-1 })
	}

	l.do("send-message 1 hello --wait --timeout 1m")
	l.awaitStatus(nodes, "given parts", func(s wire.Status) bool { return s.Traffic.Parts.Received >= 2 })
}

func (l *lab) bodiesExceedADatagram() {
	const network = "line -n 2 --membership bulky --protocol rumor --param bulky_bytes="
	for _, size := range []string{"5000", "1048574"} { // with its quotes, the second text has 1 MiB
		l.start(network + size)
		l.await("list-peers 1", "Gossip-Node-2")
		l.do("stop-network")
	}

	const want = "membership bulky sends a packet of kind bulk that does not survive the wire: its body has 1048577"
	assert.Contains(l, l.fails(1, "start-network --ports-origin 0 "+network+"1048575"), want)
	assert.Contains(l, l.fails(1, "simulate "+network+"1048575"), want)
}

func (l *lab) membershipSpansHosts() {
	const nodes = 6
	l.useSlices()
	l.start(fmt.Sprint("circular --membership cyclon --param cyclon_interval=200ms -n ", nodes))
	l.await("list-peers 1", fmt.Sprintf("Gossip-Node-4 (%s)", l.node(4).Addr))
	l.do("send-message 1 hello --wait --timeout 1m")
}

func (l *lab) membershipPanics() {
	const want = `node 3 has ended: membership fragile panicked: no luck\n.*fragileNode\).Start at .*main.go:\d+`
	assert.Regexp(l, want, l.fails(1, "start-network line -n 3 --ports-origin 0 --membership fragile"))
	l.awaitProcesses(0)
}

func (l *lab) gossipLacksMembership() {
	l.start("line -n 3 --membership mutual")
	l.program = testenv.Program(l.T)
	for _, command := range []string{"add-node --peers 1", "restart-node 2"} {
		assert.Contains(l, l.fails(1, command), "uses the membership mutual, which this program lacks")
	}
	l.do("stop-network")
	l.awaitProcesses(0)
}
