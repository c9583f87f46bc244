package agentlog

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// epoch is second 0 of the logs in these tests.
var epoch = time.Date(2024, 3, 5, 16, 0, 0, 0, time.UTC)

func timeAt(second float64) time.Time {
	return epoch.Add(time.Duration(second*1000+0.5) * time.Millisecond)
}

func secondOf(at time.Duration) float64 { return time.Unix(0, int64(at)).Sub(epoch).Seconds() }

func hclog(second float64, rest string) string {
	return timeAt(second).Format("2006-01-02T15:04:05.000Z") + " " + rest + "\n"
}

func join(second float64, name string) string {
	return hclog(second, "[INFO]  agent.client.serf.lan: serf: EventMemberJoin: "+name+" 192.0.2.1")
}

func suspect(second float64, name string) string {
	return hclog(second, "[INFO]  agent.client.memberlist.lan: memberlist: Suspect "+name+" has failed, no acks")
}

func synced(second float64) string { return hclog(second, "[INFO]  agent: Synced node info") }

func isReady(second float64) string { return hclog(second, "[INFO]  agent: Started DNS server") }

func consulBanner(name, datacenter string) string {
	const format = "==> Starting Consul agent...\n  Node name: '%s'\n Datacenter: '%s' (Segment: '')\n"
	return fmt.Sprintf(format, name, datacenter)
}

func start(second float64, name string) string { return consulBanner(name, "dc1") + join(second, name) }

// oldLine is a line of Serf, or of Consul before 1.7.
func oldLine(second float64, message string) string {
	return timeAt(second).Format("2006/01/02 15:04:05") + " [INFO] " + message + "\n"
}

func dskitLine(second float64, rest string) string {
	return "ts=" + timeAt(second).Format(time.RFC3339) + " caller=memberlist_logger.go:74 level=info " + rest + "\n"
}

func dskitStart(second float64, name string) string {
	return dskitLine(second, `msg="Using memberlist cluster node name" name=`+name)
}

func prefixed(prefix, lines string) string {
	return prefix + strings.ReplaceAll(strings.TrimSuffix(lines, "\n"), "\n", "\n"+prefix) + "\n"
}

type files map[string]string

// enter writes the files to a new directory, and makes that the working directory.
func (f files) enter(t testing.TB) {
	t.Chdir(t.TempDir())
	for path, content := range f {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

func (f files) read(t *testing.T) Logs {
	t.Helper()
	f.enter(t)
	logs, err := Read(t.Context(), []string{"."}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return logs
}

// eventsOf lists the events of all pools as "SECOND AGENT KIND MEMBER". A guessed name has a question mark.
func eventsOf(logs Logs) string {
	var pools []string
	for _, p := range logs.Pools {
		name := func(id ID) string {
			switch {
			case id == Nobody:
				return "-"
			case p.Members[id].IsNameGuessed:
				return p.Members[id].Name + "?"
			}
			return p.Members[id].Name
		}

		var events []string
		for e := range p.Events() {
			event := fmt.Sprint(secondOf(e.At), " ", name(e.Agent), " ", kindNames[e.Kind], " ", name(e.Member))
			events = append(events, strings.TrimSuffix(event, " -"))
		}
		pools = append(pools, strings.Join(events, ", "))
	}
	return strings.Join(pools, " | ")
}

type eventCase struct {
	name  string
	files files
	want  string
}

func checkEvents(t *testing.T, cases []eventCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			if got := eventsOf(c.files.read(t)); got != c.want {
				t.Errorf("\ngot  %s\nwant %s", got, c.want)
			}
		})
	}
}

