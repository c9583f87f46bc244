package agentlog

import (
	"archive/tar"
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

func compressed(content string) string {
	var buffer bytes.Buffer
	w := gzip.NewWriter(&buffer)
	io.WriteString(w, content)
	w.Close()
	return buffer.String()
}

func archived(content string) string {
	var buffer bytes.Buffer
	w := tar.NewWriter(&buffer)
	w.WriteHeader(&tar.Header{Name: "b.log", Size: int64(len(content))})
	io.WriteString(w, content)
	w.Close()
	return buffer.String()
}

func readStdin(ctx context.Context, input io.Reader) (Logs, error) {
	return Read(ctx, []string{"-"}, input)
}

func TestEncodings(t *testing.T) {
	first, second := suspect(1, "a"), suspect(2, "b")
	whole := compressed(first + second)
	for name, content := range map[string]string{
		"two members of gzip": compressed(first) + compressed(second),
		"gzip without an end": whole[:len(whole)-4],
		"CRLF and a mark":     "\ufeff" + strings.ReplaceAll(first+second, "\n", "\r\n"),
		"UTF-16":              "\xff\xfe" + strings.Join(strings.Split(first+second, ""), "\x00") + "\x00",
		"a long line":         first + strings.Repeat("x", 20*maxLine) + "\n" + second,
	} {
		logs, err := readStdin(t.Context(), strings.NewReader(content))
		if got := eventsOf(logs); err != nil || got != "1 stdin? ProbeFailed a, 2 stdin? ProbeFailed b" {
			t.Errorf("%s: got %s, %v", name, got, err)
		}
	}
}

func TestYears(t *testing.T) {
	const line = " a consul[1]: agent.client.memberlist.lan: memberlist: Suspect c has failed\n"
	newYear := "Dec 31 23:59:59" + line + "Jan  1 00:00:01" + line
	for _, c := range []struct {
		files files
		want  []string
	}{
		{files{"x": newYear}, []string{"2000-12-31 23:59:59.000", "2001-01-01 00:00:01.000"}},
		{files{"x": newYear, "y": synced(0)}, []string{"2023-12-31 23:59:59.000", "2024-01-01 00:00:01.000"}},
		{files{"x": "Jan  1 00:00:01" + line, "x.1": "Dec 31 23:59:59" + line, "y": synced(0)},
			[]string{"2023-12-31 23:59:59.000", "2024-01-01 00:00:01.000"}},
	} {
		var got []string
		for e := range c.files.read(t).Pools[0].Events() {
			got = append(got, dateOf(e.At))
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("got %v, want %v", got, c.want)
		}
	}
}

func TestCovered(t *testing.T) {
	warning := func(second float64) string { return hclog(second, "[WARN]  agent.client: No servers available") }
	for name, c := range map[string]struct {
		files files
		want  string
	}{
		"up to the last warning": {files{"a": start(1, "a") + warning(9)}, "1-9"},
		"only warnings":          {files{"a": warning(1) + warning(9)}, ""},
		"over a restart":         {files{"a": start(1, "a") + start(50, "a") + synced(60)}, "1-60"},
		"a line in local time":   {files{"a": synced(1) + oldLine(7200, "yamux: timeout") + synced(9)}, "1-9"},
		"rotated files": {files{
			"a.log.2": synced(1) + synced(5), "a.log.1": synced(4) + synced(9), "a.log": synced(20) + synced(30),
		}, "1-9 20-30"},
	} {
		var spans []string
		for _, s := range c.files.read(t).Pools[0].Members[0].Covered {
			spans = append(spans, fmt.Sprint(secondOf(s.From), "-", secondOf(s.Until)))
		}
		if got := strings.Join(spans, " "); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestErrorsOfOverlappingFilesCountOnce(t *testing.T) {
	full := func(second float64) string {
		return hclog(second, "[WARN]  agent.client.memberlist.lan: memberlist: handler queue full, dropping message")
	}
	logs := files{"a.log.1": full(1) + full(1) + full(2), "a.log": full(2) + full(3)}.read(t)

	got := logs.Pools[0].Errors
	if len(got) != 1 || got[0].Hint != overload || got[0].Phrase != "handler queue full" || len(got[0].Times) != 4 {
		t.Errorf("got %v, want 4 lines of overload", got)
	}
}

func TestNotes(t *testing.T) {
	cut := compressed(start(1, "b"))
	for _, c := range []struct {
		files files
		want  string
	}{
		{files{}, ""},
		{files{"1": "", "2": "x", "3\x1b": "x", "4": "x", "5": "x"},
			`found no lines of memberlist in 1, 2, 3\x1b and 2 more,`},
		{files{"x": "\x7fELF\x00\x00\x01\n"}, "skipped x: neither text nor gzip"},
		{files{"x": "\x28\xb5\x2f\xfd\x04\x00\x85"}, "skipped x (zstd): only gzip is read"},
		{files{"x": "BZh91AY&SY\x85", "y": "\xfd7zXZ\x00"}, "skipped x (bzip2) and y (xz): only gzip is read"},
		{files{"x": "PK\x03\x04" + start(1, "b")}, "skipped x (ZIP): only gzip is read"},
		{files{"x": compressed(archived(suspect(1, "a") + suspect(2, "a")))}, "skipped x: neither text nor gzip"},
		{files{"x": "LPKSHHRH\x02\x00\x00\x00"}, "skipped x: neither text nor gzip"},
		{files{"x": "\x00\x00" + start(1, "b") + "cut\x00\x00\n"}, ""},
		{files{"x": cut[:len(cut)-4]}, "only a part of x could be read"},
		{files{"x": "[INFO] memberlist: Suspect b has failed\n"}, "skipped lines without a date and a time in x;"},
		{files{"x": consulBanner("b", "dc1") + oldLine(1, "agent: Synced node info")}, "the times in x have no zone"},
		{files{"x": consulBanner("b", "dc1")}, "no line of x has the level INFO or below"},
		{files{"x": prefixed("b | ", start(1, "b")) + prefixed("c | ", consulBanner("c", "dc1"))}, ""},
		{files{"x": suspect(1, "a")}, "the names for x come from file names or prefixes"},
		{files{"x": suspect(9, "a") + suspect(1, "a")}, "some lines of x do not tell which agent wrote them;"},
	} {
		c.files["a.log"] = start(1, "a")
		notes := c.files.read(t).Notes
		if len(notes) > 1 || !strings.HasPrefix(strings.Join(notes, ""), c.want) || c.want == "" && len(notes) > 0 {
			t.Errorf("got %q, want %q", notes, c.want)
		}
	}
}

func TestSpecialFilesInADirectory(t *testing.T) {
	files{"a.log": start(1, "a")}.enter(t)
	err := errors.Join(syscall.Mkfifo("pipe", 0o600), os.Symlink(".", "here"), os.Symlink("nowhere", "broken"))
	if err != nil {
		t.Fatal(err)
	}

	logs, err := Read(t.Context(), []string{".", "a.log"}, nil)
	want := []string{
		"could not read broken (no such file or directory)",
		"skipped pipe: a pipe or a device is read only if it is named as an argument",
	}
	if err != nil || !slices.Equal(logs.Notes, want) || eventsOf(logs) != "1 a Started" {
		t.Errorf("got %s, %q, %v", eventsOf(logs), logs.Notes, err)
	}
}

// An endless reader returns the lines of a function, which gets the number of each.
type endless struct {
	line   func(int) string
	count  int
	unread string
}

func (e *endless) Read(p []byte) (int, error) {
	if e.unread == "" {
		e.count++
		e.unread = e.line(e.count)
	}
	n := copy(p, e.unread)
	e.unread = e.unread[n:]
	return n, nil
}

func repeating(content string) io.Reader { return &endless{line: func(int) string { return content }} }

func TestRefusals(t *testing.T) {
	files{"empty/.hidden": start(1, "a")}.enter(t)
	bomb := func(line string) io.Reader { return repeating(compressed(strings.Repeat(line, 1<<20/len(line)))) }
	names := &endless{line: func(i int) string { return suspect(1, fmt.Sprint(i)) }}
	quietAlertmanager := `ts=2024-03-05T16:00:00Z caller=cluster.go:7 level=info component=cluster msg="gossip settled"`

	for _, c := range []struct {
		path  string
		stdin io.Reader
		want  string
	}{
		{"missing", nil, "cannot read missing: no such file or directory"},
		{"empty", nil, "found no files to read"},
		{"-", strings.NewReader(quietAlertmanager), "Alertmanager with --log.level=debug"},
		{"-", repeating("y\n"), "cannot diagnose: found no lines of memberlist in stdin"},
		{"-", repeating(strings.Repeat("\x00", 1<<16)), "cannot read stdin: line 1: the line has no end within 64 MiB"},
		{"-", bomb(suspect(1, "a")), "cannot read stdin: the gzip data expands by more than the limit of 200 times"},
		{"-", bomb("\n"), "cannot read stdin: the gzip data expands by more than the limit of 200 times"},
		{"-", names, "cannot read stdin: the logs name more than 100,000 members"},
	} {
		_, err := Read(t.Context(), []string{c.path}, c.stdin)
		if !errors.Is(err, problem.Invalid) || !strings.Contains(err.Error()+problem.HintOf(err), c.want) {
			t.Errorf("got %v, want %s", err, c.want)
		}
	}
}

func TestContextEndsTheWaitForAPipe(t *testing.T) {
	r, w := io.Pipe()
	defer w.Close()

	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		io.WriteString(w, suspect(1, "a"))
		cancel()
	}()
	if _, err := readStdin(ctx, r); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

func TestEventsAreSortedAndDistinct(t *testing.T) {
	const members = 3
	random := rand.New(rand.NewPCG(1, 2))
	events := make([]Event, 5*maxRun)
	for i := range events {
		at := time.Duration(random.IntN(5000)) * time.Millisecond
		events[i] = Event{at, Kind(1 + random.IntN(10)), ID(random.IntN(members) - 1), ID(random.IntN(members) - 1)}
	}
	pool := NewPool(Serf, make([]Member, members), events)

	slices.SortStableFunc(events, func(a, b Event) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Agent, b.Agent))
	})
	seen := map[Event]bool{}
	want := slices.DeleteFunc(events, func(e Event) bool {
		isDuplicate := seen[e]
		seen[e] = true
		return isDuplicate
	})
	if !slices.Equal(slices.Collect(pool.Events()), want) {
		t.Error("Events differs from the sorted events")
	}
}

