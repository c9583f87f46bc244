package netmodel

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/param"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// ZoneSizes is the value of --zone-sizes. The zero value has no zones.
type ZoneSizes struct {
	text       string    // the value as it was given
	names      []string  // the labels of the matrix rows that the zones take; nil if the zones have no names
	sizes      []float64 // numbers of nodes, or percentages
	arePercent bool
}

// ParseZoneSizes reads a list such as 150,100,50 or 50%,30%,20% or fra=150,iad=100.
func ParseZoneSizes(value string) (ZoneSizes, error) {
	z := ZoneSizes{text: value, arePercent: strings.Contains(value, "%")}
	sum := 0.0
	for part := range strings.SplitSeq(value, ",") {
		sizeText := part
		if name, afterName, isNamed := strings.Cut(part, "="); isNamed {
			name = strings.TrimSpace(name)
			if slices.Contains(z.names, name) {
				return z, fmt.Errorf("the zone %s is listed twice", quoted(name))
			}
			z.names = append(z.names, name)
			sizeText = afterName
		}

		size, err := z.parseSize(strings.TrimSpace(sizeText))
		if err != nil {
			return z, err
		}
		z.sizes = append(z.sizes, size)
		sum += size
	}

	switch {
	case z.names != nil && len(z.names) != len(z.sizes):
		return z, errors.New("give a name to every zone or to none, as in fra=150,iad=100")
	case z.arePercent && math.Abs(sum-100) > settings.PercentRounding:
		return z, fmt.Errorf("the zones add up to %.6g%%, not to 100%%", sum)
	case !z.arePercent && sum > topology.MaxNodes:
		return z, fmt.Errorf("the zones add up to more than %d nodes", topology.MaxNodes)
	}
	return z, nil
}

func (z ZoneSizes) parseSize(word string) (float64, error) {
	if z.arePercent && !strings.HasSuffix(word, "%") {
		return 0, errors.New("give every size as a percentage or none, as in 50%,30%,20%")
	}
	if z.arePercent {
		return settings.ParsePercent(word)
	}

	digits, _ := param.NormalizeInteger(word)
	size, err := strconv.Atoi(digits)
	if err != nil || size < 1 {
		return 0, fmt.Errorf("%s is not a number of nodes from 1; write sizes such as 150,100,50", quoted(word))
	}
	return float64(size), nil
}

// String returns the value as it was given.
func (z ZoneSizes) String() string { return z.text }

// total returns the number of nodes, or 0 if the sizes are percentages.
func (z ZoneSizes) total() (n int) {
	if z.arePercent {
		return 0
	}
	for _, size := range z.sizes {
		n += int(size)
	}
	return n
}

// forNodes returns the sizes in a network of n nodes.
func (z ZoneSizes) forNodes(n int) ([]int, error) {
	if !z.arePercent && z.total() != n {
		return nil, problem.Usagef("--zone-sizes %s adds up to %s, but the network has %d", z.text,
			text.Amount(z.total(), "node"), n).
			WithHint("make the two equal, or give percentages, such as --zone-sizes 50%,30%,20%")
	}

	sizes := divide(n, z.sizes)
	if empty := slices.Index(sizes, 0); empty >= 0 {
		return nil, problem.Usagef("--zone-sizes %s leaves zone %d empty in a network of %s", z.text, empty+1,
			text.Amount(n, "node")).WithHint("use more nodes, or omit that zone")
	}
	return sizes, nil
}

// divide splits n nodes in proportion to weights. Rounding the cumulative sums keeps the total exact.
func divide(n int, weights []float64) []int {
	total := 0.0
	for _, weight := range weights {
		total += weight
	}

	sizes := make([]int, len(weights))
	sum, taken := 0.0, 0
	for i, weight := range weights {
		sum += weight
		end := int(math.Round(sum * float64(n) / total))
		sizes[i] = end - taken
		taken = end
	}
	return sizes
}
