package diagnosis

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/text"
	"gossip/internal/files/agentlog"
)

// answerOf returns the text of a report with its draft, on one line.
func answerOf(t *testing.T, r *Report) string {
	require.NoError(t, r.AddDraft(t.Context()))

	var out strings.Builder
	require.NoError(t, r.WriteText(text.Page{Writer: &out}))
	return strings.Join(strings.Fields(out.String()), " ")
}

func diagnoseText(t *testing.T, lines string) *Report {
	logs, err := agentlog.Read(t.Context(), []string{"-"}, strings.NewReader(lines))
	require.NoError(t, err)
	return Diagnose(logs, Options{})
}

// The sets named written-* are constructed. The others were recorded in network namespaces and then trimmed: Consul
// 1.7.3, Serf 0.9.4, Nomad 1.11.3, Alertmanager 0.25.0, and a small program around dskit.
func TestWrongSetups(t *testing.T) {
	t.Parallel()
	for set, want := range map[string]struct{ cause, words string }{
		"alertmanager-advertise-same": {"same address", "from=172.17.0.2"},
		"consul-advertise-loopback":   {"same address", "tundra-01 (127.0.0.1)"},
		"consul-advertise-one":        {"unreachable", "This concerns ember (172.17.0.2):"},
		"consul-advertise-same":       {"same address", "amber (172.17.0.2)"},
		"consul-datacenter-differs":   {"other datacenter", "about app-juniper3"},
		"consul-join-closed":          {"join unreachable", "about alder (192.168.248.167:8301)"},
		"consul-key-extra":            {"no encryption", "ember has not joined"},
		"consul-no-address":           {"no address", "No private IPv4 address found"},
		"consul-port-in-use":          {"cannot listen", "kestrel-03 logged 1 line"},
		"dskit-advertise-same":        {"same address", "memberlist.advertise_addr"},
		"dskit-label-differs":         {"other label", `"heron-dev"`},
		"dskit-name-twice":            {"same name", "about garnet"},
		"nomad-key-differs":           {"other key", "app-maple3.global has not joined"},
		"serf-join-dns":               {"join not resolved", "about gossip.alder.example.test:7946"},
		"serf-key-missing":            {"no encryption", "app-larch3 has not joined"},
		"serf-udp-all":                {"no UDP", "Open the gossip port for UDP"},

		"written-advertise-same":   {"same address", "ibis (172.17.0.3)"},
		"written-join-dns":         {"join not resolved", "store-0, store-1 and store-2 have not joined"},
		"written-join-refused":     {"join refused", "about 10.64.1.5:8301"},
		"written-key-differs":      {"other key", "quartz has not joined"},
		"written-label-alloy":      {"other label", `"edge": from=10.67.1.6`},
		"written-label-dskit":      {"other label", `"traces": from=10.67.0.40`},
		"written-name-twice":       {"same name", "worker (10.66.0.27:8301)"},
		"written-no-address-dskit": {"no address", "writer-0 logged 1 line"},
		"written-no-address-serf":  {"no address", "The setting is -advertise."},
		"written-tcp-closed":       {"no TCP", "about iris (10.63.0.14:8301)"},
		"written-udp-everywhere":   {"no UDP", "This explains 134 failed probes."},
	} {
		r := diagnoseFiles(t, []string{filepath.Join("testdata", "setup", set)})
		answer := answerOf(t, r)
		full, _ := r.chooseWarnings()

		assert.Equal(t, WrongSetup, r.Verdict, set)
		if assert.Len(t, full, 1, set) {
			assert.Equal(t, want.cause, full[0].Cause, set)
		}
		assert.Contains(t, answer, want.words, set)
		assert.Empty(t, r.Culprits, set)
		assert.Nil(t, r.Draft, set)
		assert.NotRegexp(t, "Fetch|stalls|CPU|gossip advise", answer, set)
	}
}

// These sets have a wrong setup, but their logs are too short or too terse to prove it.
func TestLikelyCauses(t *testing.T) {
	t.Parallel()
	for set, want := range map[string]struct{ cause, words string }{
		"alertmanager-join-refused-info": {"join refused", "about 172.25.118.139:9094"},
		"consul-name-twice":              {"same name", "about kestrel"},
		"consul-tcp-all-later":           {"no TCP", "node-maple1 (172.28.18.46:8301)"},
		"consul-tcp-one-long":            {"no TCP", "logged 1 line about infra-maple3"},
		"written-advertise-unreachable":  {"no TCP", "owl advertises 172.17.0.4"},
		"written-key-missing":            {"no encryption", "about 10.65.1.9"},
		"written-name-untimed":           {"same name", "sched.global (10.66.1.3:4648)"},
		"written-tcp-errors-only":        {"no TCP", "about kale (10.63.1.7:8301)"},
		"written-udp-one-log":            {"no UDP", "All of the lines involve the writer of the log"},
	} {
		r := diagnoseFiles(t, []string{filepath.Join("testdata", "setup", set)})
		answer := answerOf(t, r)
		full, _ := r.chooseWarnings()

		assert.Equal(t, CannotTell, r.Verdict, set)
		require.Len(t, full, 1, set)
		assert.Equal(t, want.cause, full[0].Cause, set)
		for _, words := range []string{"Likely cause: " + full[0].Meaning, full[0].Remedy, want.words} {
			assert.Contains(t, answer, words, set)
		}
		assert.NotContains(t, answer, "Cannot tell", set)
	}
}

