package diagnosis

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/files/agentlog"
)

// The tests in this file have what makes a healthy member look bad in the logs of a real operation.

// shift moves the clock of an agent.
func (s *script) shift(agent id, by time.Duration) {
	for i, e := range s.events {
		if e.Agent == agent {
			s.events[i].At += by
		}
	}
}

func TestLastingMembersAmongShortLivedOnesDoNotStandOut(t *testing.T) {
	const servers, clients, lifetime = 5, 400, 600
	s := newScript(servers)
	random := rand.New(rand.NewPCG(1, 1))
	for client := id(servers); client < servers+clients; client++ {
		from := int(client) * lifetime
		s.members = append(s.members, agentlog.Member{Name: "client"})
		s.add(from, 0, agentlog.Joined, client)
		s.add(from+lifetime, 0, agentlog.Left, client)

		for second := from + 60; second < from+lifetime; second += 120 {
			accuser := id(random.IntN(servers))
			accused := s.other(accuser, random.IntN(servers)) % servers
			s.add(second, accuser, agentlog.ProbeFailed, accused)
		}
	}

	assert.Empty(t, s.diagnose().Culprits)
}

func TestMembersWithoutEventsDoNotHideACulprit(t *testing.T) {
	s := newScript(8)
	s.lose(3, 100, 100)
	s.members = append(s.members, make([]agentlog.Member, 20)...)

	assert.Equal(t, "m3 (loses packets)", found(s.diagnose()))
}

func TestTheOnlyLogOfAStormDoesNotConvictItsWriter(t *testing.T) {
	s := newScript(30)
	s.noise(100, 3000, 100)
	for second := 3000; second < 3100; second++ {
		s.add(second, 3, agentlog.ProbeFailed, s.other(3, second))
		s.add(second, 3, agentlog.Refuted, s.other(3, second+15))
	}
	for member := range s.members {
		if member != 3 {
			s.members[member].Covered[0].Until = at(2990)
		}
	}

	assert.Empty(t, s.diagnose().Culprits)
}

func TestALogInAnotherZoneDoesNotConvictItsWriter(t *testing.T) {
	s := newScript(12)
	s.noise(day, day+1200, 1)
	s.shift(3, 2*time.Hour)
	s.silence(3, day+7300, 2) // stray failures at the time that the shifted log gives for the incident

	assert.Empty(t, s.diagnose().Culprits)
}

func TestANewMemberMayMissItsFirstProbes(t *testing.T) {
	for _, clock := range []time.Duration{0, 8 * time.Second} {
		s := newScript(40)
		s.members = append(s.members, agentlog.Member{Name: "new", HasLog: true})
		s.members[40].Covered = []agentlog.Span{{From: at(100) + clock, Until: at(day)}}
		s.add(100, 40, agentlog.Started, agentlog.Nobody)
		s.byOthers(100, agentlog.Joined, 40)
		s.stall(40, 101, 6)
		s.shift(40, clock)

		assert.Equal(t, Healthy, s.diagnose().Verdict, clock)
	}
}

func TestLogsWithOnlyWarningsShowNoCrash(t *testing.T) {
	s := newScript(8)
	s.crash(1, 100)
	s.crash(2, 102)
	s.members[1].Covered, s.members[2].Covered = nil, nil
	r := s.diagnose()

	assert.Empty(t, r.Culprits, "the two may be the other side of a partition")
	assert.Equal(t, []string{"m1", "m2"}, r.shown.Leads)
}

func TestLogsWithOnlyWarningsShowNoHealth(t *testing.T) {
	s := newScript(8)
	for member := range s.members {
		s.members[member].Covered = nil
	}

	assert.Equal(t, CannotTell, s.diagnose().Verdict)
}

func TestADeathAtTheEndOfNoisyLogsIsNoCrash(t *testing.T) {
	s := newScript(12)
	s.noise(90, 107, 1)
	s.crash(3, 100)
	for member := range s.members {
		s.members[member].Covered[0].Until = at(107)
	}
	s.members[3].Covered[0].Until = at(95) // this log was fetched first

	assert.Empty(t, s.diagnose().Culprits)
}

func TestAMemberThatGoesOnProbingDoesNotStall(t *testing.T) {
	s := newScript(30)
	s.stall(1, 100, 14)
	s.add(107, 1, agentlog.ProbeFailed, 20)
	s.silence(2, 100, 6)

	assert.Empty(t, s.diagnose().Culprits, "m1 and m2 may be one side of a partition")
}

func TestLeadsDoNotHelpACulpritToExplainAnIncident(t *testing.T) {
	s := newScript(60)
	s.stall(50, 100, 4)
	s.stall(50, 110, 4)
	for member := range id(3) {
		s.silence(member, 100+7*int(member), 9)
	}

	assert.Empty(t, s.diagnose().Culprits)
}

func TestMembersThatStallOnceAndTogetherAreLeads(t *testing.T) {
	s := newScript(60)
	s.stall(1, 100, 8)
	s.stall(2, 101, 8)

	assert.Equal(t, []string{"m1", "m2"}, s.diagnose().shown.Leads)
}

func TestALaterDayDoesNotEndAnOutage(t *testing.T) {
	s := newScript(12)
	s.stall(3, 100, 12)
	s.add(day, 3, agentlog.Started, agentlog.Nobody)
	assert.Equal(t, "m3 (stalls)", found(s.diagnose()))

	s = newScript(12)
	s.silence(3, 100, 12)
	s.add(day, 3, agentlog.Refuted, 4)
	r := s.diagnose()
	assert.Empty(t, r.Culprits, "its log shows no outage, so the fault may be in the network")
	assert.Equal(t, []string{"m3"}, r.shown.Leads)
}

func TestTheEndOfAHistoryMakesNoDeathLast(t *testing.T) {
	s := newScript(12)
	p := newPool(s.pool(), 0)
	h := p.newHistory()
	s.events = nil
	s.silence(3, 100, 3)
	s.byOthers(106, agentlog.Failed, 3)
	for _, event := range s.events {
		p.notePresence(event)
		h.add(event)
	}
	h.interrupt(at(107))

	incidents := h.complete().incidents()
	require.Len(t, incidents, 1)
	assert.Empty(t, incidents[0].Culprits)
}