func FuzzRead(f *testing.F) {
	f.Add(start(1, "a") + suspect(9, "b") + join(2, "b") + isReady(2) + suspect(8, "a"))
	f.Add(prefixed("[pod/a/loki] ", dskitStart(1, "a-0a1b2c3d")+dskitLine(2, `msg="Suspect b-0a1b2c3d has failed"`)))
	f.Add(consulBanner("a", "dc1") + oldLine(1, "serf: EventMemberJoin: a.dc1 ::1") +
		oldLine(2, "Suspect b.dc1 has failed"))
	f.Add("Dec 31 23:59:59 a consul[1]: serf: EventMemberLeave: a x\n" +
		"Jan  1 00:00:00 b nomad: memberlist: Refuting a dead message")
	f.Add(`<3>1 2024-03-05T16:10:30Z h a 8 - - ` +
		`{"log":"{\"ts\":1709655029.1,\"msg\":\"Suspect \\u0061 has failed\"}\n"}`)
	f.Add("==> a.log <==\n" + hclog(1, "[WARN] agent.server.memberlist.wan: memberlist: handler queue full"))
	f.Add(compressed(suspect(1, "a")))

	f.Fuzz(func(t *testing.T, content string) {
		logs, err := readStdin(t.Context(), strings.NewReader(content))
		if err != nil {
			return
		}

		if len(logs.Pools) == 0 {
			t.Fatal("no pool")
		}
		for _, note := range logs.Notes {
			if text.Printable(note) != note {
				t.Errorf("the note %q is not printable", note)
			}
		}
		for _, p := range logs.Pools {
			checkMembers(t, p)
			checkOrderAndIDs(t, p)
		}
	})
}

