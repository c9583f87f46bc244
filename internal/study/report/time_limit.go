package report

import (
	"maps"
	"slices"

	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
	"gossip/internal/model/trace"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

// isCutShort reports whether the time limit ended some run of a point before the metric had its final value. The mean
// then shows the limit rather than the protocol. It is false if the runs are meant to last until the limit.
func (r *Report) isCutShort(p Summary, metric string) bool {
	if p.Ends[trace.Expired] == 0 || hasFixedLength(p) || !p.CanHave(scenario.MetricNamed(metric)) {
		return false
	}
	return slices.ContainsFunc(p.Runs, func(run experiment.Run) bool {
		return run.End == trace.Expired && !isFinalAtLimit(p, run, metric)
	})
}

// hasFixedLength reports whether the runs of a point wait for no result, so that the time limit is their regular end.
func hasFixedLength(p Summary) bool {
	switch {
	case p.Learns():
		return true
	case p.Aggregates():
		return false
	case p.HasMembership() && p.Setup.Until > 0:
		return true
	}
	return !p.Publishes() && !p.Writes()
}

// isFinalAtLimit reports whether a metric is a result, although the time limit has ended the run.
func isFinalAtLimit(p Summary, run experiment.Run, metric string) bool {
	if measure.IsUsersMetric(metric) { // only the user knows whether it grows, so the time that the user chose is right
		return p.Setup.Until > 0
	}

	switch likeMetric(metric) {
	case "t_50", "t_90", "t_99", "t_100":
		return has(run, metric)
	case "agreement", "t_agree":
		return has(run, "t_agree")
	case "coverage", "residue":
		return p.Setup.Until > 0 || has(run, "t_100") // --until is a deadline that the user has chosen
	case "t_avg", "t_urgent", "t_ordinary", "t_last", "ldh", "mean_hop":
		return has(run, "t_100")
	case "estimate", "relative_error", "rank_error", "mass_error", "liar_pull":
		// The errors are measured at a time that the user has chosen, or at a fixed time after the last lie.
		return p.Setup.Until > 0 || slices.ContainsFunc(p.Setup.Faults, fault.Fault.IsByzantine)
	case "variance_factor", "true_value": // a rate per round, and a constant
		return true
	case "degree", "in_degree", "in_degree_sd", "clustering", "components", "largest_component", "path_length":
		return true // the graph does not wait for the messages
	}

	// If the messages have spread and only a pending fault has kept the run going, the counts of packets are complete.
	awaitsFault := slices.Contains(slices.Collect(maps.Values(run.IdleFaults)), fault.AfterEnd)
	if awaitsFault && has(run, "t_100") && metric != "end_time" {
		return true
	}

	// The other metrics grow with the length of the run, except those that describe the membership.
	return scenario.MetricNamed(metric).HasNeed(settings.Membership)
}
