package agentlog

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

var kindNames = map[Kind]string{
	0: "none", ProbeFailed: "ProbeFailed", OnlyTCP: "OnlyTCP", Refuted: "Refuted", RefutedDeath: "RefutedDeath",
	Marked: "Marked", Confirmed: "Confirmed", Failed: "Failed", Joined: "Joined", Left: "Left",
	Started: "Started", Leaving: "Leaving",
	banner: "banner", preparing: "preparing", named: "named", startedAs: "startedAs", notified: "notified",
	mentioned: "mentioned",
}

func dateOf(at time.Duration) string {
	return time.Unix(0, int64(at)).UTC().Format("2006-01-02 15:04:05.000")
}

func parsed(text string) line {
	var l line
	l.parse(text)
	return l
}

func TestMessages(t *testing.T) {
	for message, want := range map[string]string{
		"Suspect web-1 has failed, no acks received":                              "ProbeFailed web-1",
		"Suspect my laptop has failed, no acks received":                          "ProbeFailed my laptop",
		"Was able to connect to a over TCP but UDP probes failed, network may be": "OnlyTCP a",
		"Was able to connect to a but other probes failed, network may be":        "OnlyTCP a",
		"Was able to reach a via TCP but not UDP, network may be misconfigured":   "OnlyTCP a",
		"Refuting a suspect message (from: a)":                                    "Refuted a",
		"Refuting a suspect message (from: )":                                     "Refuted",
		"Refuting a dead message (from: a)":                                       "RefutedDeath a",
		"Marking a as failed, suspect timeout reached (1 peer confirmations)":     "Marked a",
		"Marking a as failed, suspect timeout reached (2 peer confirmations)":     "Confirmed a",
		"Marking a as failed, suspect timeout reached":                            "Marked a",
		"EventMemberFailed: a 2001:db8::3":                                        "Failed a",
		"EventMemberFailed: a x.x.x.x":                                            "Failed a",
		`EventMemberJoin: a 192.0.2.8: partition=b segment=""`:                    "Joined a",
		"EventMemberJoin: my laptop 192.0.2.8":                                    "Joined my laptop",
		"EventMemberLeave: a 192.0.2.3":                                           "Left a",
		"Shutdown without a Leave":                                                "Leaving",
		"Initiating push/pull sync with: a 192.0.2.6:7946":                        "mentioned a",

		"EventMemberLeave (forced): a 192.0.2.3":                "none",
		"EventMemberUpdate: a":                                  "none",
		"EventMemberJoin: cut-o":                                "none",
		"Failed fallback TCP ping: timeout 1s":                  "none",
		"Failed UDP ping: a (timeout reached)":                  "none",
		"Refuting an alive message for 'a' (192.0.2.22:8301)":   "none",
		"Initiating push/pull sync with:  192.0.2.6:7946":       "none",
		"Suspect " + strings.Repeat("x", 256) + " has failed, ": "none",
	} {
		l := parsed("2024/03/05 16:10:29 [WARN] memberlist: " + message)
		got := kindNames[l.kind]
		if l.kind != 0 {
			got = strings.TrimSpace(got + " " + l.name)
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", message, got, want)
		}
	}
}

