package scenario

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/core/dataset"
	"gossip/internal/core/gossip"
	"gossip/internal/files/textfile"
	"gossip/internal/model/fault"
	"gossip/internal/model/filler"
	"gossip/internal/model/netmodel"
	"gossip/internal/sim"
	"gossip/topology"
)

// Setup is what all runs of a point have in common. Config adds a seed, which makes it one run.
type Setup struct {
	Topology topology.Spec // each run has its own seed
	Protocol *gossip.Protocol
	Links    sim.Network
	Upload   netmodel.UploadClasses // each run draws its own nodes
	Rounds   sim.Rounds
	Load     Load
	Signed   bool // see sim.Config
	Compress bool // likewise
	Writes   []sim.Write
	Values   Values
	Data     *dataset.Set // see sim.Config
	Faults   fault.Plan
	Error    float64        // see sim.Config
	Until    time.Duration  // see sim.Config
	Settle   *time.Duration // see sim.Config
	Curve    bool           // see sim.Config
	Graphs   *Graphs        // keeps graphs that runs share; nil: each run makes its own

	placement netmodel.Placement // of the nodes in the rows of the matrix
}

// Values says what aggregation computes the mean of. The zero value means the ids of the nodes.
type Values struct {
	Uniform   bool // drawn at random from [Low, High)
	Low, High float64
	Listed    []float64 // by node index
}

// Load describes the messages of a run.
type Load struct {
	Count    int    // 0 for aggregation and learning, and for writes without messages
	Warmup   int    // see sim.Config
	From     string // origins: "all" nodes in turn, a "random" one for each message, or else Node
	Node     int
	Interval float64       // ns between messages; no Duration, which cannot be a third of a second
	Round    time.Duration // messages are published at multiples of it; 0: at any time
	Size     int           // bytes of each text; 0: as short as it can be
	Relays   int           // relay limit; 0 means 1

	Topic       string  // "" is none
	Subscribers float64 // fraction of the nodes that subscribe to Topic; 0 means all

	// Entropy, unless nil, makes the texts of Size and UrgentSize random, with so many bits per byte. Without
	// compression their content does not matter.
	Entropy *int

	IsPoisson  bool     // Interval is the mean of exponential times
	Urgent     *float64 // fraction of the messages that are urgent; nil if the run has only one class
	UrgentSize int      // replaces Size for them, unless it is 0
	NoPriority bool     // see sim.Config
}

// Origins and values have random generators of their own, so that a change of one does not change the other.
const (
	originDraws = iota + 1
	valueDraws
	subscriberDraws
	urgentDraws
	arrivalDraws
)

// Config returns the run with this seed. Several goroutines may call it at once.
func (s *Setup) Config(seed uint64) (sim.Config, error) {
	graph, err := s.graph(seed)
	if err != nil {
		return sim.Config{}, err
	}
	n := graph.Len()
	cfg := sim.Config{
		Graph: graph, Protocol: s.Protocol, Seed: seed, Network: s.Links, Rounds: s.Rounds,
		Warmup: s.Load.Warmup, Values: s.Values.ForNodes(n, seed),
		Error: s.Error, Until: s.Until, Curve: s.Curve, Zones: topology.ZonesOf(s.Topology, graph),
		Settle: s.Settle, Writes: s.Writes, Signed: s.Signed, Compress: s.Compress, Data: s.Data,
	}
	if cfg.Network.Uploads, err = s.Upload.Assign(n, seed); err != nil {
		return cfg, err
	}
	err = s.SetWorkload(&cfg)
	return cfg, err
}

func (s *Setup) graph(seed uint64) (*topology.Graph, error) {
	spec := s.Topology
	spec.Seed = seed
	kind, err := topology.Lookup(spec.Kind)
	if err != nil || kind.Random || s.Graphs == nil {
		return topology.Generate(spec)
	}
	return s.Graphs.Generate(spec)
}

