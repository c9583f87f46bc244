package main

import (
	"cmp"
	"flag"
	"fmt"
	"log"
	"maps"
	"math"
	"math/bits"
	"math/rand/v2"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-metrics"
	"github.com/hashicorp/memberlist"
)

var (
	scenario  = flag.String("scenario", "", "what to measure: idle, crash, pause, partition, split, event or incident")
	config    = flag.String("config", "lan", "memberlist's configuration: lan, wan, local, loki or mimir")
	nodes     = flag.Int("n", 100, "number of nodes")
	runs      = flag.Int("runs", 1, "number of clusters")
	repeats   = flag.Int("repeats", 1, "measurements in each cluster")
	length    = flag.Duration("length", time.Minute, "time of one measurement")
	pause     = flag.Duration("pause", 10*time.Second, "length of a pause or a partition")
	cutOff    = flag.Int("cut-off", 50, "number of nodes on one side of a partition")
	loss      = flag.Float64("loss", 0, "probability that a packet is lost")
	latency   = flag.Duration("latency", time.Millisecond, "one-way latency within a zone")
	between   = flag.Duration("between", 0, "one-way latency between three zones; 0: there is one zone")
	aligned   = flag.Bool("aligned", false, "start all nodes at one instant, so that their tickers fire together")
	tcp       = flag.Bool("tcp", true, "retry a probe over TCP")
	suspicion = flag.Int("suspicion", 0, "SuspicionMult; 0: that of the configuration")
	encrypt   = flag.Bool("encrypt", false, "encrypt with AES")
	payloads  = flag.Bool("payloads", false, "add tags and coordinates of the size that Consul's have")
)

// TestMeasure runs clusters of the real memberlist in virtual time, and prints the targets of gossip reproduce
// memberlist. memberlist seeds its own random numbers, so the results vary. Without -args, go test would take
// -n as its own flag, and run nothing:
//
//	go test -run Measure -timeout 0 -args -scenario crash -config wan -length 150s -runs 40
//	go test -run Measure -timeout 0 -args -scenario incident -n 50 -length 2m -runs 20 -out 0.5
//
// For the other incidents, replace -out 0.5 with -in 0.8 (incoming loss), -rack 1 -in 1 -out 1 -udp (blocked UDP),
// -stall 12s (stalls) or -rack 1 -lag 2s (a late node). The scenario partition prints t_recover as healed_100.
//
// The next command measures Loki. With -config mimir it uses Mimir's writers, and -seeds 3 limits the seeds:
//
//	go test -run Measure -timeout 0 -args -scenario split -config loki -n 30 -cut-off 15 \
//		-pause 4m -length 5m -rejoin 1m -runs 20
func TestMeasure(t *testing.T) {
	if *scenario == "" {
		t.Skip("this is a measurement, not a check; select a -scenario to run it")
	}
	sink := new(suspicionSink)
	if _, err := metrics.NewGlobal(&metrics.Config{FilterDefault: true, TimerGranularity: 1}, sink); err != nil {
		t.Fatal(err)
	}
	values := make(map[string][]float64)
	for range *runs {
		synctest.Test(t, func(t *testing.T) {
			c := startCluster(t)
			sink.cluster.Store(c)
			defer sink.cluster.Store(nil)
			defer c.stop()
			for i := range *repeats {
				m := c.members[1+i%(*nodes-1)]
				for name, value := range c.measure(t, m) {
					values[name] = append(values[name], value)
				}
				if *scenario == "crash" {
					m.restart(t)
				}
				time.Sleep(rand.N(5 * time.Second))
			}
		})
	}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		var sum, squares float64
		for _, x := range values[name] {
			sum, squares = sum+x, squares+x*x
		}
		count := float64(len(values[name]))
		stderr := math.Sqrt(max(squares/count-sum*sum/count/count, 0) / max(count-1, 1))
		fmt.Printf("%-18s %.5g ±%.2g (%v)\n", name, sum/count, stderr, count)
	}
}

type cluster struct {
	network
	members          []*member
	pushPullInterval time.Duration
	byName           map[string]*member
	suspicions       atomic.Int64 // see suspicionSink

	mu          sync.Mutex // guards all below, and member.seen, failed and lastMissed
	subject     string     // the node that has crashed or paused; or ""
	learned     []time.Time
	falseDeaths int
	bySubject   map[string]float64 // nil except during an incident
	alarms      map[string]*alarm  // by the name of the member
}

// member is a node, and the delegate of its memberlist.
type member struct {
	cluster  *cluster
	name     string
	endpoint *endpoint
	list     *memberlist.Memberlist
	queue    *memberlist.TransmitLimitedQueue
	seen     map[string]bool // events
	tags     []byte
	failed   map[string]string // the addresses of the members that it has declared dead, by name

	probeInterval time.Duration
	lastMissed    string // the target of its last failed probe
}

