package simlog

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
)

// An Incident is a simulation whose cause of trouble is known.
type Incident struct {
	Seed     uint64
	Cause    Cause
	Nodes    int
	Words    []string  // the arguments of gossip simulate, and of Run
	Culprits []Culprit // empty if no node is at fault

	HasBackgroundLoss bool // all links lose up to 5% of the packets, throughout the run
}

// A Culprit is a node that a fault names.
type Culprit struct {
	Node  int
	Cause Cause // the cause of the incident, or with TwoCulprits one of the two causes
}

// The sizes of the pools of random incidents.
const (
	MinNodes = 5
	MaxNodes = 800
)

// RandomIncident returns the incident of a seed, in a pool of at most maxNodes nodes, which must be 8 or more.
//
// The distributions are guesses of what operators meet. They were fixed without regard to any rule of diagnosis. To
// adjust them to a rule would make its figures meaningless.
func RandomIncident(seed uint64, maxNodes int) Incident {
	d := &draft{rand: rand.New(rand.NewPCG(gossip.Scramble(seed), 0))}
	row := d.chooseCause()
	d.Seed = seed
	d.Cause = row.cause
	d.Nodes = int(math.Round(d.logUniform(float64(max(MinNodes, row.minNodes)), float64(maxNodes))))
	d.unused = d.rand.Perm(d.Nodes)

	product := d.chooseProduct()
	d.interval = product.interval
	until := d.chooseTimes()
	d.Words = strings.Fields(fmt.Sprintf("--preset %s -n %d --latency %s --messages 0 --until %ds --seed %d",
		product.preset, d.Nodes, product.latency, until, seed))

	d.HasBackgroundLoss = d.rand.IntN(3) == 0
	if d.HasBackgroundLoss {
		d.Words = append(d.Words, "--loss", fmt.Sprintf("%d%%", d.between(1, 5)))
	}
	d.addFaults(d.Cause)
	return d.Incident
}

// Command returns the shell command that simulates the incident.
func (i Incident) Command() string { return "gossip simulate " + text.ShellLine(i.Words...) }

// A draft is an incident whose settings are being drawn.
type draft struct {
	Incident
	rand     *rand.Rand
	unused   []int         // the indexes of the nodes that no fault names yet, in a random order
	interval time.Duration // the probe interval
	from, to int           // the times of the trouble, in seconds
}

// A product is a preset in its usual network.
type product struct {
	preset   string
	latency  string
	interval time.Duration // the probe interval of the preset
}

func (d *draft) chooseProduct() product {
	percentile := d.rand.IntN(100)
	switch {
	case percentile < 15:
		return product{"consul-wan", "10ms..100ms", 5 * time.Second}
	case percentile < 30 && d.Cause != NoUDP: // Loki sends nothing over UDP
		return product{"loki", "1ms", 5 * time.Second}
	}
	return product{"consul-lan", "1ms", time.Second}
}

// maxNodeProbes limits the product of the nodes and the probe intervals of the trouble, which keeps large runs fast.
const maxNodeProbes = 32_000

// chooseTimes sets the times of the trouble, and returns the end of the run in seconds. The trouble lasts 1 to 10
// minutes, or less in a large pool. In a third of the incidents, the logs are collected while it still lasts.
func (d *draft) chooseTimes() (until int) {
	limit := maxNodeProbes / d.Nodes * int(d.interval.Seconds())
	d.from = d.between(20, 40)
	d.to = d.from + min(int(d.logUniform(60, 600)), limit)

	if d.rand.IntN(3) == 0 {
		return d.to
	}
	return d.to + d.between(20, 60)
}

// between returns a uniform number from low to high, both included.
func (d *draft) between(low, high int) int { return low + d.rand.IntN(high-low+1) }

// logUniform returns a number from low to high whose logarithm is uniform.
func (d *draft) logUniform(low, high float64) float64 {
	return low * math.Pow(high/low, d.rand.Float64())
}
