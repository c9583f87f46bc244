package incident

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/model/measure"
)

// Sentences returns the verdict: whom the pool declared dead, who believed other deaths, and how the runs ended.
func (s Summary) Sentences() []string {
	all := []string{s.PoolSentence(), s.PrivateSentence(), s.stillDeadSentence(), s.recoverySentence()}
	if s.idsVary() && s.HasDeaths() {
		all = append(all, "The faults choose their nodes in each run, so only --runs 1 can name them.")
	}
	return slices.DeleteFunc(all, func(sentence string) bool { return sentence == "" })
}

// PoolSentence says whom the pool declared dead.
func (s Summary) PoolSentence() string {
	if s.PoolRuns == 0 {
		return "The pool declared " + s.nobody() + " dead."
	}
	return fmt.Sprintf("The pool declared %s dead (%s).", s.Who(s.Deaths.Pool), s.howOften(s.Deaths.Pool, s.PoolRuns))
}

// PrivateSentence says who believed the deaths that the pool did not believe. It returns "" if there are none.
func (s Summary) PrivateSentence() string {
	d := s.Deaths
	switch {
	case s.PrivateRuns == 0 && s.BriefRuns == 0:
		return ""
	case s.PrivateRuns == 0:
		return fmt.Sprintf("A minority briefly believed that %s had died (%s).",
			s.victims(d.Brief), s.howOften(d.Brief, s.BriefRuns))
	}

	counts := s.howOften(d.Private, s.PrivateRuns)
	if s.BriefRuns > 0 {
		counts += ", not counting brief ones"
	}
	return fmt.Sprintf("Only %s believed that %s had died (%s).", s.believers(d), s.victims(d.Private), counts)
}

// stillDeadSentence says who is listed as dead at the end, and by whom. It returns "" if nobody is.
func (s Summary) stillDeadSentence() string {
	if s.StillDeadRuns == 0 {
		return ""
	}

	var clauses []string
	if members := s.Who(s.StillDead.Pool); members != "" {
		clauses = append(clauses, "the pool still listed "+members+" as dead")
	}
	if members := s.Who(s.StillDead.Private); members != "" {
		clauses = append(clauses, s.believers(s.StillDead)+" still listed "+members+" as dead")
	}

	when := "At the end"
	if s.StillDeadRuns < s.Runs {
		when = fmt.Sprintf("At the end of %d of %d runs", s.StillDeadRuns, s.Runs)
	}
	return when + ", " + strings.Join(clauses, ", and ") + "."
}

// recoverySentence says how the runs without a member that is still listed as dead have ended. It returns "" if there
// are no such runs, or if there was nothing to recover from.
func (s Summary) recoverySentence() string {
	if len(s.Recoveries) == 0 {
		if s.StillDeadRuns == 0 && s.HasDeaths() {
			return "At the end, " + s.nobody() + " was listed as dead."
		}
		return ""
	}

	longest := slices.Max(s.Recoveries)
	if longest == 0 && !s.HasDeaths() {
		return ""
	}

	subject := "The pool"
	if s.StillDeadRuns > 0 {
		subject = "In the other runs, the pool"
	}
	if longest == 0 {
		return subject + " had recovered fully when the last fault ended."
	}

	sum := 0.0
	for _, recovery := range s.Recoveries {
		sum += recovery
	}
	mean := sum / float64(len(s.Recoveries))

	sentence := subject + " recovered fully, " + s.timeText(mean) + " after the last fault"
	if s.timeText(longest) != s.timeText(mean) {
		sentence += " (at worst " + s.timeText(longest) + ")"
	}
	return sentence + "."
}

func (s Summary) nobody() string {
	if s.HasAmong {
		return "no live member of --among"
	}
	return "no live member"
}

// believers names the nodes that believed the private deaths, as the subject of a clause.
func (s Summary) believers(d measure.Deaths) string {
	if !s.canName(d.Believers) {
		return "a minority"
	}

	main := mainNodes(d.Believers)
	switch {
	case 2*len(main) > s.PoolSize: // the minority was another one each time
		return "a minority"
	case len(main) < len(d.Believers):
		return "a minority, most often " + s.list(main) + ","
	}
	return s.list(main)
}

// howOften says how frequent some deaths are. runs is the number of runs that have any of them.
func (s Summary) howOften(deaths measure.Counts, runs int) string {
	total := deaths.Total()
	switch {
	case s.Runs == 1:
		return text.Count(total, "death")
	case runs < s.Runs:
		return fmt.Sprintf("%s in %d of %d runs", text.Count(total, "death"), runs, s.Runs)
	case total == s.Runs:
		return "1 death per run"
	}
	return text.Rounded(float64(total)/float64(s.Runs)) + " deaths per run"
}

func (s Summary) timeText(t float64) string { return text.Rounded(t) + " " + s.Unit }