func startCluster(t *testing.T) *cluster {
	c := &cluster{byName: make(map[string]*member)}
	c.latency = func(from, to int) time.Duration {
		if *between > 0 && from%3 != to%3 {
			return *between
		}
		return *latency
	}
	for i := range *nodes {
		c.members = append(c.members, &member{cluster: c, name: fmt.Sprintf("node-%03d", i), endpoint: c.add(i, i),
			seen: map[string]bool{}, failed: map[string]string{}})
	}
	for _, m := range c.members {
		c.byName[m.name] = m
		m.start(t)
		if !*aligned {
			time.Sleep(rand.N(20*time.Second) / time.Duration(*nodes))
		}
	}
	var wg sync.WaitGroup
	for range 2 { // after the first round, the first node knows all
		for _, m := range c.members[1:] {
			wg.Go(func() { m.list.Join([]string{c.members[0].endpoint.addr.String()}) })
			time.Sleep(5 * time.Millisecond)
		}
		wg.Wait()
	}
	time.Sleep(time.Minute) // until the news of the joins is sent
	for _, m := range c.members {
		if m.list.NumMembers() != *nodes {
			t.Fatalf("%s knows %d members", m.name, m.list.NumMembers())
		}
	}
	c.spreadExchanges()
	c.loss = *loss
	return c
}

// spreadExchanges gives the push/pull timers random phases, as among servers that started at different times.
// memberlist staggers them over one PushPullInterval only, but their period is a multiple of that from 33 nodes on.
// In an idle cluster each dial is a push/pull, and the next period begins when that has ended.
func (c *cluster) spreadExchanges() {
	period := c.pushPullInterval * time.Duration(1+bits.Len(uint((*nodes-1)/32)))
	for _, m := range c.members {
		m.endpoint.dialDelay.Store(int64(rand.N(period)))
	}
	time.Sleep(2 * period)
}

func (m *member) start(t *testing.T) {
	newConfig, known := map[string]func() *memberlist.Config{
		"lan": memberlist.DefaultLANConfig, "wan": memberlist.DefaultWANConfig,
		"local": memberlist.DefaultLocalConfig, "loki": dskitConfig, "mimir": dskitConfig,
	}[*config]
	if !known {
		t.Fatalf("unknown -config %q", *config)
	}
	cfg := newConfig()
	m.cluster.pushPullInterval = cfg.PushPullInterval
	cfg.Name, cfg.Transport, cfg.Logger = m.name, m.endpoint, log.New(m, "", 0)
	cfg.Delegate, cfg.Events, cfg.DisableTcpPings = m, m, !*tcp
	cfg.SuspicionMult = cmp.Or(*suspicion, cfg.SuspicionMult)
	m.probeInterval, cfg.MetricLabels = cfg.ProbeInterval, []metrics.Label{{Name: "node", Value: m.name}}
	m.useDskitTransport(cfg)
	if *encrypt {
		cfg.SecretKey = make([]byte, 32)
	}
	if *payloads {
		cfg.Ping = m
		m.tags = fmt.Appendf(nil, "role=node dc=dc1 segment= ap=default vsn=2 vsn_min=2 vsn_max=3 "+
			"build=1.20.0:cddc6181 id=%016x----%016x", rand.Uint64(), rand.Uint64())
	}
	m.queue = &memberlist.TransmitLimitedQueue{
		NumNodes: func() int { return *nodes }, RetransmitMult: cfg.RetransmitMult,
	}
	var err error
	if m.list, err = memberlist.Create(cfg); err != nil {
		t.Fatal(err)
	}
}

func (m *member) restart(t *testing.T) {
	m.endpoint.crashed.Store(false)
	m.start(t)
	m.list.Join([]string{m.cluster.members[0].endpoint.addr.String()})
	time.Sleep(10 * time.Second)
}

func (c *cluster) stop() {
	for _, m := range c.members {
		m.list.Shutdown()
	}
	time.Sleep(10 * time.Minute) // until all timeouts have passed
}