var setupsThatAreNotWrong = map[string]struct {
	verdict Verdict
	words   string
}{
	"alertmanager-control-rolling-restart": {Healthy, "the join succeeded later"},
	"consul-control-dns-late":              {Healthy, "the join succeeded later"},
	"consul-control-late-seed":             {Healthy, "the join succeeded later"},
	"consul-control-new-address":           {HasCulprits, "or one has a new address"},
	"consul-control-one-dead-seed":         {Healthy, "the join succeeded later"},
	"consul-stranger-http":                 {Healthy, "Harmless: another program sends HTTP"},
	"dskit-control-dns-late":               {Healthy, "the join succeeded later"},
	"nomad-control-late-seed":              {Healthy, "the join succeeded later"},

	"written-control-dns-at-start": {Healthy, "the join succeeded later"},
	"written-control-one-host":     {Healthy, "Nothing is wrong"},
	"written-stranger-http":        {CannotTell, "Harmless: another program sends HTTP"},
	"written-stranger-tcp-check":   {CannotTell, "8 lines about 10.68.0.1"},
	"written-suffix-four-hosts":    {HasCulprits, "dock-d stalls"},
	"written-suffix-two-hosts":     {CannotTell, "2 logs of 2 members (Docker Swarm)"},
}

func TestSetupsThatAreNotWrong(t *testing.T) {
	t.Parallel()
	for set, want := range setupsThatAreNotWrong {
		r := diagnoseFiles(t, []string{filepath.Join("testdata", "setup", set)})

		assert.Equal(t, want.verdict, r.Verdict, set)
		assert.Contains(t, answerOf(t, r), want.words, set)
	}
}

func TestAMemberWithoutUDPStaysACulpritButGetsNoDraft(t *testing.T) {
	t.Parallel()
	files, _ := logsOf(t, "no-udp")
	r := diagnoseFiles(t, files)

	assert.Contains(t, answerOf(t, r), "All of the lines involve alder")
	assert.Equal(t, "alder (no UDP)", found(r))
	assert.Nil(t, r.Draft)
}

func TestAProgramThatUsesNoUDPHasNoCulpritWithoutUDP(t *testing.T) {
	t.Parallel()
	files, _ := logsOf(t, "no-udp")
	for _, product := range []agentlog.Product{agentlog.Alloy, agentlog.Dskit} {
		logs, err := agentlog.Read(t.Context(), files, nil)
		require.NoError(t, err)
		logs.Pools[0].Product = product
		r := Diagnose(logs, Options{})

		assert.Equal(t, "alder (loses packets)", found(r), product)
		assert.Contains(t, answerOf(t, r), "The replies need a new TCP connection", product)
		assert.NotRegexp(t, "no UDP|over UDP|for UDP", answerOf(t, r), product)
	}
}

// agentLine returns a line of Consul with the prefix of its agent.
func agentLine(agent string, second int, level, message string) string {
	module, _, _ := strings.Cut(message, ":")
	const format = "%s | 2026-03-05T10:%02d:%02d.000Z [%s] agent.client.%s.lan: %s\n"
	return fmt.Sprintf(format, agent, second/60, second%60, level, module, message)
}

// agentLogs returns the logs of three agents that last 20 minutes. The agent oak writes some further lines.
func agentLogs(haveJoined bool, ofOak string) (lines string) {
	names := []string{"oak", "elm", "yew"}
	for i, agent := range names {
		lines += agent + " | ==> Starting Consul agent...\n"
		for k := range names {
			other := (i + k) % len(names)
			if k == 0 || haveJoined {
				lines += agentLine(agent, 1, "INFO", fmt.Sprintf("serf: EventMemberJoin: %s 192.0.2.%d", names[other], other+1))
			}
		}
		if agent == "oak" {
			lines += ofOak
		}
		lines += agentLine(agent, 1200, "INFO", "serf: EventMemberUpdate: "+agent)
	}
	return lines
}

// errorsOfOak returns an error of memberlist every 30 seconds.
func errorsOfOak(from, until int, message string) (lines string) {
	for second := from; second <= until; second += 30 {
		lines += agentLine("oak", second, "ERROR", "memberlist: "+message)
	}
	return lines
}

