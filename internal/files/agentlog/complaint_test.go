package agentlog

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// meaningOf returns the hint of a line and what the line is about, such as "no TCP: yew 192.0.2.4:8301".
func meaningOf(text string) string {
	c := parsed(text).complaint
	switch {
	case c.Hint == nil || c.Hint == normal:
		return "none"
	case c.Hint == JoinSucceeded:
		return "joined"
	}
	return c.Hint.Name + ": " + strings.Join(strings.Fields(c.Member+" "+c.Target+" "+c.Sender), " ")
}

func TestHintsOfLines(t *testing.T) {
	const dial = "dial tcp 192.0.2.4:8301: "
	for _, c := range []struct{ message, want string }{
		{"failed to receive: No installed keys could decrypt the message from=192.0.2.1:4", "other key: 192.0.2.1"},
		{"Decrypt packet failed: no installed keys could decrypt the message from=[2001:db8::3]:4",
			"other key: 2001:db8::3"},
		{"failed to receive: remote state is encrypted and encryption is not configured from=192.0.2.1:4",
			"no encryption: 192.0.2.1"},
		{`discarding packet with unacceptable label "": from=192.0.2.1:4`, "other label: 192.0.2.1"},
		{"Received invalid msgType (244) from=192.0.2.1:4", "other label: 192.0.2.1"},
		{"Conflicting address for a.b. Mine: 192.0.2.1:1 Theirs: 192.0.2.2:1 Old state: 0", "same name: a.b 192.0.2.2:1"},
		{"Failed push/pull merge: Member 'a' has conflicting node ID 'x' with this agent's ID from=192.0.2.1:4",
			"same ID: a 192.0.2.1"},
		{"Failed to join 192.0.2.4: Member 'a' has conflicting node ID 'x' with member 'b'", "same ID: a"},
		{"Failed to join 192.0.2.4:8301: Member 'a' part of wrong datacenter 'dc2'", "other datacenter: a"},
		{"Failed to join 192.0.2.4: Conflicting address for a", "same name: a"},
		{"Failed to join 192.0.2.4: Member 'a' has an invalid segment", "join rejected: a"},
		{"Got ping for unexpected node 'lab's' from=192.0.2.1:4", "unexpected ping: lab's 192.0.2.1"},
		{"Got ping for unexpected node a from=192.0.2.1:4", "unexpected ping: a 192.0.2.1"},
		{"Failed to resolve ring: lookup ring on 192.0.2.53:53: no such host", "join not resolved: ring"},
		{"Failed to join 192.0.2.4: " + dial + "getsockopt: connection refused", "join refused: 192.0.2.4:8301"},
		{"failed to join 192.0.2.4:8301: " + dial + "connect: no route to host", "join unreachable: 192.0.2.4:8301"},
		{"Failed to join 192.0.2.4: received invalid msgType (72), expected pushPullMsg (6)", "join rejected: 192.0.2.4"},
		{"Push/Pull with yew failed: " + dial + "i/o timeout", "no TCP: yew 192.0.2.4:8301"},
		{"Was able to reach yew via TCP but not UDP, network may be misconfigured", "no UDP: yew"},
		{"handler queue full, dropping message (3) from=192.0.2.1:4", "overload: 192.0.2.1"},
		{"Received invalid msgType (71) from=192.0.2.1:4", "foreign HTTP: 192.0.2.1"},
		{"Received invalid msgType (22) from=192.0.2.1:4", "foreign traffic: 192.0.2.1"},
		{"Failed to send gossip to 192.0.2.4:1: write udp: invalid argument", "cannot send: 192.0.2.4:1"},
		{"Push/Pull with yew failed: Remote node state is larger than limit (20971520)", "large state: yew"},
		{"Failed to decode ping request: EOF from=192.0.2.1:7946", "unknown: 192.0.2.1"},
		{"Push/Pull with yew failed: EOF", "unknown: yew"},
		{"Binding to public address without encryption!", "none"},
		{"Refuting a suspect message (from: a)", "none"},
	} {
		for _, envelope := range []string{
			"2024/03/05 16:10:29 [ERR] memberlist: %", "memberlist: %", "W0305 16:10:29.1 7 log.go:9] memberlist: %",
			`{"@level":"error","@message":"memberlist: ESCAPED","@module":"agent.client.memberlist.lan"}`,
			`[pod/a/b] caller=memberlist_logger.go:74 level=warn msg="ESCAPED"`,
		} {
			escaped := strings.ReplaceAll(c.message, `"`, `\"`)
			text := strings.NewReplacer("%", c.message, "ESCAPED", escaped).Replace(envelope)
			assert.Equal(t, c.want, meaningOf(text), text)
		}
	}
}

