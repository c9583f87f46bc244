package diagnosis

import (
	"cmp"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/files/agentlog"
)

// Options are the settings of Diagnose.
type Options struct {
	// Members is the size of the first pool, for logs that do not name all members. 0 means that they do.
	Members int
}

// Diagnose judges all incidents in the logs.
func Diagnose(logs agentlog.Logs, options Options) *Report {
	r := &Report{Incidents: []*Incident{}, Notes: text.OrEmpty(logs.Notes)}
	var ofWAN []*Incident
	for i, logsOfPool := range logs.Pools {
		size := 0
		if i == 0 {
			size = options.Members
		}

		p := newPool(logsOfPool, size)
		var incidents []*Incident
		for h := range p.histories() {
			incidents = append(incidents, h.incidents()...)
		}

		if p.Name == agentlog.WAN {
			ofWAN = append(ofWAN, incidents...)
		} else {
			r.Incidents = append(r.Incidents, incidents...)
		}
		r.Pools = append(r.Pools, p.summary(incidents))
	}
	r.addWAN(ofWAN, logs.Pools)

	slices.SortStableFunc(r.Incidents, func(a, b *Incident) int { return a.From.Compare(b.From) })
	for i, incident := range r.Incidents {
		incident.Number = i + 1
	}
	r.conclude()

	// An answer that rests on the error lines needs no time, no level and no name of a writer.
	hasOnlyErrors := r.shown == nil && r.Verdict == CannotTell && (r.has(Persists) || r.has(Harmless))
	if r.Verdict == WrongSetup || hasOnlyErrors {
		r.Notes = text.OrEmpty(logs.UnreadNotes)
	}
	return r
}

// incidents judges each stretch of a history. The stretches that are too small for a verdict are judged together,
// because a member may cause a few failed probes every hour.
func (h *history) incidents() (incidents []*Incident) {
	stretches := h.stretches()
	var small []stretch
	for _, s := range stretches {
		e := h.evidenceOf(s)
		f := e.judge(len(stretches))
		if f.verdict == CannotTell && f.leads == nil && e.isSmall() {
			small = append(small, s)
		} else {
			incidents = append(incidents, e.describe(f))
		}
	}
	if small == nil {
		return incidents
	}

	e := h.evidenceOf(joined(small))
	return append(incidents, e.describe(e.judge(len(incidents)+1)))
}

// fewAccusations is the number of accusations below which an incident is small.
const fewAccusations = 20

func (e *evidence) isSmall() bool {
	return len(e.accusations) < fewAccusations && !slices.ContainsFunc(e.deaths, e.isLasting)
}

// conclude sets the verdict and the culprits of the report, and chooses the incident to show.
func (r *Report) conclude() {
	r.Culprits = culpritsOf(r.Incidents)

	r.Verdict = CannotTell
	if len(r.Incidents) > 0 {
		r.shown = slices.MaxFunc(r.Incidents, byImportance)
		r.Verdict = r.shown.Verdict
	} else if r.Pools[0].hasEnoughLogs && !r.has(Persists) {
		r.Verdict = Healthy
	}

	if r.has(ShowsWrongSetup) && rankOf(r.Verdict) < rankOf(WrongSetup) {
		r.Verdict = WrongSetup
	}
}

// warnings returns the warnings of all pools.
func (r *Report) warnings() (all []Warning) {
	for _, p := range r.Pools {
		all = append(all, p.Warnings...)
	}
	return all
}

// has reports whether any warning has a status.
func (r *Report) has(status Status) bool {
	return slices.ContainsFunc(r.warnings(), func(w Warning) bool { return w.Status == status })
}

func rankOf(v Verdict) int { return slices.Index(verdicts, v) }

// culpritsOf returns each culprit once for each kind of trouble. A known kind replaces the unknown one.
func culpritsOf(incidents []*Incident) []Culprit {
	all := []Culprit{}
	positions := make(map[string][]int) // the indexes into all for each name
	for _, incident := range incidents {
		for _, c := range incident.Culprits {
			known := positions[c.Name]
			addsNothingTo := func(i int) bool { return c.Kind == all[i].Kind || c.Kind == Unknown }

			switch {
			case slices.ContainsFunc(known, addsNothingTo):
			case len(known) > 0 && all[known[0]].Kind == Unknown:
				all[known[0]] = c
			default:
				positions[c.Name] = append(known, len(all))
				all = append(all, c)
			}
		}
	}
	return all
}

func byImportance(a, b *Incident) int {
	return cmp.Or(rankOf(a.Verdict)-rankOf(b.Verdict), a.Accusations-b.Accusations)
}

// Show chooses the incident that the text, the plot and the draft are about, by its number.
func (r *Report) Show(number int) { r.shown = r.Incidents[number-1] }