func TestNames(t *testing.T) {
	docker := func(second float64, message string) string {
		return fmt.Sprintf("time=%q level=info msg=%q\n", timeAt(second).Format(time.RFC3339), message)
	}
	suspects := func(second float64, name string) string {
		return docker(second, "memberlist: Suspect "+name+" has failed, no acks received")
	}
	const mutual = "1 a ProbeFailed b, 2 b ProbeFailed a"
	checkEvents(t, []eventCase{
		{"docker service logs", files{"service.log": prefixed("app.0.c36dfe69d479@a | ",
			oldLine(1, "memberlist: Suspect b-41d717516381 has failed")) + prefixed("app.0.42cb8ac892e5@b | ",
			oldLine(2, "memberlist: Suspect a-0ccbd0c301aa has failed"))},
			"1 a-0ccbd0c301aa ProbeFailed b-41d717516381, 2 b-41d717516381 ProbeFailed a-0ccbd0c301aa"},
		{"an apostrophe", files{"x.log": start(1, "lab's-mac") + join(2, "b")},
			"1 lab's-mac Started, 2 lab's-mac Joined b"},
		{"the suffixes of Swarm", files{"x.log": prefixed("Mar 05 16:00:01 a dockerd[9]: ", suspects(1, "b-4a7c90e1b2d4")) +
			prefixed("Mar 05 16:00:02 b dockerd[9]: ", suspects(2, "a-1a7c90e1b2d1"))}, mutual},
		{"the IDs of Swarm", files{
			"a.log": docker(0, "NetworkDB stats a(1a7c90e1b2d1) - netID:x") + suspects(1, "4a7c90e1b2d4"),
			"b.log": docker(0, "New memberlist node - Node:b will use memberlist nodeID:4a7c90e1b2d4 with config:&{}") +
				suspects(2, "1a7c90e1b2d1"),
		}, mutual},
		{"the IDs of containers in another program", files{"x.log": suspects(1, "b-4a7c90e1b2d4")},
			"1 x? ProbeFailed b-4a7c90e1b2d4"},
	})
}

func TestWriterOfAFile(t *testing.T) {
	const kubelet = "/app/0.log"
	const uid = "_12345678-1234-1234-1234-123456789012"
	const mutual = "1 a ProbeFailed b, 2 b ProbeFailed a"
	checkEvents(t, []eventCase{
		{"the banner beats the file name", files{"b.log": start(1, "a") + join(2, "b")}, "1 a Started, 2 a Joined b"},
		{"the own join without a banner", files{"x.log": join(1, "a") + join(1.1, "b") + isReady(1.2)},
			"1 a Started, 1.1 a Joined b"},
		{"a restart names the lines before it", files{"x.log": join(1, "b") + join(90, "a") + isReady(90)},
			"1 a Joined b, 90 a Started"},
		{"the first join of an excerpt", files{"x.log": join(1, "a") + join(2, "b")}, "1 x? Joined a, 2 x? Joined b"},
		{"an excerpt that begins during a start",
			files{"b.log": join(1, "a") + hclog(1, "[INFO]  agent: started state syncer"), "a.log": suspect(2, "b")},
			"1 b Joined a, 2 a ProbeFailed b"},
		{"excerpts that begin with the same join",
			files{"x.log": join(1, "a") + join(3, "b"), "y.log": join(2, "a") + join(4, "b")},
			"1 x? Joined a, 2 y? Joined a, 3 x? Joined b, 4 y? Joined b"},
		{"trimmed logs", files{"x.log": join(1, "a") + join(3, "b"), "y.log": join(2, "b") + join(4, "a")},
			"1 a Started, 2 b Started, 3 a Joined b, 4 b Joined a"},
		{"file names", files{"a.log": suspect(1, "b"), "consul-B.txt": suspect(2, "a")}, mutual},
		{"folders", files{"a/log/app.log": suspect(1, "b"), "b/log/app.log": suspect(2, "a")}, mutual},
		{"pods", files{"ns_a" + uid + kubelet: suspect(1, "b"), "ns_b" + uid + kubelet: suspect(2, "a")}, mutual},
		{"domains", files{"a.log": suspect(1, "b"), "b.example.net.log": suspect(2, "a.example.net")},
			"1 a.example.net ProbeFailed b, 2 b ProbeFailed a.example.net"},
		{"an ambiguous short name",
			files{"a.log": suspect(1, "b"), "b.log": suspect(2, "a.east") + suspect(3, "a.west")},
			"1 a? ProbeFailed b, 2 b ProbeFailed a.east, 3 b ProbeFailed a.west"},
		{"a folder with several logs", files{"c/x.log": suspect(1, "c"), "c/y.log": suspect(2, "d")},
			"1 x? ProbeFailed c, 2 y? ProbeFailed d"},
		{"a file that is named after the accused", files{"a.log": suspect(1, "a")}, "1 a.log? ProbeFailed a"},
		{"a single file in any folder", files{"bob/consul.log": suspect(1, "a")}, "1 consul.log? ProbeFailed a"},
		{"rotated files", files{
			"consul.log.2.gz":       compressed(start(1, "a") + suspect(2, "b")),
			"consul-1600000000.log": suspect(2, "b") + suspect(3, "b"),
			"consul.log":            suspect(3, "b") + suspect(4, "b"),
		}, "1 a Started, 2 a ProbeFailed b, 3 a ProbeFailed b, 4 a ProbeFailed b"},
		{"a library that logs in local time",
			files{"x": start(1, "a") + oldLine(3600, "yamux: ping") + oldLine(5, "yamux: ping") + suspect(9, "b")},
			"1 a Started, 9 a ProbeFailed b"},
		{"the newest line first",
			files{"a.log": suspect(30, "b") + join(20, "b") + join(10, "c") + isReady(9) + join(9, "a")},
			"9 a Started, 10 a Joined c, 20 a Joined b, 30 a ProbeFailed b"},
	})
}

