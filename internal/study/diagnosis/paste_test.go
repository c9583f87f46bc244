package diagnosis

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAFewPastedLines(t *testing.T) {
	t.Parallel()
	const refused = "* Failed to join 192.0.2.4: dial tcp 192.0.2.4:7946: connect: connection refused\n"
	alertmanager := func(second int, rest string) string {
		return fmt.Sprintf("level=debug ts=2026-03-05T10:00:0%dZ component=cluster %s\n", second, rest)
	}
	for _, c := range []struct {
		lines   string
		verdict Verdict
		words   string
	}{
		{"[ERR] memberlist: Push/Pull with yew failed: dial tcp 192.0.2.4:7946: i/o timeout\n", CannotTell,
			"Error lines (memberlist) Likely cause"},
		{refused, CannotTell, "about 192.0.2.4:7946"},
		{refused + "joined memberlist cluster\n", CannotTell, "The join succeeded later"},
		{"Was able to connect to yew but other probes failed\n", CannotTell, "not over UDP"},
		{`caller=memberlist_logger.go:74 level=warn msg="Was able to connect to yew but other probes failed"` + "\n",
			CannotTell, "The replies need a new TCP connection"},
		{alertmanager(1, "received=NotifyJoin node=01B addr=192.0.2.2:9094") +
			alertmanager(9, `msg=reconnect result=failure err="`+strings.TrimSpace(refused)+`"`),
			CannotTell, "The agent is in the pool"},
		{"level=debug component=cluster received=NotifyJoin node=01A addr=192.0.2.1:9094\n" + refused,
			CannotTell, "about 192.0.2.4:7946"},
		{agentLine("oak", 1, "INFO", "serf: EventMemberJoin: oak 192.0.2.1") +
			agentLine("oak", 1, "INFO", "agent: Started DNS server") +
			agentLine("oak", 2, "INFO", "serf: EventMemberJoin: elm 192.0.2.2") +
			agentLine("oak", 3, "WARN", "memberlist: Failed to resolve x.test: lookup x.test: no such host"),
			CannotTell, "The join succeeded later"},
		{agentLine("oak", 1, "WARN", "serf: Failed to join 192.0.2.2: Conflicting address for elm") +
			agentLine("oak", 2, "INFO", "agent: Join cluster completed"), CannotTell, "have the same name"},
		{"[ERROR] agent: Error starting agent: Failed to start lan serf: open x.snapshot: permission denied\n",
			CannotTell, "x.snapshot: permission denied"},
		{"[ERR] memberlist: handler queue full\n[ERR] memberlist: Failed to frob\n", CannotTell, "Failed to frob"},
		{"Got ping for unexpected node 'yew' from=127.0.0.1:7946\n", WrongSetup, "receives its own pings"},
		{"Got ping for unexpected node 'yew' from=192.0.2.4:7946\n", CannotTell, "arrive at another"},
		{"[ERR] memberlist: Failed to frob \x1b]0;x\a\n", CannotTell, `Failed to frob \x1b]0;x\x07`},
	} {
		r := diagnoseText(t, c.lines)

		assert.Equal(t, c.verdict, r.Verdict, c.lines)
		assert.Contains(t, answerOf(t, r), c.words, c.lines)
	}
}

// deathOfYew returns three lines without the name of their writer.
func deathOfYew(confirmations int) string {
	marking := fmt.Sprintf("Marking yew as failed, suspect timeout reached (%d peer confirmations)", confirmations)
	return "2026/03/05 10:00:03 [INFO] memberlist: Suspect yew has failed, no acks received\n" +
		"2026/03/05 10:00:07 [INFO] memberlist: " + marking + "\n" +
		"2026/03/05 10:00:07 [INFO] serf: EventMemberFailed: yew 192.0.2.3\n"
}

func TestAShortPasteGetsAShortAnswer(t *testing.T) {
	t.Parallel()
	r := diagnoseText(t, deathOfYew(0))

	assert.Equal(t, "1 log of 1 member (Serf), 2026-03-05 10:00:03 to 10:00:07 UTC "+
		"Cannot tell which member is at fault. One log cannot show whether its writer is at fault, or the members "+
		"that it accuses. Fetch next: the logs of yew. "+
		"1 accusation was made against yew. The writer declared yew failed at 10:00:07.", answerOf(t, r))

	encoded, err := json.Marshal(r)
	require.NoError(t, err)
	assert.NotContains(t, string(encoded), "stdin")
}

