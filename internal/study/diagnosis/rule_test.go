package diagnosis

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gonum.org/v1/gonum/stat/distuv"

	"gossip/internal/base/text"
	"gossip/internal/files/agentlog"
	"gossip/internal/test/testenv"
)

// A script writes the events of a pool by hand. The members are m0, m1 and so on, and times are seconds.
type script struct {
	product agentlog.Product
	members []agentlog.Member
	events  []agentlog.Event
}

const day = 24 * 3600

// at converts a time of a script. A script begins at 2026-01-01 00:00 UTC.
func at(seconds int) time.Duration { return time.Duration(1767225600+seconds) * time.Second }

// newScript returns a pool of Consul in which the given members have a log of three days; without any, all have one.
func newScript(size int, logs ...id) *script {
	s := &script{product: agentlog.Consul}
	for i := range id(size) {
		m := agentlog.Member{Name: fmt.Sprint("m", i), HasLog: logs == nil || setOf(logs)[i]}
		if m.HasLog {
			m.Covered = []agentlog.Span{{From: at(0), Until: at(3 * day)}}
		}
		s.members = append(s.members, m)
	}

	for i := range id(size) {
		s.byOthers(0, agentlog.Joined, i)
	}
	return s
}

// add adds an event, if its agent has a log.
func (s *script) add(seconds int, agent id, kind agentlog.Kind, member id) {
	if agent == agentlog.Nobody || s.members[agent].HasLog {
		s.events = append(s.events, agentlog.Event{At: at(seconds), Kind: kind, Agent: agent, Member: member})
	}
}

func (s *script) byOthers(seconds int, kind agentlog.Kind, member id) {
	for agent := range id(len(s.members)) {
		if agent != member {
			s.add(seconds, agent, kind, member)
		}
	}
}

// other returns the members besides one, in turn.
func (s *script) other(member id, turn int) id {
	return (member + 1 + id(turn%(len(s.members)-1))) % id(len(s.members))
}

// silence lets the others accuse a member once per second.
func (s *script) silence(member id, from, length int) {
	for i := range length {
		s.add(from+i, s.other(member, from+i), agentlog.ProbeFailed, member)
	}
}

func (s *script) stall(member id, from, length int) {
	s.silence(member, from, length)
	s.add(from+length, member, agentlog.Refuted, s.other(member, from))
}

func (s *script) lose(member id, from, length int) {
	for second := from; second < from+length; second += 4 {
		s.stall(member, second, 2)
		s.add(second+3, member, agentlog.ProbeFailed, s.other(member, second/4))
	}
}

// crash ends the log of a member.
func (s *script) crash(member id, from int) {
	s.silence(member, from+1, 3)
	s.byOthers(from+6, agentlog.Failed, member)
	if s.members[member].HasLog {
		s.members[member].Covered[0].Until = at(from)
	}
}

// noise adds an accusation at regular times, by and against all members in turn.
func (s *script) noise(from, until, every int) {
	for turn, second := 0, from; second < until; turn, second = turn+1, second+every {
		accuser := id(turn % len(s.members))
		s.add(second, accuser, agentlog.ProbeFailed, s.other(accuser, turn/len(s.members)))
	}
}

func (s *script) pool() *agentlog.Pool { return agentlog.NewPool(s.product, s.members, s.events) }

func (s *script) diagnose() *Report {
	return Diagnose(agentlog.Logs{Pools: []*agentlog.Pool{s.pool()}}, Options{})
}

func textOf(t *testing.T, r *Report) string {
	var out strings.Builder
	require.NoError(t, r.WriteText(text.Page{Writer: &out}))
	return out.String()
}

// found returns the culprits as words, such as "m3 (stalls)".
func found(r *Report) string { return causes(r.Culprits, len(r.Culprits)) }

func TestOneLogCannotConvictItsWriter(t *testing.T) {
	s := newScript(12, 3)
	s.lose(3, 100, 300)
	r := s.diagnose()

	assert.Equal(t, CannotTell, r.Verdict)
	assert.Len(t, r.shown.Fetch, maxNames)
	assert.NotContains(t, r.shown.Fetch, "m3")
	assert.Equal(t, Count{Name: "m3", Accused: 75, Accuses: 75, HasLog: true}, r.shown.Counts[0])
}

func TestLogsOfAnotherTimeAreNoWitnesses(t *testing.T) {
	s := newScript(12, 3)
	s.noise(day, day+1200, 1)
	for member := 4; member < 12; member++ {
		s.members[member].HasLog = true
		s.members[member].Covered = []agentlog.Span{{From: at(0), Until: at(100)}}
	}

	assert.Equal(t, CannotTell, s.diagnose().Verdict)
}

func TestTheKindNeedsTheOwnLog(t *testing.T) {
	s := newScript(12, 0, 1, 2, 4, 5, 6)
	s.stall(3, 100, 8)
	s.stall(3, 200, 8)
	r := s.diagnose()

	assert.Equal(t, "m3 (unknown)", found(r))
	assert.Equal(t, []string{"m3"}, r.shown.Fetch)
}

