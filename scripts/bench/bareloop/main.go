// Bareloop is the baseline for the simulator. It runs two simulations with special-purpose loops, which use flat
// arrays and have no node objects, packets, paths or faults.
//
//	bareloop dedup N SEED
//	bareloop averaging N ROUNDS SEED
//
// The first form makes a random 3-regular graph, and floods one message over it with latencies of 5 to 20 ms. The
// second form runs push-pull averaging on a complete graph. They correspond to the following commands, but draw
// different random numbers:
//
//	gossip simulate random 3 --protocol dedup -n N --runs 1 --seed SEED
//	gossip simulate full --synchronous --protocol averaging --until ROUNDS -n N --runs 1 --seed SEED
//
// Each line of the output has the name and the value of a metric.
package main

import (
	"errors"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"os"
	"strconv"
)

const maxNodes = 1 << 24 // as in the simulator

var errUsage = errors.New("expected the arguments dedup N SEED, or averaging N ROUNDS SEED")

func main() {
	if err := run(os.Args[1:], os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(2)
	}
}

func run(args []string, out io.Writer) error {
	switch {
	case len(args) == 3 && args[0] == "dedup":
		return runDedup(args[1], args[2], out)
	case len(args) == 4 && args[0] == "averaging":
		return runAveraging(args[1], args[2], args[3], out)
	}
	return errUsage
}

func runDedup(nodesArg, seedArg string, out io.Writer) error {
	nodes, nodesErr := parseCount("N", nodesArg, degree+1, maxNodes)
	random, seedErr := randomFromSeed(seedArg)
	if err := errors.Join(nodesErr, seedErr); err != nil {
		return err
	}
	if nodes%2 == 1 {
		return fmt.Errorf("a 3-regular graph has an even number of nodes, but N is %d; use %d", nodes, nodes+1)
	}

	g := randomGraph(nodes, random)
	s := flood(g, random)
	_, err := fmt.Fprintf(out, "coverage %g\nrelays %d\nt_last %g\n",
		float64(s.reached)/float64(nodes), s.relays, s.lastDelivery.Seconds())
	return err
}

func runAveraging(nodesArg, roundsArg, seedArg string, out io.Writer) error {
	nodes, nodesErr := parseCount("N", nodesArg, 2, maxNodes)
	rounds, roundsErr := parseCount("ROUNDS", roundsArg, 1, math.MaxInt32)
	random, seedErr := randomFromSeed(seedArg)
	if err := errors.Join(nodesErr, roundsErr, seedErr); err != nil {
		return err
	}

	values := nodeIDs(nodes)
	_, initialVariance := meanAndVariance(values)
	average(values, rounds, random)
	mean, variance := meanAndVariance(values)

	factorPerRound := math.Pow(variance/initialVariance, 1/float64(rounds))
	_, err := fmt.Fprintf(out, "mean %.10g\nvariance %.4g\nvariance_factor %.4g\n", mean, variance, factorPerRound)
	return err
}

// parseCount reads a whole number such as 1000 or 1e6.
func parseCount(name, arg string, least, most int) (int, error) {
	x, err := strconv.ParseFloat(arg, 64)
	isWhole := err == nil && x == math.Trunc(x)
	if !isWhole || x < float64(least) || x > float64(most) {
		return 0, fmt.Errorf("%s is %q; use a whole number from %d to %d", name, arg, least, most)
	}
	return int(x), nil
}

func randomFromSeed(arg string) (*rand.Rand, error) {
	seed, err := strconv.ParseUint(arg, 10, 64)
	if err != nil {
		return nil, fmt.Errorf("SEED is %q; use a whole number, 0 or more", arg)
	}
	return rand.New(rand.NewPCG(seed, 0)), nil
}

// shuffle puts the numbers in a uniformly random order. Unlike rand.Shuffle, it calls no function for each swap.
func shuffle(numbers []int32, random *rand.Rand) {
	for i := len(numbers) - 1; i > 0; i-- {
		j := random.IntN(i + 1)
		numbers[i], numbers[j] = numbers[j], numbers[i]
	}
}