func TestAHarmlessPasteAsksForNothing(t *testing.T) {
	t.Parallel()
	r := diagnoseText(t, "2026/03/05 10:00:03 [ERR] memberlist: Received invalid msgType (71) from=192.0.2.9:4001\n")

	assert.True(t, strings.HasSuffix(answerOf(t, r), "point it at the HTTP port."), answerOf(t, r))
}

func TestConfirmationsNameALeadButNoCulprit(t *testing.T) {
	t.Parallel()
	const lead = "Other members could not reach yew either"
	for confirmations, isLead := range []bool{false, false, true, true} {
		r := diagnoseText(t, deathOfYew(confirmations))

		assert.Equal(t, isLead, strings.Contains(answerOf(t, r), lead), confirmations)
		assert.Equal(t, CannotTell, r.Verdict)
		assert.Len(t, r.Incidents[0].Deaths, 1)
	}
}

// A refutation shows a probe that has failed over TCP too.
func TestAPasteOfPacketLossDoesNotSuggestAClosedPort(t *testing.T) {
	t.Parallel()
	r := diagnoseText(t,
		"2026/03/05 10:00:03 [WARN] memberlist: Was able to connect to yew but other probes failed\n"+
			"2026/03/05 10:00:05 [WARN] memberlist: Refuting a suspect message (from: elm)\n")

	assert.NotContains(t, answerOf(t, r), "Likely cause")
}

// The other logs go on, and that of the agent ends with its error.
func TestAFatalErrorDoesNotCountAsStopped(t *testing.T) {
	t.Parallel()
	fatal := `fir | 2026-03-05T10:00:01.000Z [ERROR] agent: Error starting agent: Failed to create memberlist: x`
	r := diagnoseText(t, agentLogs(true, "")+fatal+"\n")

	assert.Contains(t, answerOf(t, r), "Likely cause: the agent cannot start")
	assert.NotContains(t, answerOf(t, r), "normal")
}

func TestAnAgentThatCannotStartIsAWrongSetupUntilItJoins(t *testing.T) {
	t.Parallel()
	for _, fatal := range []string{
		`Error starting agent: Failed to start TCP listener on "192.0.2.1" port 8301: bind: address already in use`,
		"Error starting agent: Failed to get final advertise address: no useable address found for interfaces [lo]",
		"error running loki: no useable address found for interfaces [eth0 en0]",
		"Failed to join 192.0.2.2: No installed keys could decrypt the message",
	} {
		failure := agentLine("oak", 1, "ERROR", "agent: "+fatal)
		r := diagnoseText(t, failure)
		assert.Equal(t, WrongSetup, r.Verdict, fatal)
		assert.NotContains(t, answerOf(t, r), "normal", fatal)

		r = diagnoseText(t, failure+agentLine("oak", 60, "INFO", "agent: Join cluster completed"))
		assert.Contains(t, answerOf(t, r), "The join succeeded later.", fatal)
		assert.NotContains(t, answerOf(t, r), "normal", fatal)
	}
}

func TestAnAgentThatGoesOnWithAnotherAddressHasOnlyALikelyCause(t *testing.T) {
	t.Parallel()
	for _, line := range []string{
		`level=warn component=cluster err="couldn't deduce an advertise address: no private IP found"`,
		`level=warn msg="falling back to localhost" err="no useable address found for interfaces [eth0 en0]"`,
	} {
		r := diagnoseText(t, line+"\n")

		assert.Equal(t, CannotTell, r.Verdict, line)
		assert.Contains(t, answerOf(t, r), "Likely cause: the agent cannot choose an address", line)
	}
}

func TestAPeerThatStartedLateIsNotListedWithADeadOne(t *testing.T) {
	t.Parallel()
	refusal := func(minute int, address string) string {
		const format = "2026/03/05 10:%02d:00 [WARN] Failed to join a: dial tcp %s: connection refused\n"
		return fmt.Sprintf(format, minute, address)
	}
	r := diagnoseText(t, refusal(0, "192.0.2.1:9094")+refusal(0, "192.0.2.2:9094")+refusal(5, "192.0.2.2:9094"))

	assert.Equal(t, []string{"192.0.2.2:9094"}, r.Pools[0].Warnings[0].Addresses)
}

