package main

import (
	"flag"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-metrics"
)

// logFlags are the flags that TestLogs uses. It shares some with TestMeasure.
var logFlags = strings.Fields("dir program incident quiet stagger n length latency loss rack every rejoin")

var (
	logDir      = flag.String("dir", "", "new folder for the logs and truth.txt")
	programName = flag.String("program", "serf", "what writes the logs: serf, memberlist or dskit")
	incidents   = flag.String("incident", "quiet", "NAME or NAME=VALUE, or several joined by +; see causes_test.go")
	quiet       = flag.Duration("quiet", time.Minute, "time before and after the incident")
	stagger     = flag.Duration("stagger", 0, "time between the beginnings of several incidents")
)

// TestLogs runs a cluster through an incident in virtual time. It writes the log of each machine, and the cause to
// truth.txt, as test data for gossip diagnose:
//
//	go test -run Logs -args -dir /tmp/logs -program serf -n 12 -length 2m -incident in=0.7+stall=8s
//
// The lines are the libraries' own, except that dskit itself does not run: memberlist gets its settings and a model of
// its transport, and the agents imitate its log format and its lines on starting, leaving and failed writes.
func TestLogs(t *testing.T) {
	if *logDir == "" {
		t.Skip("this is a generator, not a check; name a -dir to run it")
	}
	checkLogFlags(t)

	r := &recording{logs: make(map[string]*machineLog), agents: make([]*agent, *nodes)}
	r.latency = func(int, int) time.Duration { return *latency }
	if _, err := metrics.NewGlobal(&metrics.Config{FilterDefault: true, TimerGranularity: 1}, r); err != nil {
		t.Fatal(err)
	}

	// The agents run on the virtual clock of synctest, so no sleep in a recording takes real time.
	synctest.Test(t, r.run)
	if t.Failed() {
		return
	}
	if err := r.save(*logDir); err != nil {
		t.Fatal(err)
	}
}

// checkLogFlags refuses the flags with which truth.txt would describe an incident that has not happened.
func checkLogFlags(t *testing.T) {
	flag.Visit(func(f *flag.Flag) {
		if !slices.Contains(logFlags, f.Name) && !strings.HasPrefix(f.Name, "test.") {
			t.Fatalf("-%s has no effect on the logs; use only %v", f.Name, logFlags)
		}
	})

	_, isKnown := programs[*programName]
	switch {
	case !isKnown:
		t.Fatalf("unknown -program %q; use serf, memberlist or dskit", *programName)
	case *nodes < 2 || *nodes > maxHosts:
		t.Fatalf("-n is %d; use 2 to %d", *nodes, maxHosts)
	case *length <= 0:
		t.Fatalf("-length is %v; use a time above 0", *length)
	case *quiet < 0 || *stagger < 0:
		t.Fatalf("-quiet is %v and -stagger is %v; neither may be negative", *quiet, *stagger)
	case *loss < 0 || *loss >= 1:
		t.Fatalf("-loss is %v; use a probability below 1, such as 0.05", *loss)
	}
}

// A recording is a cluster whose logs are kept. As the sink of memberlist's metrics, it sees the end of each probe.
type recording struct {
	network
	metrics.BlackholeSink
	t        *testing.T
	machines []machine // as they are before the incident

	// The causes fill these fields before the incident begins.
	taken   int // the number of machines, from the first one on, that have a part in the incident
	planned []fault
	steps   []func() // they run at the same time, and the incident ends with the last of them

	mu     sync.Mutex // guards all below
	agents []*agent   // the latest agent of each index
	logs   map[string]*machineLog
	truth  truth
}

// A machineLog has the lines of all agents of one machine.
type machineLog struct {
	text   strings.Builder
	logger *log.Logger // writes to text
}