func TestWritersOfAMergedFile(t *testing.T) {
	const mutual = "1 a ProbeFailed b, 2 b ProbeFailed a"
	const whole = "1 a Started, 2 b Started, 8 b ProbeFailed a, 9 a ProbeFailed b"
	one := func(content ...string) files { return files{"all.log": strings.Join(content, "")} }
	both := func(a, b string) files { return one(prefixed(a, suspect(1, "b")), prefixed(b, suspect(2, "a"))) }

	checkEvents(t, []eventCase{
		{"kubectl", both("[pod/a/consul] ", "[pod/b/consul] "), mutual},
		{"Compose", both("a-1  | ", "demo_b_1 | "), mutual},
		{"stern", both("ns a consul ", "ns b consul "), mutual},
		{"syslog", both("Mar  5 17:00:00 a consul[1]: ", "Mar  5 17:00:00 b consul[1]: "), mutual},
		{"grep", both("logs/a/consul.log:7:", "logs/b/consul.log:9:"), mutual},
		{"tail", one("==> a.log <==\n", suspect(1, "b"), "==> b.log <==\n", suspect(2, "a")), mutual},
		{"cat with banners", one(start(1, "a"), suspect(9, "b"), start(2, "b"), suspect(8, "a")), whole},
		{"cat with own joins",
			one(join(1, "a"), isReady(1), suspect(9, "b"), join(2, "b"), isReady(2), suspect(8, "a")), whole},
		{"cat of short logs", one(start(1, "a"), join(2, "b"), start(1.5, "b"), join(2, "a")),
			"1 a Started, 1.5 b Started, 2 a Joined b, 2 b Joined a"},
		{"cat with an excerpt", one(start(1, "a"), suspect(9, "b"), suspect(5, "c")),
			"1 a Started, 5 - ProbeFailed c, 9 a ProbeFailed b"},
		{"cat of excerpts", one(suspect(1, "c"), suspect(9, "c"), suspect(2, "c")),
			"1 - ProbeFailed c, 2 - ProbeFailed c, 9 - ProbeFailed c"},
		{"sorted, with two starts", one(start(1, "a"), start(2, "b"), suspect(9, "c")),
			"1 - Joined a, 2 - Joined b, 9 - ProbeFailed c"},
		{"sorted, with the start of the accused", one(suspect(1, "a"), start(5, "a"), suspect(9, "c")),
			"1 - ProbeFailed a, 5 - Joined a, 9 - ProbeFailed c"},
		{"sorted, with repeated joins", one(join(1, "a"), join(1.1, "a"), join(1.2, "a")),
			"1 - Joined a, 1.1 - Joined a, 1.2 - Joined a"},
		{"sorted, and named after a member", files{"a.log": join(1, "a") + join(1.1, "a") + join(1.2, "a")},
			"1 - Joined a, 1.1 - Joined a, 1.2 - Joined a"},
		{"sorted, and named after a member, beside another log",
			files{"a.log": join(1, "b") + join(1.1, "b") + join(1.2, "b"), "b.log": suspect(5, "a")},
			"1 - Joined b, 1.1 - Joined b, 1.2 - Joined b, 5 b ProbeFailed a"},
		{"cat of excerpts, named after a member",
			files{"a.log": suspect(1, "b") + suspect(9, "b") + suspect(4, "c"), "b.log": suspect(5, "a")},
			"1 - ProbeFailed b, 4 - ProbeFailed c, 5 b ProbeFailed a, 9 - ProbeFailed b"},
		{"cat of rotated files that overlap", files{
			"a.log": suspect(8, "b") + suspect(20, "b") + suspect(1, "b") + suspect(8, "b"), "b.log": suspect(5, "a"),
		}, "1 a ProbeFailed b, 5 b ProbeFailed a, 8 a ProbeFailed b, 20 a ProbeFailed b"},
		{"sorted, with quick probes", one(suspect(1, "a"), suspect(1.1, "a"), suspect(1.2, "b"), suspect(1.3, "a")),
			"1 - ProbeFailed a, 1.1 - ProbeFailed a, 1.2 - ProbeFailed b, 1.3 - ProbeFailed a"},
	})
}