func TestMembersThatVanishTogether(t *testing.T) {
	vanish := func(s *script) *Report {
		s.crash(1, 100)
		s.crash(2, 102)
		return s.diagnose()
	}

	assert.Equal(t, "m1 (crashed) and m2 (crashed)", found(vanish(newScript(8))))

	// Without their logs, the two may be the other side of a partition.
	r := vanish(newScript(8, 0, 3, 4, 5, 6, 7))
	assert.Equal(t, CannotTell, r.Verdict)
	assert.Equal(t, []string{"m1", "m2"}, r.shown.Fetch[:2])
}

func TestLogsThatEndEarlyInAPartitionShowNoCrash(t *testing.T) {
	s := newScript(12)
	s.noise(100, 110, 1)
	s.crash(1, 100)
	for member := range s.members {
		s.members[member].Covered[0].Until = min(s.members[member].Covered[0].Until, at(110))
	}

	assert.Empty(t, s.diagnose().Culprits)
}

func TestAnOrderlyLeaveIsNoIncident(t *testing.T) {
	s := newScript(8)
	s.silence(1, 100, 5)
	s.add(105, 0, agentlog.Left, 1)
	s.add(105, 2, agentlog.Failed, 1)
	r := s.diagnose()

	assert.Equal(t, Healthy, r.Verdict)
	assert.Equal(t, 1, r.Pools[0].Leaves)
}

func TestTheRemovalOfAFailedMemberIsNoOrderlyLeave(t *testing.T) {
	s := newScript(8)
	s.crash(1, 100)
	s.byOthers(130, agentlog.Left, 1)

	assert.Equal(t, "m1 (crashed)", found(s.diagnose()))
}

func TestAPodIsRestartedOnlyIfItsEarlierLogShowsNoLeave(t *testing.T) {
	restart := func(logFrom int) *Report {
		s := newScript(8)
		s.product = agentlog.Dskit
		s.members[1].Covered[0].From = at(logFrom)
		s.silence(1, 100, 7)
		s.add(130, 1, agentlog.Started, agentlog.Nobody)
		return s.diagnose()
	}

	assert.Equal(t, "m1 (restarted)", found(restart(0)))
	assert.Empty(t, restart(130).Culprits)
	assert.Contains(t, restart(130).shown.Reason, "kubectl logs --previous")
}

func TestAGuessedNameIsNoCulprit(t *testing.T) {
	s := newScript(12)
	s.lose(3, 100, 100)
	s.members[3].IsNameGuessed = true
	r := s.diagnose()

	assert.Empty(t, r.Culprits)
	assert.Equal(t, []string{"m3"}, r.shown.Leads)
}

func TestAMergedLogWithoutWritersShowsWhoIsAccused(t *testing.T) {
	s := newScript(12, 0)
	for second := range 20 {
		s.add(100+10*second, agentlog.Nobody, agentlog.ProbeFailed, 3)
	}

	assert.Equal(t, "m3 (unknown)", found(s.diagnose()))
}

func TestDaysWithSeveralIncidents(t *testing.T) {
	for name, noiseEvery := range map[string]int{"quiet": 3 * day, "rare failures": 1800, "steady failures": 20} {
		s := newScript(12)
		s.noise(10, 3*day, noiseEvery)
		s.lose(3, 5000, 120)
		s.stall(7, day, 12)
		s.stall(7, day+60, 12)
		s.crash(9, 2*day)
		r := s.diagnose()

		assert.Equal(t, "m3 (loses packets), m7 (stalls) and m9 (crashed)", found(r), name)
		assert.Len(t, r.Incidents, 4, name)
		assert.Equal(t, "m3", r.shown.Culprits[0].Name, name)
		assert.LessOrEqual(t, strings.Count(textOf(t, r), "\n"), 40, name)
	}
}

func TestShortStallsAddUp(t *testing.T) {
	s := newScript(12)
	for hour := 1; hour < 24; hour++ {
		s.stall(5, hour*3600, 1)
	}
	r := s.diagnose()

	assert.Equal(t, "m5 (stalls)", found(r))
	require.Len(t, r.Incidents, 1)
	assert.True(t, r.shown.IsScattered)
}

func TestASmallDifferenceInLongLogsIsNoFault(t *testing.T) {
	s := newScript(12)
	s.noise(10, day, 5)
	for second := 10; second < day; second += 60 {
		s.silence(4, second+second/60%11, 1)
	}

	assert.Equal(t, SpreadEvenly, s.diagnose().Verdict)
}

func TestLongLogsThatNeedSeveralHistories(t *testing.T) {
	testenv.Long(t)
	s := newScript(12)
	s.lose(3, 10, maxRecords/2) // about five records per second
	for i := range s.members {
		s.members[i].Covered[0].Until = at(30 * day)
	}

	assert.Equal(t, "m3 (loses packets)", found(s.diagnose()))
}

