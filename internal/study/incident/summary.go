package incident

import (
	"gossip/internal/files/nodename"
	"gossip/internal/model/measure"
	"gossip/internal/study/experiment"
)

// Context has what a summary needs to know about the settings of its runs.
type Context struct {
	Names      nodename.Table
	Unit       string // the unit of times: s or rounds
	DrawsNodes bool   // the faults draw nodes at random, so an ID means something else in each run
	HasAmong   bool   // --among limits the members whose deaths count
}

// Summary has the sums over some runs with equal settings.
type Summary struct {
	Context

	Runs              int
	PoolSize          int            // the largest number of live nodes at the end of a run
	Deaths, StillDead measure.Deaths // see measure.Result

	// These fields count the runs that have each kind of death, and a member that is still listed as dead.
	PoolRuns, PrivateRuns, BriefRuns, StillDeadRuns int

	Recoveries []float64 // t_recover of each run that has it
}

// Summarize adds up the runs.
func Summarize(runs []experiment.Run, c Context) Summary {
	s := Summary{Context: c, Runs: len(runs), Deaths: measure.NewDeaths(), StillDead: measure.NewDeaths()}
	for _, run := range runs {
		s.PoolSize = max(s.PoolSize, run.Live)
		s.Deaths.Add(run.Deaths)
		s.StillDead.Add(run.StillDead)

		if len(run.Deaths.Pool) > 0 {
			s.PoolRuns++
		}
		if len(run.Deaths.Private) > 0 {
			s.PrivateRuns++
		}
		if len(run.Deaths.Brief) > 0 {
			s.BriefRuns++
		}
		if !run.StillDead.IsZero() {
			s.StillDeadRuns++
		}
		if recovery, hasRecovered := run.Value("t_recover"); hasRecovered {
			s.Recoveries = append(s.Recoveries, recovery)
		}
	}
	return s
}

// HasDeaths reports whether any live member was listed as dead.
func (s Summary) HasDeaths() bool { return !s.Deaths.IsZero() || !s.StillDead.IsZero() }