func TestHintsInTheLinesOfPrograms(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"Got ping for unexpected node 'a' from=192.0.2.1:4", "unexpected ping: a 192.0.2.1"},
		{"  | \t* Failed to join 192.0.2.4: No installed keys could decrypt the message", "other key: 192.0.2.4"},
		{`level=warn msg="failed to join cluster" err="2 errors occurred:\n\t* Failed to resolve a:1: lookup a: no such ` +
			`host\n\t* Failed to resolve b:1: lookup b: no such host\n\n"`, "join not resolved: a:1"},
		{`{"component":"memberlist TCPTransport","level":"error","msg":"unknown message type","msgType":"G",` +
			`"remote":"192.0.2.1:4"}`, "foreign HTTP: 192.0.2.1"},
		{`level=warn component="memberlist TCPTransport" msg="failed to read message type" err="tls: bad certificate" ` +
			`remote=192.0.2.1:4`, "other TLS: 192.0.2.1"},
		{"[WARN] memberlist: Got ping for unexpected node 'a'", "unexpected ping: a"},
		{"Conflicting address for a", "same name: a"},
		{"[WARN] agent: Join failed: lookup a.test: no such host, retrying in 30s", "join not resolved: a.test"},
		{"Error joining the cluster: dial tcp 192.0.2.4:8301: connection refused", "join refused: 192.0.2.4:8301"},
		{"Error: could not create memberlist: Failed to get final advertise address: none", "no address: "},
		{"[INFO]  agent: Join cluster completed. Synced with initial agents: cluster=LAN", "joined"},

		{`level=info caller=metrics.go:1 msg="executing query" query="{app=\"a\"} |= \"could decrypt\""`, "none"},
		{`level=error msg="failed to resolve reference \"a\": dial tcp: lookup a: no such host"`, "none"},
		{`level=error caller=flush.go:1 msg="failed to flush" err="dial tcp 192.0.2.4:9000: i/o timeout"`, "none"},
		{"[ERR] Error joining the room: dial tcp 192.0.2.4:443: i/o timeout", "none"},
		{"[DEBUG] memberlist: Failed UDP ping: a (timeout reached)", "none"},
	} {
		assert.Equal(t, c.want, meaningOf(c.text), c.text)
	}
}

func TestEachPhraseBeginsWithWordsToSearchFor(t *testing.T) {
	for _, p := range slices.Concat(patternsByInitial()[:]...) {
		assert.Regexp(t, regexp.MustCompile(`^[a-z' /-]{8,}`), p.words, p.String())
	}
}

func TestTheReasonOnAFurtherLineHasTheWriterAndTheTimeOfTheFirst(t *testing.T) {
	failure := hclog(5, "[WARN]  agent: Join cluster failed, will retry") +
		"  | \t* Failed to join 192.0.2.4: dial tcp 192.0.2.4:8301: i/o timeout\n"
	for _, prefix := range []string{"", "[pod/a/consul] ", "Mar 05 17:00:05 a consul[7]: "} {
		pool := files{"all.log": prefixed(prefix, start(1, "a")+failure)}.read(t).Pools[0]

		assert.Len(t, pool.Members, 1, prefix)
		assert.Len(t, pool.Errors, 2, prefix)
		for _, lines := range pool.Errors {
			assert.Equal(t, ID(0), lines.Agent, prefix)
			assert.Equal(t, 5.0, secondOf(lines.Times[0]), prefix)
		}
	}
}