func (r *recording) run(t *testing.T) {
	const startUp = 20 * time.Second
	r.t = t
	r.machines = newMachines(*nodes, *programName == "dskit")

	someDay := time.Date(2026, time.October, 1, 0, 0, 0, 0, time.UTC)
	sleepUntil(someDay.Add(rand.N(30 * 24 * time.Hour)))
	r.truth.from = time.Now().Add(startUp + *quiet)
	r.plan(*incidents)
	r.setFaults(r.planned)

	defer r.stop()
	for _, i := range rand.Perm(*nodes) {
		r.start(r.machines[i])
		time.Sleep(rand.N(startUp / time.Duration(*nodes)))
	}

	sleepUntil(r.truth.from.Add(-time.Millisecond))
	for _, a := range r.running() {
		if known := a.list.NumMembers(); known != *nodes {
			t.Fatalf("%s knows only %d members before the incident; use a longer -quiet", a.name, known)
		}
	}

	var wg sync.WaitGroup
	for _, step := range r.steps {
		wg.Go(step)
	}
	wg.Wait()
	r.truth.to = time.Now()
	time.Sleep(*quiet)
}

func sleepUntil(t time.Time) { time.Sleep(time.Until(t)) }

// start starts an agent, which then joins the cluster.
func (r *recording) start(m machine) {
	a := &agent{machine: m, endpoint: r.add(m.index, m.host), log: r.logOf(m)}
	if err := programs[*programName].start(a); err != nil {
		r.t.Fatal(err)
	}

	r.mu.Lock()
	r.agents[m.index] = a
	r.mu.Unlock()
	go r.stayJoined(a)
}

func (r *recording) logOf(m machine) *log.Logger {
	r.mu.Lock()
	defer r.mu.Unlock()

	if r.logs[m.name] == nil {
		l := new(machineLog)
		l.logger = log.New(&l.text, "", 0)
		r.logs[m.name] = l
	}
	return r.logs[m.name].logger
}

// stayJoined contacts a few other agents until one answers, and with -rejoin again in each interval.
func (r *recording) stayJoined(a *agent) {
	const seedCount, retryInterval = 3, 5 * time.Second
	for !a.endpoint.crashed.Load() {
		var seeds []string
		for _, other := range r.running() {
			if other != a && len(seeds) < seedCount {
				seeds = append(seeds, other.endpoint.addr.String())
			}
		}

		reached, _ := a.join(seeds) // an error means that none was reached
		switch {
		case reached == 0:
			time.Sleep(retryInterval)
		case *rejoinInterval > 0:
			time.Sleep(*rejoinInterval)
		default:
			return
		}
	}
}

// running returns the agents that have not ended, in random order.
func (r *recording) running() []*agent {
	r.mu.Lock()
	defer r.mu.Unlock()

	agents := slices.DeleteFunc(slices.Clone(r.agents), func(a *agent) bool {
		return a == nil || a.endpoint.crashed.Load()
	})
	rand.Shuffle(len(agents), func(i, j int) { agents[i], agents[j] = agents[j], agents[i] })
	return agents
}

func (r *recording) agentOf(m machine) *agent {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.agents[m.index]
}

func (r *recording) stop() {
	for _, a := range r.running() {
		a.kill()
	}
	time.Sleep(10*time.Minute + *rejoinInterval) // until all timeouts have passed
}

// AddSampleWithLabels gets the duration of each probe, at its end.
func (r *recording) AddSampleWithLabels(key []string, _ float32, node []metrics.Label) {
	if key[len(key)-1] != "probeNode" {
		return
	}

	r.mu.Lock()
	agents := slices.Clone(r.agents)
	r.mu.Unlock()
	for _, a := range agents {
		if a != nil && a.name == node[0].Value {
			a.endpoint.holdProbes(a.probeInterval)
		}
	}
}

func (r *recording) save(dir string) error {
	if err := os.Mkdir(dir, 0o777); err != nil {
		return fmt.Errorf("-dir must be a new folder: %w", err)
	}

	for name, l := range r.logs {
		if err := os.WriteFile(filepath.Join(dir, name+".log"), []byte(l.text.String()), 0o666); err != nil {
			return err
		}
	}
	return os.WriteFile(filepath.Join(dir, "truth.txt"), []byte(r.truth.String()), 0o666)
}
