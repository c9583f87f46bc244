package report

import (
	"testing"
	"time"

	"gossip/internal/test/testenv"

	"github.com/stretchr/testify/assert"
)

func TestOnlyAQuestionAboutTheMembershipMakesARunLonger(t *testing.T) {
	t.Parallel()
	const swim, slow = "-n 10 --membership swim ", "slow 3 by 10"
	for _, c := range []struct {
		flags, fault string
		isLong       bool
	}{
		{swim + "--loss 10%", "", true},
		{swim, slow, true},
		{swim + "--messages 0", "", true},
		{swim + "--metrics member_bandwidth", "", true},
		{swim + "--loss 10% --per time", "", true},
		{swim + "--loss 10% --messages 0", "crash 3", true},
		{swim + "--messages 0 --metrics view_accuracy", slow, true},
		{swim + "--metrics all", "", true},
		{swim + "--metrics node_hours --synchronous --protocol push", "", true},

		{swim, "", false},
		{swim + "--loss 10% --metrics coverage,t_last", "", false},
		{swim + "--metrics coverage,t_last", slow, false},
		{swim + "--loss 10% --metrics member_idle_bandwidth", "", false},
		{swim + "--loss 10% --metrics detect_last", "crash 3", false},
		{swim + "--loss 10% --metrics detect_last --messages 0", "crash 3", false},
		{swim + "--loss 10% --per message", "", false},
		{swim + "--loss 10% --until 5s", "", false},
		{swim + "--messages 0", slow + " for 2s", false},
		{"-n 10 --membership sampling --loss 10%", "", false},
	} {
		p := reportOf(t, designOf(t, c.flags, c.fault)).Points[0]
		for _, run := range p.Runs {
			assert.Equal(t, c.isLong, run.Time >= p.inUnits(100*time.Second), "%v: %v", c, run.Time)
		}
	}
}

func TestAnEndlessSlowFaultGetsItsVerdict(t *testing.T) {
	t.Parallel()
	r := reportOf(t, designOf(t, "--membership swim --messages 0", "slow 3 by 1000"))
	assert.GreaterOrEqual(t, r.Points[0].Metrics["pool_deaths"].Min, 1.0)
	assert.Contains(t, unwrapped(printed(t, r)), "The pool declared node 3 dead")
}

func TestLongTheBandwidthUnderLossIsThatOfALongRun(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	const flags = "-n 50 --membership sampling,swim --loss 0,10% --metrics member_bandwidth"
	usual := reportOf(t, designOf(t, flags))
	long := reportOf(t, designOf(t, flags+" --until 200s"))
	assert.InEpsilonSlice(t, meansOf(long, "member_bandwidth"), meansOf(usual, "member_bandwidth"), 0.05)
}

func TestARunThatIsTooShortDoesNotDenyADeath(t *testing.T) {
	const denial = "The pool declared no live member dead"
	d := designOf(t, "--membership swim --messages 0", "slow 3 by 2")
	assert.Contains(t, printed(t, reportOf(t, d)), denial)

	d.Points[0].Setup.ObservesMembership = false // as in real processes that spread a message
	out := printed(t, reportOf(t, d))
	assert.NotContains(t, out, denial)
	assert.Contains(t, out, "runs ended too soon")
}

func TestObservingAMembershipAddsNoCopies(t *testing.T) {
	t.Parallel()
	r := reportOf(t, designOf(t, "--protocol push --param stop=never --membership swim --loss 1%"))
	p := r.Points[0]

	assert.Less(t, p.Metrics["traffic"].Max, 30.0)
	assert.Less(t, p.Metrics["end_time"].Max, 2.0)
	assert.Greater(t, p.Metrics["node_hours"].Min, 20*100/3600.0)
	assert.NotContains(t, notesOf(r), "runs ended too soon")
}
