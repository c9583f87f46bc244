package gossiptest

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/protocol"
)

func sendsParts(row gossip.ProtocolInfo) bool {
	return slices.ContainsFunc(row.Packets, (*gossip.PacketKind).CarriesPart)
}

// partChecks returns the checks that only a protocol with parts gets.
func partChecks(row gossip.ProtocolInfo) []check {
	if !sendsParts(row) {
		return nil
	}
	return []check{{"kept parts", checkKeptParts, once, onlyDefaults}}
}

// spreadAdvice says what a protocol must do so that a message reaches a second node.
func spreadAdvice(row gossip.ProtocolInfo) string {
	if !sendsParts(row) {
		return "Delivered must spread it; " +
			"if the protocol is not meant to spread messages, test it with protocoltest.CheckWithoutMessages"
	}
	return "Delivered must send at least as many different parts as Env.Cut is told are needed, even with few peers, " +
		"and Receive must pass all parts of a message to Env.Deliver"
}

// sentUnasked returns how many relays and parts were sent. These are the payload that the protocol itself sends.
func (n *Network) sentUnasked() int {
	count := n.Sent[gossip.Relay]
	for kind, sent := range n.Sent {
		if kind.CarriesPart() {
			count += sent
		}
	}
	return count
}

// maxPartHops is how many links a part may cross. The networks of the suite have about ten nodes.
const maxPartHops = 256

// requireShortPath ends the test as soon as a part circulates, because its growing path makes each hop slower.
func (n *Network) requireShortPath(p *gossip.Packet) {
	if p.Kind.CarriesPart() && p.Path.Len() > maxPartHops {
		n.t.Fatalf("a part of kind %s has crossed %d links, so nodes seem to forward it for ever: forward each index "+
			"of a message only once, even if the message can never be rebuilt", p.Kind, maxPartHops)
	}
}

// widenLinksForParts prepares a check that publishes many messages in a short time. A link takes as long for a part as
// for a copy, so the many parts of each message would otherwise overload it.
func (n *Network) widenLinksForParts() {
	if sendsParts(n.protocol.Info()) {
		n.linkWidth = 32
	}
}

// checkKeptParts checks that a node releases the parts of old messages, which would otherwise defeat its limits on
// memory. It may keep those of a limited number of messages.
func checkKeptParts(t testing.TB, protocol *gossip.Protocol, _ uint64) {
	const maxKept = 1024 // in messages
	n := newLine(t, protocol)
	n.widenLinksForParts()
	n.RestartWithLimits(gossip.Limits{Retain: time.Second}, 1, 2, 3)

	// In the second round, so many parts are lost that most messages are never rebuilt.
	for _, loss := range []int{0, 70} {
		n.Faults.Loss = loss
		for range 3 * maxKept {
			n.Publish(1, "x", 1)
			n.Elapse(10 * time.Millisecond)
		}
	}
	n.Faults.Loss = 0

	// A protocol may clean up with a timer, when a part arrives, or when the node forgets a message.
	n.Elapse(10 * time.Minute)
	for _, id := range n.IDs() {
		n.Publish(id, "x", 1)
	}
	n.Elapse(time.Minute)

	for _, id := range n.IDs() {
		kept := len(keysOfKeptParts(n.Node(id).Behavior()))
		require.False(t, kept > maxKept, "node %d keeps parts of %d messages, 10 minutes after it has forgotten all "+
			"of them (--retain): in Forgot, drop the parts of each key for which Env.Declines is true", id, kept)
	}
}

// keysOfKeptParts returns the keys of all parts that a Behavior refers to, except through functions and channels.
func keysOfKeptParts(b protocol.Behavior) map[gossip.Key]bool {
	finder := partFinder{keys: map[gossip.Key]bool{}, isVisited: map[reference]bool{}}
	finder.search(reflect.ValueOf(b))
	return finder.keys
}

// partFinder searches a value for parts.
type partFinder struct {
	keys      map[gossip.Key]bool
	isVisited map[reference]bool
}

// reference identifies a pointer or a map. It needs the type, because a struct has the address of its first field.
type reference struct {
	address uintptr
	of      reflect.Type
}

func (f partFinder) search(v reflect.Value) {
	if v.Kind() == reflect.Pointer || v.Kind() == reflect.Map {
		r := reference{v.Pointer(), v.Type()}
		if v.IsNil() || f.isVisited[r] {
			return
		}
		f.isVisited[r] = true
	}

	switch v.Kind() {
	case reflect.Pointer:
		// Only a new pointer can be converted, because v may come from an unexported field.
		part, isPart := reflect.NewAt(v.Type().Elem(), v.UnsafePointer()).Interface().(protocol.Part)
		isFromNode := v.Type().Elem().PkgPath() == reflect.TypeFor[gossip.Node]().PkgPath()
		if isPart && isFromNode { // a user's struct that embeds a Part is one too, but the field may be nil
			f.keys[part.Key()] = true
			return
		}
		f.search(v.Elem())
	case reflect.Interface:
		f.search(v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			f.search(v.Field(i))
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			f.search(v.Index(i))
		}
	case reflect.Map:
		for key, value := range v.Seq2() {
			f.search(key)
			f.search(value)
		}
	}
}
