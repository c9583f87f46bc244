package gossiptest

import (
	"bytes"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// commonChecks returns the checks for both protocols and memberships.
func commonChecks() []check {
	return []check{
		{"setup", checkSetup, once, allVariants},
		{"determinism", checkDeterminism, seedCounts{quick: 1, total: 3}, allVariants},
		{"bad input", checkBadInput, seedCounts{quick: 1, total: *seeds}, allVariants},
	}
}

// checkDeterminism runs the same schedule twice without the wire format, and then once with it. The transcripts must be
// equal.
func checkDeterminism(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	const minLength = 1000 // the bytes that a transcript needs for a meaningful comparison
	record := func(seed uint64, wireFormat *codec) string {
		s := newSchedule(t, protocol, seed)
		s.codec = wireFormat
		s.isLossy = true
		s.StartTranscript()
		for attempts := 0; attempts < 10 && s.transcript.Len() <= minLength; attempts++ {
			s.run(20)
		}

		// The faults alone can fill the transcript before the first cycle of a slow protocol.
		if len(s.Sent) == 0 {
			s.restoreAll()
			s.ElapseUntil(func() bool { return len(s.Sent) > 0 })
		}
		return s.Transcript()
	}

	first := record(seed, nil)
	require.Greater(t, len(first), minLength, "the nodes do nearly nothing")

	again := record(seed, nil)
	requireSameTranscript(t, first, again, "two runs with the same seed differ: use only Env.Now "+
		"and Env.Rand, do not range over a map where the order can reach an action, and keep no global state")

	encoded := record(seed, new(codec))
	requireSameTranscript(t, first, encoded, "the nodes act differently when packets pass "+
		"through the wire format: do not change notices or a body after they were sent or received, and "+
		"encode all that Receive reads")

	otherSeed := record(seed+100, nil)
	require.True(t, first != otherSeed, "another seed must give another run")
}

func requireSameTranscript(t testing.TB, a, b, advice string) {
	if a == b {
		return
	}

	linesA, linesB := strings.Split(a, "\n"), strings.Split(b, "\n")
	// The loop stays in range even if one transcript is a prefix of the other. The shorter one then ends with an empty
	// line, where the longer one has text.
	i := 0
	for linesA[i] == linesB[i] {
		i++
	}
	t.Fatalf("%s\nline %d of one transcript: %s\nand of the other: %s", advice, i+1, linesA[i], linesB[i])
}

// checkBadInput collects the lines that nodes send. It then gives them to the nodes again: damaged, from other
// senders, and at other times. A node may refuse or handle each line, but must not panic, and what it sends
// afterwards must still be well-formed.
func checkBadInput(t testing.TB, protocol *gossip.Protocol, seed uint64) {
	s := newSchedule(t, protocol, seed)
	s.isLossy = true
	s.run(20)
	s.restoreAll()
	s.publishAt(s.drawNode())
	s.Elapse(2 * max(time.Second, protocol.MaxInterval(), protocol.Period()))
	s.ElapseUntil(func() bool { return len(s.codec.examples) > 0 }) // the first packet may wait for a long timer

	// The kinds of the core, other than Relay, are left to the tests of package wire.
	examples := slices.DeleteFunc(slices.Clone(s.codec.examples), func(e example) bool {
		return e.kind != gossip.Relay && slices.Contains(gossip.CoreKinds(), e.kind)
	})

	for _, e := range examples {
		if e.kind.CarriesPart() {
			s.injectOddParts(e)
		}
	}

	stranger := gossip.NodeID(len(s.nodes) + 1) // a node that does not exist
	for _, e := range examples {
		// The receiver is replaced by a new node, which has sent no request that the line could be a reply to.
		s.Crash(e.to)
		s.Restart(e.to)

		// The intact line comes twice from its sender, and then from others. The damaged lines follow.
		for _, from := range []gossip.NodeID{e.from, e.from, stranger, s.drawNode()} {
			s.inject(route{from, e.to}, e.line)
		}
		for _, line := range slices.Concat(s.oddLines(e), mutations(s.random, e.line)) {
			s.inject(e.route, line)
			s.inject(route{stranger, s.drawNode()}, line)
		}
		s.Elapse(20 * time.Millisecond)
	}

	// Much later, the intact lines arrive once more.
	s.Elapse(2 * max(protocol.MaxInterval(), protocol.Period(), time.Second))
	for _, e := range examples {
		s.inject(e.route, e.line)
	}
	s.Elapse(100 * time.Millisecond)
}

// inject gives a node a line, unless wire.Decode refuses it.
func (s *schedule) inject(r route, line []byte) {
	defer func() {
		if cause := recover(); cause != nil {
			s.t.Fatalf("the line %.200q from node %d makes node %d panic: %v; a body's Validate must refuse all "+
				"that Receive cannot handle, and Receive must expect any packet from any node at any time\n%s",
				line, r.from, r.to, cause, hintForPanic(cause))
		}
	}()

	if r.from == r.to {
		return // drivers accept no link from the node itself
	}
	if p, err := wire.Decode(line, r.from, s.Node(r.to)); err == nil {
		s.Receive(r.to, r.from, *p)
	}
}

var numberPattern = regexp.MustCompile(`[0-9]+`)

// extremeNumbers are at and beyond the limits of the usual types.
var extremeNumbers = []string{
	"0", "1", "-1", "255", "65535", "4294967295", "9223372036854775807", "18446744073709551616", "1e300",
}

// mutations returns damaged copies of a line. They keep its verb.
func mutations(random *rand.Rand, line []byte) (lines [][]byte) {
	const perMethod = 8 // how often each method of damaging is applied
	const replacements = `09-,:[]{}" x`
	start := bytes.IndexByte(line, ':') + 1 // where the payload begins
	replace := func(from, to int, with string) {
		lines = append(lines, slices.Concat(line[:from], []byte(with), line[to:]))
	}

	// Replace the whole payload.
	doubled := string(line[start:]) + string(line[start:])
	for _, payload := range []string{"", "[]", "{}", "null", "0", doubled} {
		replace(start, len(line), payload)
	}

	// At a random position, truncate the line, delete some bytes, or replace one byte.
	for i := 0; i < perMethod && start < len(line); i++ {
		at := start + random.IntN(len(line)-start)
		replace(at, len(line), "")
		deleted := 1 + random.IntN(len(line)-at)
		replace(at, at+deleted, "")
		replacement := replacements[random.IntN(len(replacements))]
		replace(at, at+1, string(replacement))
	}

	// Replace some of the numbers by extreme ones.
	numbers := numberPattern.FindAllIndex(line, -1)
	random.Shuffle(len(numbers), func(i, j int) { numbers[i], numbers[j] = numbers[j], numbers[i] })
	for _, bounds := range numbers[:min(len(numbers), perMethod)] {
		for _, number := range extremeNumbers {
			replace(bounds[0], bounds[1], number)
		}
	}
	return lines
}