func TestStartsAndLeaves(t *testing.T) {
	leave := hclog(5, "[INFO]  agent: Gracefully shutting down agent...") +
		hclog(5.1, "[INFO]  agent.client: client starting leave") +
		hclog(6, "[INFO]  agent.client.serf.lan: serf: EventMemberLeave: a 192.0.2.1")
	refute := hclog(99, "[WARN]  agent.client.memberlist.lan: memberlist: Refuting a dead message (from: a)")

	checkEvents(t, []eventCase{
		{"one event each", files{"x": start(1, "a") + isReady(1.1) + leave + start(9, "a") + refute},
			"1 a Started, 5 a Leaving, 9 a Started, 99 a RefutedDeath"},
		{"a warning does not date a banner", files{"x": consulBanner("a", "dc1") + refute}, "99 a RefutedDeath"},
		{"dskit accuses its earlier name", files{"x": dskitStart(1, "a-0a1b2c3d") +
			dskitLine(5, `msg="leaving memberlist cluster"`) + dskitStart(9, "a-11112222") +
			dskitLine(15, `msg="Suspect a-0a1b2c3d has failed"`) +
			dskitLine(20, `msg="Suspect b-33334444 has failed"`)},
			"1 a Started, 5 a Leaving, 9 a Started, 20 a ProbeFailed b"},
		{"only dskit has a suffix", files{"x": start(1, "a-0a1b2c3d")}, "1 a-0a1b2c3d Started"},
		{"the copies of -syslog", files{"x": prefixed("Mar  5 17:00:01 a consul[1]: ",
			suspect(1, "b")+"agent.client.memberlist.lan: memberlist: Suspect b has failed")}, "1 a? ProbeFailed b"},
	})
}

func TestNamesOfAlertmanagers(t *testing.T) {
	line := func(second float64, fields string) string {
		return "time=" + timeAt(second).Format(time.RFC3339) + " level=DEBUG component=cluster " + fields + "\n"
	}
	notify := func(second float64, name string) string { return line(second, "msg=NotifyJoin node="+name) }
	start := func(second float64, name string) string {
		return line(second, `msg="Starting Alertmanager"`) + notify(second, name)
	}
	suspect := func(second float64, name string) string {
		return line(second, `msg="[INFO] memberlist: Suspect `+name+` has failed"`)
	}

	restarted := start(1, "01A") + start(20, "01C")
	witness := start(2, "01B") + suspect(10, "01A") + suspect(30, "01C") + suspect(40, "01D")
	const want = "1 a Started, 2 b Started, 10 b ProbeFailed a, 20 a Started, 30 b ProbeFailed a, 40 b ProbeFailed 01D"
	checkEvents(t, []eventCase{
		{"files", files{"a.log": restarted, "b.log": witness}, want},
		{"pods", files{"x": prefixed("[pod/a/am] ", restarted) + prefixed("[pod/b/am] ", witness)}, want},
		{"a rotated file", files{"a.log.1": restarted, "a.log": suspect(50, "01B"), "b.log": witness},
			want + ", 50 a ProbeFailed b"},
		{"no usable name", files{"alertmanager.log": start(1, "01A")}, "1 01A Started"},
		{"cat", files{"x": start(1, "01A") + suspect(9, "01B") + start(2, "01B")},
			"1 01A Started, 2 01B Started, 9 01A ProbeFailed 01B"},
		{"a sorted merge", files{
			"x": start(1, "01A") + start(2, "01B") + notify(5, "01C") + notify(6, "01C") + notify(7, "01D") +
				notify(8, "01D") + suspect(9, "01C"),
			"c": start(4, "01C"),
		}, "4 c Started, 9 - ProbeFailed c"},
	})
}