// The lines are from recordings of the products.
func TestLinesOfProducts(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{`    2026-12-29T14:09:50.033+0100 [INFO]  agent.server.serf.wan: serf: EventMemberJoin: fir.dc1 10.13.5.85`,
			"2026-12-29 13:09:50.033 Consul WAN Joined fir.dc1"},
		{`    {"@level":"info","@message":"serf: EventMemberJoin: ip-10-99-7-114 10.99.7.114",` +
			`"@module":"agent.client.serf.lan","@timestamp":"2026-12-29T13:06:37.562292Z"}`,
			"2026-12-29 13:06:37.562 Consul Joined ip-10-99-7-114"},
		{`2026/10/27 19:26:50 [INFO] serf: EventMemberFailed: ip-10-0-5-130 10.0.5.130`,
			"2026-10-27 19:26:50.000 Serf Failed ip-10-0-5-130"},
		{`2026/10/29 23:27:11 [INFO] memberlist: Suspect cache-03 has failed, no acks received`,
			"2026-10-29 23:27:11.000 memberlist ProbeFailed cache-03"},
		{`    2026-12-30T05:13:27.898Z [INFO]  nomad.raft: initial configuration: index=0 servers=[]`,
			"2026-12-30 05:13:27.898 Nomad preparing "},
		{`    2026-12-30T05:15:33.452Z [WARN]  nomad: memberlist: Refuting a suspect message (from: nomad-2.global)`,
			"2026-12-30 05:15:33.452 Nomad Refuted nomad-2.global"},
		{`{"@level":"warn","@message":"memberlist: Was able to connect to nomad-4.global over TCP but UDP probes ` +
			`failed, network may be misconfigured","@module":"nomad","@timestamp":"2026-12-30T05:14:28.348722Z"}`,
			"2026-12-30 05:14:28.348 Nomad OnlyTCP nomad-4.global"},
		{`level=info ts=2026-12-30T05:14:52.962352364Z caller=memberlist_client.go:571 msg="Using memberlist cluster ` +
			`label and node name" cluster_label= node=loki-backend-0-43a55365`,
			"2026-12-30 05:14:52.962 Loki or Mimir startedAs loki-backend-0-43a55365"},
		{`ts=2026-12-30T05:15:42.964636246Z caller=memberlist_logger.go:74 level=info ` +
			`msg="Suspect loki-write-2-3a21db8d has failed, no acks received"`,
			"2026-12-30 05:15:42.964 Loki or Mimir ProbeFailed loki-write-2-3a21db8d"},
		{`level=info ts=2026-12-30T05:17:02.103529405Z caller=memberlist_client.go:1003 ` +
			`msg="leaving memberlist cluster"`,
			"2026-12-30 05:17:02.103 Loki or Mimir Leaving "},
		{`{"caller":"memberlist_logger.go:74","level":"warn","msg":"Refuting a suspect message ` +
			`(from: store-gateway-0-03f499e6)","ts":"2026-12-30T05:16:51.834217679Z"}`,
			"2026-12-30 05:16:51.834 Loki or Mimir Refuted store-gateway-0-03f499e6"},
		{`ts=2026-12-30T05:14:35.287Z caller=delegate.go:236 level=debug component=cluster received=NotifyJoin ` +
			`node=01MB2NY7WGWTA7KKB9QV490D0A addr=10.77.0.11:9094`,
			"2026-12-30 05:14:35.287 Alertmanager notified 01MB2NY7WGWTA7KKB9QV490D0A"},
		{`{"caller":"cluster.go:339","component":"cluster","level":"debug","memberlist":"2026/12/30 05:15:21 [INFO] ` +
			`memberlist: Suspect 01MB2NYF6TCM2AQ8RKTAD6RR0F has failed, no acks received\n",` +
			`"ts":"2026-12-30T05:15:21.760Z"}`,
			"2026-12-30 05:15:21.760 Alertmanager ProbeFailed 01MB2NYF6TCM2AQ8RKTAD6RR0F"},
	} {
		l := parsed(c.text)
		product := string(products[l.software])
		if l.isWAN {
			product += " WAN"
		}
		if got := fmt.Sprint(dateOf(l.at), " ", product, " ", kindNames[l.kind], " ", l.name); got != c.want {
			t.Errorf("%s:\ngot  %s\nwant %s", c.text, got, c.want)
		}
	}
}