func checkMembers(t *testing.T, p *Pool) {
	for i, m := range p.Members {
		if m.Name == "" || i > 0 && p.Members[i-1].Name >= m.Name {
			t.Errorf("the members are not named, sorted and distinct: %v", p.Members)
		}
		for j, s := range m.Covered {
			if s.From <= 0 || s.From > s.Until || j > 0 && m.Covered[j-1].Until >= s.From {
				t.Errorf("the spans are not ascending: %v", m.Covered)
			}
		}
	}
}

func checkOrderAndIDs(t *testing.T, p *Pool) {
	var last time.Duration
	for e := range p.Events() {
		hasWriter := e.Agent == Nobody || p.Members[e.Agent].HasLog && e.Member != e.Agent
		needsMember := e.Kind != Refuted && e.Kind != RefutedDeath && e.Kind < Started
		isValid := ProbeFailed <= e.Kind && e.Kind <= Leaving && int(e.Member) < len(p.Members)
		if e.At < last || !hasWriter || !isValid || needsMember && e.Member == Nobody {
			t.Errorf("wrong event: %+v", e)
		}
		last = e.At
	}
}

// BenchmarkRead reads a merged log of 1,000 agents in which every line is an event.
func BenchmarkRead(b *testing.B) {
	var content strings.Builder
	for i := range 200_000 {
		line := suspect(float64(i)/100, fmt.Sprint("node-", (i+1)%1000))
		fmt.Fprintf(&content, "[pod/node-%d/consul] %s", i%1000, line)
	}

	b.SetBytes(int64(content.Len()))
	for b.Loop() {
		logs, err := readStdin(b.Context(), strings.NewReader(content.String()))
		if err != nil {
			b.Fatal(err)
		}
		for range logs.Pools[0].Events() {
		}
	}
}