func TestTheGivenSizeMakesAFewAccusationsSignificant(t *testing.T) {
	s := newScript(4, 0, 1, 2)
	s.silence(3, 99, 4)
	logs := agentlog.Logs{Pools: []*agentlog.Pool{s.pool()}}

	assert.Empty(t, Diagnose(logs, Options{}).Culprits)
	assert.Equal(t, "m3 (unknown)", found(Diagnose(logs, Options{Members: 50})))
}

func TestTheWANPoolAddsOnlyWhatIsNew(t *testing.T) {
	lan, wan := newScript(8), newScript(6)
	for i := range wan.members {
		wan.members[i].Name += ".dc1"
	}
	lan.stall(1, 100, 10)
	wan.stall(1, 100, 10)
	wan.stall(2, day, 10)

	pools := []*agentlog.Pool{lan.pool(), wan.pool()}
	pools[0].Name, pools[1].Name = "LAN", "WAN"
	assert.Equal(t, "m1 (stalls) and m2 (stalls)", found(Diagnose(agentlog.Logs{Pools: pools}, Options{})))
}

func TestAWANIncidentWithOtherDeathsIsKept(t *testing.T) {
	lan, wan := newScript(8), newScript(6, 0, 1, 2)
	lan.silence(1, 100, 1)
	for member := id(3); member < 6; member++ {
		wan.members[member].Name += ".west"
		wan.crash(member, 100)
	}

	pools := []*agentlog.Pool{lan.pool(), wan.pool()}
	pools[0].Name, pools[1].Name = "LAN", "WAN"
	r := Diagnose(agentlog.Logs{Pools: pools}, Options{})

	assert.Equal(t, "Consul WAN", r.shown.Pool)
	assert.ElementsMatch(t, []string{"m3.west", "m4.west", "m5.west"}, r.shown.Fetch)
}

func TestTheMembersOfLogsThatHaveEndedDoNotCount(t *testing.T) {
	s := newScript(12)
	for member := id(6); member < 12; member++ {
		s.members[member].Covered[0].Until = at(100)
	}
	s.events = slices.DeleteFunc(s.events, func(e agentlog.Event) bool { return e.Agent/6 != e.Member/6 })
	s.add(day, 0, agentlog.ProbeFailed, 1)

	assert.Equal(t, 6, s.diagnose().shown.Members)
}

func TestMembersThatNobodyProbesMakeNobodyStandOut(t *testing.T) {
	s := newScript(12)
	s.noise(100, 500, 1)
	for range 30 {
		bystander := agentlog.Member{Name: fmt.Sprint("n", len(s.members)), HasLog: true, Covered: s.members[0].Covered}
		s.members = append(s.members, bystander)
	}

	assert.Empty(t, s.diagnose().Culprits)
}

func TestGuessedNamesDoNotEnlargeThePool(t *testing.T) {
	s := newScript(12, 0, 1, 2, 3, 4, 5)
	for agent := range id(6) {
		s.members[agent].IsNameGuessed = true
		for turn := range 30 {
			s.add(100+5*turn, agent, agentlog.ProbeFailed, 6+id(turn%6))
		}
	}
	r := s.diagnose()

	assert.Equal(t, CannotTell, r.Verdict)
	assert.Equal(t, 6, r.shown.Members)
}

func TestNamesStayText(t *testing.T) {
	const name = "a'$(id)\x1b[2J\u202e<b>"
	s := newScript(8)
	s.members[1].Name = name
	s.crash(1, 100)
	r := s.diagnose()
	require.NoError(t, r.AddDraft(t.Context()))
	out := textOf(t, r)

	assert.Equal(t, name, r.Culprits[0].Name)
	assert.Equal(t, "gossip simulate --preset consul-lan -n 8 --latency 1ms --fault 'crash 1 at 10s'", r.Draft.Command)
	assert.Contains(t, out, `a'$(id)\x1b[2J\u202e<b> crashed`)
	assert.NotContains(t, out+fmt.Sprint(r.Chart().Caption, r.Chart().Panels[0].Plots[0].Rows), "\x1b")
	for line := range strings.Lines(out) {
		assert.LessOrEqual(t, utf8.RuneCountInString(line), text.Width+1, line)
	}
}

func TestLogChanceIsACloseUpperBound(t *testing.T) {
	for _, b := range []binomial{{6, 6, 0.2}, {8, 40, 0.05}, {60, 300, 1. / 11}, {3, 900, 0.001}} {
		exact := distuv.Binomial{N: float64(b.trials), P: b.p}.Survival(float64(b.hits - 1))
		excess := math.Exp(b.logChance()) / exact

		assert.GreaterOrEqual(t, excess, 0.999, b)
		assert.Less(t, excess, 1.05, b)
	}
}
