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

// flags returns the set in which this package registers its flags. In a user's module that is a private set, because
// the user's tests may declare flags with the same names.
func flags() *flag.FlagSet {
	if version.Module() != "" {
		return new(flag.FlagSet)
	}
	return flag.CommandLine
}

var seeds = flags().Int("seeds", 12, "number of random schedules for each check of each variant")

// lingerVariant holds parameters with which the suite also runs every protocol that neither aggregates nor learns.
const lingerVariant = "linger=30ms"

// ProtocolCheck is the type of CheckProtocol and CheckWithoutMessages.
type ProtocolCheck = func(t *testing.T, row gossip.ProtocolInfo, variants ...string)

// CheckProtocol runs the conformance suite on a protocol: with its defaults, with lingerVariant if it spreads
// messages, and with each variant. A variant is a set of parameters in the form "mode=pull k=2".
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
// A user's membership has to meet fewer demands; see viewerChecks.
func CheckMembership(t *testing.T, row gossip.MembershipInfo, protocol gossip.ProtocolInfo, variants ...string) {
	t.Helper()
	membershipSuite(row, protocol, variants).run(t)
}

// suite holds all checks of one row.
type suite struct {
	checkRow    func(t testing.TB) // checks the row itself; the other checks run only if it passes
	variants    []string           // the parameters of each variant; the first is empty, for the defaults
	checks      []check
	isAdded     bool // the row describes a user's protocol or membership
	newProtocol func(t testing.TB, variant string) *gossip.Protocol
}

// checkFunc runs a check on a protocol with one seed.
type checkFunc = func(t testing.TB, protocol *gossip.Protocol, seed uint64)

// check is one test of the suite.
type check struct {
	name  string
	run   checkFunc
	seeds seedCounts
	scope scope
}

// seedCounts says with how many seeds a check runs. The quick test runs the first quick seeds. The long test, whose
// name begins with TestLong, runs the remaining seeds up to total.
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

// baseSuite returns the checks that every protocol gets, whatever its goal.
func baseSuite(row gossip.ProtocolInfo) suite {
	return suite{
		checkRow: func(t testing.TB) { checkProtocolRow(t, row) },
		variants: []string{""},
		isAdded:  row.IsAdded,
		checks:   slices.Concat(commonChecks(), singleNodeChecks(row)),
		newProtocol: func(t testing.TB, variant string) *gossip.Protocol {
			return NewProtocol(t, row, variant)
		},
	}
}

func protocolSuite(row gossip.ProtocolInfo, variants []string) suite {
	s := baseSuite(row)
	switch {
	case row.Aggregates():
		s.checks = append(s.checks, aggregationChecks(row.Statistic)...)
	case row.Learns():
		s.checks = append(s.checks, learningChecks()...)
	default:
		s.variants = append(s.variants, lingerVariant)
		s.checks = append(s.checks, spreadingChecks()...)
		s.checks = append(s.checks, partChecks(row)...)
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
		isAdded:  row.IsAdded,
		newProtocol: func(t testing.TB, variant string) *gossip.Protocol {
			return NewProtocolOver(t, row, protocol, variant)
		},
	}

	switch {
	case row.Prepare == nil: // the row stands for fixed peers, and has no code to check
		return s
	case row.IsAdded:
		s.checks = slices.Concat(commonChecks(), viewerChecks())
	default:
		s.checks = slices.Concat(commonChecks(), membershipChecks())
	}

	s.variants = []string{""}
	s.addVariants(variants)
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

	// Only the quick test checks the row. With the counts in once, the quick test gets one seed and the long test gets
	// none.
	isQuick := len(s.seeds(t, once)) > 0
	if isQuick {
		hasPassed := t.Run("row", func(t *testing.T) {
			failOnPanic(t, func() { s.checkRow(t) })
		})
		if !hasPassed {
			return
		}
	}

	var hasFailed atomic.Bool
	for _, variant := range s.variants {
		t.Run(cmp.Or(variant, "defaults"), func(t *testing.T) {
			t.Parallel()
			s.runVariant(t, variant, &hasFailed)
		})
	}
}

// runVariant runs the checks of one variant as subtests. All variants share hasFailed, which records that any check
// has failed.
func (s suite) runVariant(t *testing.T, variant string, hasFailed *atomic.Bool) {
	protocol := s.newProtocol(t, variant)
	for c, seed := range s.cases(t, variant) {
		if s.isAdded && hasFailed.Load() {
			return // one mistake in a user's protocol makes most checks fail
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

// seeds returns the seeds of the running test. For a built-in row, they are split between a quick and a long test. A
// user has only one test, which runs all seeds, or only the quick ones under -short.
func (s suite) seeds(t testing.TB, counts seedCounts) (numbers []int) {
	if !s.isAdded {
		return testenv.Cases(t, counts.quick, counts.total)
	}

	count := counts.quick
	if !testing.Short() {
		count = max(count, counts.total)
	}
	for i := range count {
		numbers = append(numbers, i)
	}
	return numbers
}

// failOnPanic turns a panic into a failure of one test, so that the other tests still run.
func failOnPanic(t testing.TB, run func()) {
	defer func() {
		if cause := recover(); cause != nil {
			t.Fatalf("panic: %v\n%s", cause, hintForPanic(cause))
		}
	}()
	run()
}

// hintForPanic returns the place of a panic, or the advice of a mistake that package declare has found. It must be
// called from the deferred function.
func hintForPanic(cause any) string {
	if mistake, isBlamed := cause.(blame.Mistake); isBlamed {
		return mistake.Err.Hint
	}
	return blame.PlaceOfPanic()
}

// logCommand logs how to repeat a test that has failed.
func (s suite) logCommand(t *testing.T) {
	dir, _ := os.Getwd() // the directory of the tested package
	args := dir
	if !s.isAdded {
		args += fmt.Sprint(" -seeds ", *seeds)
	}

	// Each level of the test's name is anchored, so that the pattern matches no other test.
	pattern := strings.ReplaceAll(regexp.QuoteMeta(t.Name()), "/", "$/^")
	t.Logf("to repeat: go test %s -run '^%s$'", args, pattern)
}