// origins returns the nodes that publish a message or take a write, ascending. Random faults spare them.
func origins(messages []sim.Message, writes []sim.Write) (ids []int) {
	for _, m := range messages {
		ids = append(ids, m.Origin)
	}
	for _, w := range writes {
		ids = append(ids, w.Node)
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// Messages returns the messages of a run among n nodes.
func (l Load) Messages(n int, seed uint64) []sim.Message {
	if l.Count == 0 {
		return nil
	}
	draws := rand.New(rand.NewPCG(seed, originDraws))
	messages := make([]sim.Message, l.Count)
	nextTime, nextIsUrgent := l.arrivals(seed), l.urgencies(seed)
	for i := range messages {
		m := sim.Message{At: nextTime(), Origin: l.Node, Relays: uint8(l.Relays), IsUrgent: nextIsUrgent()}
		if l.Round > 0 {
			m.At -= m.At % l.Round
		}
		switch l.From {
		case "all":
			m.Origin = i%n + 1
		case "random":
			m.Origin = draws.IntN(n) + 1
		}
		if m.IsUrgent && l.UrgentSize > 0 {
			m.Text = l.text(i+1, l.UrgentSize, seed)
		} else if l.Size > 0 {
			m.Text = l.text(i+1, l.Size, seed)
		}
		messages[i] = m
	}
	return messages
}

// text returns the text of a message with a size. Its length does not depend on Entropy.
func (l Load) text(number, size int, seed uint64) string {
	if l.Entropy == nil {
		return paddedNumber(number, size)
	}
	return filler.Text(seed, number, max(size, len(strconv.Itoa(number))), *l.Entropy)
}

// paddedNumber writes a number with at least size digits. Package fmt cannot: its widths end at a million.
func paddedNumber(number, size int) string {
	digits := strconv.Itoa(number)
	return strings.Repeat("0", max(size-len(digits), 0)) + digits
}

// ForNodes returns the values of n nodes; nil means their ids.
func (v Values) ForNodes(n int, seed uint64) []float64 {
	if !v.Uniform {
		return v.Listed
	}
	draws := rand.New(rand.NewPCG(seed, valueDraws))
	values := make([]float64, n)
	for i := range values {
		values[i] = v.Low + float64((v.High-v.Low)*draws.Float64())
	}
	return values
}

// Graphs keeps the latest graphs, for runs and points that share them. The zero value is ready. Several
// goroutines may use it.
type Graphs struct {
	mu     sync.Mutex
	latest []cachedGraph
}

// cachedGraph is a graph that is generated at its first use.
type cachedGraph struct {
	spec     string
	generate func() (*topology.Graph, error)
}

// Generate returns the graph of a spec that does not depend on its seed.
func (g *Graphs) Generate(spec topology.Spec) (*topology.Graph, error) {
	const maxGraphs = 4
	spec.Seed = 0
	if spec.Kind == topology.File {
		spec.N, spec.ZoneSizes = 0, nil // they are ignored, but two values would read a pipe twice
	}
	text := fmt.Sprint(spec) // maps are printed in order
	g.mu.Lock()
	i := slices.IndexFunc(g.latest, func(k cachedGraph) bool { return k.spec == text })
	if i < 0 {
		generate := sync.OnceValues(func() (*topology.Graph, error) { return topology.Generate(spec) })
		g.latest = append(g.latest[max(len(g.latest)-maxGraphs+1, 0):], cachedGraph{text, generate})
		i = len(g.latest) - 1
	}
	generate := g.latest[i].generate
	g.mu.Unlock()
	return generate()
}

// ReadValues reads what aggregation computes the mean of: ids, uniform, uniform:LOW..HIGH, or the name of a
// file.
func ReadValues(name string) (Values, error) {
	const hint = "--values takes ids, uniform, uniform:0..100, or a file with one number per line"
	switch name {
	case "ids":
		return Values{}, nil
	case "uniform":
		return Values{Uniform: true, High: 1}, nil
	}
	if span, isUniform := strings.CutPrefix(name, "uniform:"); isUniform {
		ends, err := readNumbers(strings.NewReader(strings.Replace(span, "..", "\n", 1)))
		if err != nil || len(ends) != 2 || ends[0] > ends[1] {
			return Values{}, problem.Usagef("--values: %q is not a numeric range LOW..HIGH", span).
				WithHint(hint)
		}
		return Values{Uniform: true, Low: ends[0], High: ends[1]}, nil
	}
	file, err := os.Open(name)
	if err != nil {
		return Values{}, problem.Usagef("--values: %v", err).WithHint(hint)
	}
	defer file.Close()
	listed, err := readNumbers(textfile.NewReader(file))
	if err != nil {
		return Values{}, problem.Usagef("--values %s: %v", name, err).WithHint(hint)
	}
	return Values{Listed: listed}, nil
}

// readNumbers reads a number from each line. It skips blank lines.
func readNumbers(in io.Reader) ([]float64, error) {
	const largest = 1e100 // the sum of squares must be finite
	lines := bufio.NewScanner(in)
	var numbers []float64
	line := 1
	for ; lines.Scan(); line++ {
		text := strings.TrimSpace(strings.TrimPrefix(lines.Text(), "\ufeff")) // concatenated files have one each
		if text == "" {
			continue
		}
		x, err := strconv.ParseFloat(text, 64)
		if err != nil || !(math.Abs(x) <= largest) {
			return nil, fmt.Errorf("line %d: %.40q is not a number from %g to %g",
				line, text, -largest, largest)
		}
		if numbers = append(numbers, x); len(numbers) > topology.MaxNodes {
			return nil, fmt.Errorf("the file has more than %d numbers", topology.MaxNodes)
		}
	}
	switch err := lines.Err(); {
	case errors.Is(err, bufio.ErrTooLong):
		return nil, fmt.Errorf("line %d is too long to be a number", line)
	case err == nil && len(numbers) == 0:
		return nil, errors.New("the file contains no numbers")
	default:
		return numbers, err
	}
}