func TestHealthyMustBeEarned(t *testing.T) {
	t.Parallel()
	const unknown = "Failed to decode ack response: msgpack decode error [pos 1] from=192.0.2.2:8301"
	const key = "failed to receive: No installed keys could decrypt the message from=192.0.2.9:4001"
	const plainText = "Encryption is configured but remote state is not encrypted from=192.0.2.9:4001"
	const timeout = "Push/Pull with yew failed: dial tcp 192.0.2.3:8301: i/o timeout"
	const conflict = "Conflicting address for yew. Mine: 192.0.2.3:8301 Theirs: 192.0.2.8:8301 Old state: 2"
	leave := func(second int, name string) string {
		return agentLine("oak", second, "INFO", "serf: EventMemberLeave: "+name+" 192.0.2.7")
	}

	for name, c := range map[string]struct {
		logs    string
		verdict Verdict
		words   string
	}{
		"no error":          {agentLogs(true, ""), Healthy, "Nothing is wrong"},
		"no agent has met":  {agentLogs(false, ""), CannotTell, "This concerns elm (192.0.2.2), oak"},
		"an unknown error":  {agentLogs(true, errorsOfOak(30, 1190, unknown)), CannotTell, "39 lines about elm"},
		"one unknown error": {agentLogs(true, errorsOfOak(1190, 1190, unknown)), CannotTell, "Unresolved: the cause"},
		"one that has ended": {
			agentLogs(true, errorsOfOak(30, 300, unknown)), Healthy, "10 lines such as"},
		"the most frequent one": {
			agentLogs(true, errorsOfOak(30, 90, "Failed to send ack: x")+errorsOfOak(100, 1190, unknown)),
			CannotTell, "such as: memberlist: " + unknown},
		"overload": {
			agentLogs(true, errorsOfOak(30, 1190, "handler queue full")), CannotTell, "the agent is overloaded"},
		"a wrong key":     {agentLogs(true, errorsOfOak(30, 1190, key)), WrongSetup, "about 192.0.2.9"},
		"a corrected key": {agentLogs(true, errorsOfOak(30, 300, key)), Healthy, "that has stopped"},
		"a scraper on an encrypted port": {
			agentLogs(true, errorsOfOak(30, 1190, plainText)), CannotTell,
			"Likely cause: a scraper, or an agent without the key, connects without encryption. " +
				"oak logged 39 lines about 192.0.2.9"},
		"a closed port": {agentLogs(true, errorsOfOak(1100, 1190, timeout)), WrongSetup, "about yew"},
		"one timeout":   {agentLogs(true, errorsOfOak(1190, 1190, timeout)), CannotTell, "Likely cause"},
		"timeouts of members that leave": {
			agentLogs(true, leave(1100, "elm")+errorsOfOak(1110, 1110, timeout)+
				leave(1180, "yew")+errorsOfOak(1190, 1190, timeout)),
			Healthy, "shut down in good order"},
		"a new address that the pool has accepted": {
			agentLogs(true, errorsOfOak(1100, 1100, conflict)+
				agentLine("oak", 1150, "INFO", "serf: EventMemberJoin: yew 192.0.2.8")),
			Healthy, "that has stopped"},
		"a bad one of several join addresses": {
			agentLogs(true, errorsOfOak(30, 1190, "Failed to resolve x.test: lookup x.test: no such host")),
			CannotTell, "Unresolved: a join address does not resolve"},
	} {
		r := diagnoseText(t, c.logs)

		assert.Equal(t, c.verdict, r.Verdict, name)
		assert.Contains(t, answerOf(t, r), c.words, name)
	}
}

func TestAnotherClusterDoesNotHideACulprit(t *testing.T) {
	t.Parallel()
	files, culprits := logsOf(t, "loss-in")
	foreign := `[ERR] memberlist: discarding packet with unacceptable label "other": from=198.51.100.7:8301` + "\n"
	logs, err := agentlog.Read(t.Context(), append(files, "-"), strings.NewReader(foreign))
	require.NoError(t, err)
	r := Diagnose(logs, Options{})

	assert.Equal(t, HasCulprits, r.Verdict)
	assert.Equal(t, culprits, namesOf(r.Culprits))
	assert.Contains(t, answerOf(t, r), "198.51.100.7")
}

// Without its error lines, this set has only the accusations. Those of the first seconds do not count against a new
// member, but they show that the accuser was running.
func TestAMemberThatProbesNewMembersDoesNotStall(t *testing.T) {
	t.Parallel()
	logs, err := agentlog.Read(t.Context(), []string{filepath.Join("testdata", "setup", "consul-advertise-same")}, nil)
	require.NoError(t, err)
	for _, p := range logs.Pools {
		p.Errors = nil
	}

	assert.NotContains(t, found(Diagnose(logs, Options{})), Stalls)
}

func TestAMemberBehindAFirewallIsUnreachableInAnyNetwork(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob(filepath.Join("testdata", "setup", "consul-advertise-one", "*.log"))
	require.NoError(t, err)
	files = rewritten(t, files, strings.NewReplacer("172.17.0.2", "10.88.5.2").Replace)

	assert.Contains(t, answerOf(t, diagnoseFiles(t, files)), "Wrong setup: a member has joined, but")
}