// measure applies the scenario to one member, and returns figures with the names of gossip's metrics.
func (c *cluster) measure(t *testing.T, m *member) map[string]float64 {
	c.mu.Lock()
	c.subject, c.learned, c.falseDeaths = m.name, nil, 0
	c.mu.Unlock()
	c.suspicions.Store(0)
	c.udpBytes.Store(0)
	c.tcpBytes.Store(0)
	c.largestWrite.Store(0)
	start, cpuBefore := time.Now(), cpuSeconds()
	figures := make(map[string]float64)
	switch *scenario {
	case "partition":
		figures = c.partition()
	case "split":
		figures = c.split()
	case "incident":
		figures = c.incident()
	case "crash":
		m.list.Shutdown()
	case "pause":
		m.endpoint.pause(*pause)
	case "event":
		m.NotifyMsg(fmt.Append(nil, start.UnixNano()))
	case "idle":
	default:
		t.Fatalf("unknown -scenario %q", *scenario)
	}
	time.Sleep(time.Until(start.Add(*length)))
	c.mu.Lock()
	defer c.mu.Unlock()
	nodeSeconds := float64(*nodes) * length.Seconds()
	maps.Copy(figures, map[string]float64{
		"false_positives": float64(c.falseDeaths), "cpu_seconds": cpuSeconds() - cpuBefore,
		"member_bandwidth": float64(c.udpBytes.Load()+c.tcpBytes.Load()) / nodeSeconds,
		"udp_bandwidth":    float64(c.udpBytes.Load()) / nodeSeconds, "state_bytes": float64(c.largestWrite.Load()),
	})
	if *scenario != "crash" { // the sink cannot tell who is suspected
		figures["false_suspicions"] = float64(c.suspicions.Load())
	}
	positions := map[string]int{"detect_dead": 1, "detect_last": len(c.learned)}
	if *scenario == "event" {
		positions = map[string]int{"t_50": (*nodes + 1) / 2, "t_99": (*nodes*99 + 99) / 100}
	}
	for name, position := range positions {
		if position > 0 && position <= len(c.learned) {
			figures[name] = c.learned[position-1].Sub(start).Seconds()
		}
	}
	return figures
}

// cpuSeconds returns the user and system time of the process.
func cpuSeconds() float64 {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // the arguments are valid
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano()).Seconds()
}

// suspicionSink counts how often a node's own probe turns a live member into a suspect. The log would also show the
// failed probes of members that are suspects already, or that have refuted or died meanwhile.
type suspicionSink struct {
	metrics.BlackholeSink
	cluster atomic.Pointer[cluster] // nil unless one is measured
}

func (s *suspicionSink) IncrCounterWithLabels(key []string, _ float32, node []metrics.Label) {
	c := s.cluster.Load()
	if c != nil && key[len(key)-1] == "suspect" && strings.Contains(string(debug.Stack()), ".probeNode(") {
		c.suspicions.Add(1)
		c.mu.Lock()
		defer c.mu.Unlock()
		c.count("suspicions", c.byName[node[0].Value].lastMissed)
	}
}

// AddSampleWithLabels gets the duration of each probe, at its end.
func (s *suspicionSink) AddSampleWithLabels(key []string, _ float32, node []metrics.Label) {
	if c := s.cluster.Load(); c != nil && key[len(key)-1] == "probeNode" {
		m := c.byName[node[0].Value]
		m.endpoint.holdProbes(m.probeInterval)
	}
}

// Write counts the node's own false declarations, which only its log shows.
func (m *member) Write(line []byte) (int, error) {
	c, text := m.cluster, string(line)
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case m.endpoint.crashed.Load() || *scenario == "crash" && strings.Contains(text, c.subject+" "):
	case strings.Contains(text, "as failed, suspect timeout reached"):
		c.falseDeaths++
	case strings.Contains(text, "has failed, no acks received"):
		m.lastMissed = strings.Fields(text)[3]
	}
	return len(line), nil
}

func (m *member) NotifyLeave(n *memberlist.Node) {
	c := m.cluster
	c.mu.Lock()
	defer c.mu.Unlock()
	m.failed[n.Name] = n.Address()
	c.accuse(n.Name, 1)
	if n.Name == c.subject && *scenario != "event" && !m.endpoint.crashed.Load() {
		c.learned = append(c.learned, time.Now())
	}
}

func (m *member) NotifyJoin(n *memberlist.Node) {
	m.cluster.mu.Lock()
	defer m.cluster.mu.Unlock()
	if m.failed[n.Name] != "" {
		m.cluster.accuse(n.Name, -1)
	}
	delete(m.failed, n.Name)
}

// NotifyMsg queues an event once, as Serf does.
func (m *member) NotifyMsg(event []byte) {
	m.cluster.mu.Lock()
	isNew := !m.seen[string(event)]
	if m.seen[string(event)] = true; isNew {
		m.cluster.learned = append(m.cluster.learned, time.Now())
	}
	m.cluster.mu.Unlock()
	if isNew {
		m.queue.QueueBroadcast(broadcast(slices.Clone(event)))
	}
}

// AckPayload stands in for Serf's coordinate: 11 floats with the names of their fields.
func (m *member) AckPayload() []byte {
	payload := []byte("..Vec..Error.Adjustment.Height.")
	for range 11 * 9 {
		payload = append(payload, byte(rand.Uint32()))
	}
	return payload
}

func (m *member) GetBroadcasts(overhead, limit int) [][]byte {
	return m.queue.GetBroadcasts(overhead, limit)
}

func (m *member) NodeMeta(int) []byte                                      { return m.tags }
func (*member) LocalState(bool) []byte                                     { return nil }
func (*member) MergeRemoteState([]byte, bool)                              {}
func (*member) NotifyUpdate(*memberlist.Node)                              {}
func (*member) NotifyPingComplete(*memberlist.Node, time.Duration, []byte) {}