func TestAMemberIsNotShownWithTheAddressOfTheSeedThatRefusedIt(t *testing.T) {
	t.Parallel()
	const refusal = "memberlist: Failed to join 192.0.2.1: Member 'yew' has conflicting node ID 'x' with member 'elm'"

	alone := diagnoseText(t, refusal+"\n")
	assert.Equal(t, []string{"yew"}, alone.Pools[0].Warnings[0].Members)
	assert.Empty(t, alone.Pools[0].Warnings[0].Addresses)

	withMembers := diagnoseText(t, agentLogs(true, agentLine("oak", 1190, "ERROR", refusal)))
	assert.Contains(t, answerOf(t, withMembers), "about yew (192.0.2.3)")
}

// retriesOfAlertmanager returns a minute in which an Alertmanager tries an address in vain, and a further line at a
// second of that minute.
func retriesOfAlertmanager(reason string, furtherAt int, further string) (lines string) {
	const format = `ts=2026-03-05T10:00:%02d.000Z level=debug component=cluster memberlist="%s\n"`
	const failure = "[DEBUG] memberlist: Failed to join 192.0.2.3: dial tcp 192.0.2.3:9094: "
	for second := range 60 {
		if second%10 == 5 {
			lines += fmt.Sprintf(format+"\n", second, failure+reason)
		}
		if second == furtherAt {
			lines += fmt.Sprintf(format+"\n", second, further)
		}
	}
	return lines
}

func TestAnAlertmanagerWithALivePeerGetsNoAdviceAboutFirewalls(t *testing.T) {
	t.Parallel()
	const sync = "[DEBUG] memberlist: Initiating push/pull sync with: 01B 192.0.2.2:9094"
	for _, reason := range []string{"i/o timeout", "connect: connection refused", "connect: no route to host"} {
		for _, syncAt := range []int{0, 30, 59} {
			r := diagnoseText(t, retriesOfAlertmanager(reason, syncAt, sync))

			assert.NotRegexp(t, "Likely cause|firewall", answerOf(t, r))
			assert.Contains(t, r.Pools[0].Warnings[0].Remedy, "the address of a former member")
			assert.NotContains(t, r.Pools[0].Warnings[0].Remedy, "firewall")
		}
	}
}

func TestAnAlertmanagerWithoutASignOfAPeerGetsBothCauses(t *testing.T) {
	t.Parallel()
	for _, further := range []string{
		"[DEBUG] memberlist: Initiating push/pull sync with:  192.0.2.2:9094", // a join has no name, and may yet fail
		"[ERR] memberlist: Push/Pull with 01B failed: EOF",
	} {
		answer := answerOf(t, diagnoseText(t, retriesOfAlertmanager("i/o timeout", 0, further)))

		assert.Regexp(t, "Likely cause.* firewall.* the address of a former member", answer)
	}
}

// Serf also names the member when it tries to join a known one again.
func TestANamedPushPullOfSerfIsNoSuccessfulJoin(t *testing.T) {
	t.Parallel()
	r := diagnoseText(t,
		agentLine("oak", 1, "DEBUG", "memberlist: Initiating push/pull sync with: elm 192.0.2.2:8301")+
			agentLine("oak", 1, "DEBUG", "memberlist: Failed to join 192.0.2.2: No installed keys could decrypt it"))

	assert.Equal(t, WrongSetup, r.Verdict)
}

func TestOnlyProgramsThatUseUDPAreToldToOpenIt(t *testing.T) {
	t.Parallel()
	const message = "Was able to connect to yew over TCP but UDP probes failed, network may be misconfigured"
	for format, cause := range map[string]string{
		`level=warn msg="%s" caller=memberlist_logger.go:74`:                       "no replies", // Loki
		`level=warn msg="%s" service=cluster subsystem=memberlist`:                 "no replies", // Alloy
		`{"level":"warn","msg":"%s","service":"cluster","subsystem":"memberlist"}`: "no replies",
		`level=warn msg="%s" subsystem=memberlist`:                                 "no UDP",
	} {
		r := diagnoseText(t, fmt.Sprintf(format+"\n", message))

		assert.Equal(t, cause, r.Pools[0].Warnings[0].Cause, format)
		assert.Equal(t, cause == "no UDP", strings.Contains(r.Pools[0].Warnings[0].Remedy, "UDP"), format)
	}
}
