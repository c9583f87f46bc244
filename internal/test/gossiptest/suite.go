package gossiptest

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"gossip/internal/base/blame"
	"gossip/internal/base/version"
	"gossip/internal/core/gossip"
	"gossip/internal/test/testenv"
)

// flags returns where the flags of this package belong. A user's tests may declare flags with the same names.
func flags() *flag.FlagSet {
	if version.Module() != "" {
		return new(flag.FlagSet)
	}
	return flag.CommandLine
}

var seeds = flags().Int("seeds", 12, "number of random schedules for each check of each variant")

// lingerVariant is a variant of every protocol that spreads messages.
const lingerVariant = "linger=30ms"

// CheckProtocol runs the conformance suite on a protocol: with its defaults, with linger if it spreads
// messages, and with each variant. A variant has the form of Params.
//
// The suite checks that the row is consistent, that all packets survive the wire format, that no input causes
// a panic, and that the protocol achieves its goal in random schedules of lost packets, lost links, crashes
// and restarts. The variants run in parallel with other tests.
func CheckProtocol(t *testing.T, row gossip.ProtocolInfo, variants ...string) {
	t.Helper()
	protocolSuite(row, variants).run(t)
}

// CheckMembership runs the conformance suite on a membership: with its defaults, and with each variant. A
// variant has the full names of parameters, such as "swim_rings=0".
//
// The suite checks the row, the wire format and bad input as CheckProtocol does. It also checks that the nodes
// form one overlay after joins, lost links, lost datagrams, crashes and departures, and that messages then
// reach all of them. The protocol must be Reliable, and Periodic unless the membership has standing links.
func CheckMembership(t *testing.T, row gossip.MembershipInfo, protocol gossip.ProtocolInfo, variants ...string) {
	t.Helper()
	membershipSuite(row, protocol, variants).run(t)
}

// suite is all that is checked of one row.
type suite struct {
	checkRow    func(t testing.TB) // the other checks run only if this one passes
	variants    []string           // the first is empty, for the defaults
	checks      []check
	isAdded     bool // the row is a user's
	newProtocol func(t testing.TB, variant string) *gossip.Protocol
}

// check is one test of the suite.
type check struct {
	name  string
	run   func(t testing.TB, protocol *gossip.Protocol, seed uint64)
	seeds seedCounts
	scope scope
}

// seedCounts says how many seeds a quick test runs, and how many the quick and the long test run together.
type seedCounts struct{ quick, total int }

// once is for the checks that need only one seed.
var once = seedCounts{quick: 1, total: 1}

func manySeeds() seedCounts { return seedCounts{quick: 2, total: *seeds} }

// scope says with which variants a check runs.
type scope uint8

const (
	allVariants scope = iota
	onlyDefaults
)

func protocolSuite(row gossip.ProtocolInfo, variants []string) suite {
	s := suite{
		checkRow: func(t testing.TB) { checkProtocolRow(t, row) },
		variants: []string{""},
		isAdded:  row.IsAdded,
		checks:   slices.Concat(commonChecks(), singleNodeChecks(row)),
		newProtocol: func(t testing.TB, variant string) *gossip.Protocol {
			return NewProtocol(t, row, variant)
		},
	}
	switch {
	case row.Aggregates():
		s.checks = append(s.checks, aggregationChecks(row.Statistic)...)
	case row.Learns():
		s.checks = append(s.checks, learningChecks()...)
	default:
		s.variants = append(s.variants, lingerVariant)
		s.checks = append(s.checks, spreadingChecks()...)
	}
	if row.Reliable {
		s.checks = append(s.checks, reliableChecks()...)
	}
	s.addVariants(variants)
	return s
}

func membershipSuite(row gossip.MembershipInfo, protocol gossip.ProtocolInfo, variants []string) suite {
	s := suite{
		checkRow: func(t testing.TB) { checkMembershipRow(t, row, protocol) },
		newProtocol: func(t testing.TB, variant string) *gossip.Protocol {
			return NewProtocolOver(t, row, protocol, variant)
		},
	}
	if row.Prepare != nil { // with fixed peers there is nothing to run
		s.variants, s.checks = []string{""}, slices.Concat(commonChecks(), membershipChecks())
		s.addVariants(variants)
	}
	return s
}

func (s *suite) addVariants(variants []string) {
	for _, v := range variants {
		if !slices.Contains(s.variants, v) {
			s.variants = append(s.variants, v)
		}
	}
}

func (s suite) run(t *testing.T) {
	t.Helper()
	isQuick := len(s.seeds(t, once)) > 0
	if isQuick && !t.Run("row", func(t *testing.T) { failOnPanic(t, func() { s.checkRow(t) }) }) {
		return
	}
	var hasFailed atomic.Bool
	for _, variant := range s.variants {
		t.Run(cmp.Or(variant, "defaults"), func(t *testing.T) {
			t.Parallel()
			protocol := s.newProtocol(t, variant)
			for c, seed := range s.cases(t, variant) {
				if s.isAdded && hasFailed.Load() {
					return // one mistake makes most checks fail
				}
				t.Run(fmt.Sprintf("%s/seed %d", c.name, seed), func(t *testing.T) {
					t.Cleanup(func() {
						if t.Failed() {
							hasFailed.Store(true)
							s.logCommand(t)
						}
					})
					failOnPanic(t, func() { c.run(t, protocol, seed) })
				})
			}
		})
	}
}

// cases yields the checks of a variant, each with the seeds that belong to the running test.
func (s suite) cases(t testing.TB, variant string) func(yield func(check, uint64) bool) {
	return func(yield func(check, uint64) bool) {
		for _, c := range s.checks {
			if c.scope == onlyDefaults && variant != "" {
				continue
			}
			for _, seed := range s.seeds(t, c.seeds) {
				if !yield(c, uint64(seed)) {
					return
				}
			}
		}
	}
}

// seeds returns the seeds of the running test. A user has one test for all of them.
func (s suite) seeds(t testing.TB, counts seedCounts) (numbers []int) {
	if !s.isAdded {
		return testenv.Cases(t, counts.quick, counts.total)
	}
	for i := 0; i < counts.quick || i < counts.total && !testing.Short(); i++ {
		numbers = append(numbers, i)
	}
	return numbers
}

// failOnPanic turns a panic into a failure of one test, so that the other tests still run.
func failOnPanic(t testing.TB, run func()) {
	defer func() {
		if cause := recover(); cause != nil {
			t.Fatalf("panic: %v\n%s", cause, blame.PlaceOfPanic())
		}
	}()
	run()
}

// logCommand logs how to repeat a test that has failed.
func (s suite) logCommand(t *testing.T) {
	args, _ := os.Getwd()
	if !s.isAdded {
		args += fmt.Sprint(" -seeds ", *seeds)
	}
	t.Logf("to repeat: go test %s -run '^%s$'", args, strings.ReplaceAll(regexp.QuoteMeta(t.Name()), "/", "$/^"))
}