func TestEnvelopes(t *testing.T) {
	const (
		message = "memberlist: Suspect a has failed, no acks received"
		inner   = "2024-03-05T12:10:29.193-0400 [INFO]  agent.client.memberlist.lan: " + message
		old     = "2024/03/05 18:10:29 [INFO] " + message
		logfmt  = `ts=2024-03-05T16:10:29.193Z level=info msg="Suspect a has failed, no acks received"`
		exact   = "2024-03-05 16:10:29.193"
	)
	quoted := strings.ReplaceAll(logfmt, `"`, `\"`)
	asBytes := strings.ReplaceAll(fmt.Sprint([]byte("\x1b[32m"+inner)), " ", ",")

	for name, c := range map[string]struct{ text, origin, time string }{
		"syslog":          {"Mar  5 18:10:30 h consul[812]:     " + inner, "h consul", exact},
		"other language":  {"мар 05 19:10:29 h consul[812]: " + inner, "h consul", exact},
		"no inner time":   {"Mar 05 16:10:29 h consul: " + message, "h consul", "1904-03-05 16:10:29.000"},
		"short-iso":       {"2024-03-05T18:10:31+0200 h consul[8]: " + old, "h consul", "2024-03-05 16:10:29.000"},
		"RFC 3164":        {"<30>Mar  5 18:10:30 h consul[812]: " + inner, "h consul", exact},
		"RFC 5424":        {`<30>1 2024-03-05T16:10:30Z h consul 812 - [a b="c"] ` + inner, "h consul", exact},
		"journal in JSON": {`{"MESSAGE":"` + inner + `","_HOSTNAME":"h"}`, "h", exact},
		"journal's time":  {`{"__REALTIME_TIMESTAMP":"1709655029193512","MESSAGE":"` + message + `"}`, "", exact},
		"journal's bytes": {`{"MESSAGE":` + asBytes + `}`, "", exact},
		"a second time": {`{"@message":"` + message + `","@timestamp":"2024-03-05T16:10:29.193Z","time":2500123456}`,
			"", exact},
		"Docker":         {`{"log":"` + quoted + `\n","time":"2024-03-05T16:10:30Z"}`, "", exact},
		"nested escapes": {`{"log":"{\"ts\":1709655029.193,\"msg\":\"Suspect \\u0061 has failed\"}\n"}`, "", exact},
		"CRI":            {"2024-03-05T16:10:29.193771234Z stderr F " + old, "", exact},
		"kubectl":        {"[pod/h/consul] 2024-03-05T16:10:30.1Z " + inner, "pod/h/consul", exact},
		"stern":          {"\x1b[96mh\x1b[0m \x1b[36mloki\x1b[0m " + logfmt, "h loki", exact},
		"Compose":        {"h-1  |     " + inner, "h-1", exact},
		"grep -Hn":       {"logs/h.log:412:" + inner, "logs/h.log", exact},
		"logcli":         {`2024-03-05T16:10:29Z {pod="h"} ` + logfmt, "h", exact},
		"slog":           {`time=2024-03-05T16:10:29.193Z level=DEBUG msg="[INFO] ` + message + `"`, "", exact},
		"level alone":    {"2024-03-05 16:10:29,193 +0000 INFO " + message, "", exact},
		"zero bytes":     {"\x00\x00\x00" + inner, "", exact},
	} {
		l := parsed(c.text)
		origin := strings.Join(wordsOfOrigin(string(l.origin)), " ")
		if l.kind != ProbeFailed || l.name != "a" || origin != c.origin || dateOf(l.at) != c.time {
			t.Errorf("%s: got %s of %q from %q at %s", name, kindNames[l.kind], l.name, origin, dateOf(l.at))
		}
	}
}

func TestBannerInEnvelopes(t *testing.T) {
	for prefix, origin := range map[string]string{
		"":                                     "",
		"h.log:":                               "h.log",
		"Mar  5 18:10:30 h consul[812]: ":      "h consul",
		"[pod/h/consul] 2024-03-05T16:10:30Z ": "pod/h/consul",
	} {
		l := parsed(prefix + "         Node name: 'a'")
		got := strings.Join(wordsOfOrigin(string(l.origin)), " ")
		if l.kind != named || l.name != "a" || got != origin {
			t.Errorf("%q: got %s of %q from %q", prefix, kindNames[l.kind], l.name, got)
		}
	}
}

func TestQueryForAPhraseIsNoEvent(t *testing.T) {
	l := parsed(`level=info ts=2024-03-05T16:10:29Z msg="executing query" query="memberlist: Suspect a has failed"`)
	if l.kind != 0 {
		t.Errorf("got %s", kindNames[l.kind])
	}
}

func TestEndingsOfFiles(t *testing.T) {
	for name, want := range map[string]string{
		"consul.log.2.gz":                    "consul",
		"consul.log-20240305":                "consul",
		"consul-1600000000123456789.log":     "consul",
		"consul-2024-03-05T16-10-29.193.log": "consul",
		"syslog.1":                           "syslog",
		"consul-1.log":                       "consul-1",
		"a.logistics.example.log":            "a.logistics.example",
		"192.0.2.1":                          "192.0.2.1",
		"ip-10-0-0-1.txt":                    "ip-10-0-0-1",
	} {
		if got := withoutEndings(name); got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}