func TestPools(t *testing.T) {
	wan := hclog(3, "[INFO]  agent.server.memberlist.wan: memberlist: Suspect a.west has failed")
	oldServer := consulBanner("a.example", "east") + oldLine(1, "serf: EventMemberJoin: a.example.east 192.0.2.1") +
		oldLine(1, "serf: EventMemberJoin: a.example 192.0.2.1") +
		oldLine(2, "memberlist: Suspect b.example has failed") +
		oldLine(3, "memberlist: Suspect c.example.east has failed")
	nomadLine := hclog(2, "[INFO]  nomad: memberlist: Suspect b.global has failed")

	for _, c := range []struct {
		name  string
		files files
		want  []string // a member with a log has a star
	}{
		{"LAN and WAN", files{"x": start(1, "a") + suspect(2, "b") + wan},
			[]string{"Consul LAN: a* b", "Consul WAN: a.dc1* a.west"}},
		{"LAN and WAN without modules", files{"x": oldServer, "b.example": oldLine(5, "memberlist: Failed to send")},
			[]string{"Consul LAN: a.example* b.example*", "Consul WAN: a.example.east* c.example.east"}},
		{"products on the same hosts", files{
			"a/consul.log": suspect(1, "b"), "b/consul.log": suspect(1, "a"), "a/nomad.log": nomadLine,
			"a/loki.log": dskitLine(1, `msg="Suspect c-0a1b2c3d has failed"`),
		}, []string{"Consul LAN: a* b*", "Nomad : a* b.global", "Loki or Mimir : a* c"}},
		{"datacenters with the same names", files{
			"x": consulBanner("a", "east") + join(1, "a") + join(2, "b"),
			"y": consulBanner("a", "west") + join(1, "a") + join(2, "c"),
			"d": suspect(3, "c"),
		}, []string{"Consul LAN: a* c d*", "Consul LAN: a* b"}},
		{"two clusters", files{"x": start(1, "a") + join(2, "b"), "y": start(1, "c") + join(2, "d")},
			[]string{"Consul LAN: a* b", "Consul LAN: c* d"}},
		{"excerpts without a common name", files{"a": suspect(1, "b"), "c": suspect(1, "d")},
			[]string{"Consul LAN: a* b c* d"}},
		{"quiet logs", files{
			"x":        dskitStart(1, "a-0a1b2c3d") + dskitLine(9, `msg="Suspect b-0a1b2c3d has failed"`),
			"b":        "level=info ts=2024-03-05T16:00:00Z caller=flush.go:1 msg=flushing\n",
			"promtail": "level=info ts=2024-03-05T16:00:00Z caller=main.go:1 msg=tailing\n",
		}, []string{"Loki or Mimir : a* b*"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			var got []string
			for _, p := range c.files.read(t).Pools {
				got = append(got, fmt.Sprint(p.Product, " ", p.Name, ":", membersOf(p)))
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("\ngot  %q\nwant %q", got, c.want)
			}
		})
	}
}

func membersOf(p *Pool) string {
	names := ""
	for _, m := range p.Members {
		names += " " + m.Name
		if m.HasLog {
			names += "*"
		}
	}
	return names
}
