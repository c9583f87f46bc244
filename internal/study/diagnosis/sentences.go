package diagnosis

import (
	"fmt"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/files/agentlog"
)

// This file words the reason of a verdict, and the evidence against a culprit.

func (e *evidence) reasonFor(f finding) string {
	switch f.verdict {
	case HasCulprits:
		return e.culpritsReason(f)
	case WrongSetup:
		return setupReason(f.hint)
	case Partition:
		return e.splitReason(f.split)
	case SpreadEvenly:
		return "The trouble is spread evenly, and no member stands out. Look for a cause that all share, such as the " +
			"network, or a lack of CPU on all hosts."
	}
	return "Cannot tell which member is at fault. " + e.doubtSentences(f)
}

// doubtSentences says why a finding blames nobody.
func (e *evidence) doubtSentences(f finding) string {
	return e.doubtReason(f) + e.addressSentences(f.leads)
}

func setupReason(hint *agentlog.Hint) string { return "The setup is wrong: " + hint.Meaning + "." }

// addressSentences says which addresses the first leads advertise. Each sentence follows a space.
func (e *evidence) addressSentences(leads []trouble) (sentences string) {
	for _, t := range leads[:min(len(leads), fewNames)] {
		if address := e.addressOf(t.member); address != "" {
			sentences += fmt.Sprintf(" %s advertises %s.", printableName(e.nameOf(t.member)), text.Printable(address))
		}
	}
	return sentences
}

func (e *evidence) culpritsReason(f finding) string {
	reason, subject := fmt.Sprintf("%d members are at fault.", len(f.culprits)), "They"
	if len(f.culprits) == 1 {
		reason, subject = "One member is at fault.", "It"
	}

	if len(e.accusations) > 0 {
		reason += fmt.Sprintf(" %s made or received %s.", subject, e.shareOfAccusations(setOf(membersOf(f.culprits))))
	}
	if e.spareEachOther(f.culprits) {
		reason += " They reach each other, so look for what they share, such as a rack or a switch."
	}
	return reason
}

// shareOfAccusations returns words such as "all 12 accusations" for those that have one of some members at an end.
func (e *evidence) shareOfAccusations(members set) string {
	total := len(e.accusations)
	explained := total - e.unexplained(members)
	switch {
	case total == 1 && explained == 1:
		return "the only accusation"
	case explained == total:
		return "all " + text.Count(total, "accusation")
	}
	return text.Thousands(explained) + " of " + text.Count(total, "accusation")
}

// spareEachOther reports whether several members that lose packets accuse each other far less often than they accuse
// the others. If their troubles were independent, they would do so at least as often.
func (e *evidence) spareEachOther(culprits []trouble) bool {
	if len(culprits) < 2 || slices.ContainsFunc(culprits, func(t trouble) bool { return t.kind != LosesPackets }) {
		return false
	}

	members := setOf(membersOf(culprits))
	inside, outward := 0, 0
	for _, a := range e.accusations {
		switch {
		case a.isHearsay || !members[a.accuser]:
		case members[a.accused]:
			inside++
		default:
			outward++
		}
	}

	expected := float64(outward) * float64(len(members)-1) / float64(e.size-len(members))
	return expected >= 4 && float64(inside) <= expected/4
}

func (e *evidence) splitReason(s split) string {
	if !s.isComplete {
		return "The pool was partitioned briefly or partly: probes failed only between two sides. The fault is in the " +
			"network between them."
	}

	end := ""
	if s.until != never {
		end = " until " + e.clock(s.until)
	}
	return fmt.Sprintf("The pool was partitioned: %d sides listed each other as failed%s. The fault is in the network "+
		"between them.", len(s.sides), end)
}

func (e *evidence) doubtReason(f finding) string {
	leads := someNames(e.namesOf(membersOf(f.leads)))
	switch f.doubt {
	case notClear:
		return fmt.Sprintf("Check %s first, which made or received %s. That is not enough to rule out chance or a "+
			"cause that all members share.",
			leads, e.shareOfAccusations(setOf(membersOf(f.leads))))
	case vanishedAtOnce:
		return fmt.Sprintf("Some agents lost contact with %s. A partition would look the same as a failure.", leads)
	case maybeReplaced:
		return fmt.Sprintf("The others lost contact with %s, which also happens when a pod is replaced. The log "+
			"of the earlier container tells (kubectl logs --previous).", leads)
	case nameless:
		if e.hasOneWriter {
			return "The writer of the log stands out, but no line has its name."
		}
		return fmt.Sprintf("The writer of the log %s stands out, but no line has its name.", leads)
	}

	confirmed := someNames(e.namesOf(e.confirmedDeaths()))
	switch {
	case confirmed != "" && !e.hasEnoughLogs():
		return fmt.Sprintf("Other members could not reach %s either (peer confirmations), so check there first.",
			confirmed)
	case len(e.logs) == 0:
		return "The lines do not say which agent wrote them."
	case len(e.logs) == 1:
		return "One log cannot show whether its writer is at fault, or the members that it accuses."
	case e.size == 2:
		return "With two members, the logs cannot show which end of a failed probe is at fault."
	case 2*len(e.logs) < e.size:
		return fmt.Sprintf("%s of %s are too few.", text.Count(len(e.logs), "log"), text.Count(e.size, "member"))
	case !e.isSmall() && 2*e.activeLogs < e.size:
		return fmt.Sprintf("Only %d of the logs have lines from that time, at the level INFO.", e.activeLogs)
	}
	return "There are too few accusations for any member to stand out."
}

// evidenceFor returns the sentences that follow the name of a culprit.
func (e *evidence) evidenceFor(t trouble) string {
	count := e.countOf(t.member)
	accusers := make(set)
	onlyTCP := 0
	for _, a := range e.accusationsOf[t.member] {
		if a.accused == t.member {
			accusers[a.accuser] = true
		}
		if a.isOnlyTCP {
			onlyTCP++
		}
	}

	accused := fmt.Sprintf("%s accused it %s", text.Count(len(accusers), "member"), times(count.Accused))
	switch {
	case count.Accused == 0:
		accused = "It was declared failed"
	case accusers[agentlog.Nobody]:
		accused = "It was accused " + times(count.Accused)
	}

	switch t.kind {
	case NoUDP:
		return text.CountWere(onlyTCP, "probe") + " answered over TCP, but not over UDP."
	case LosesPackets:
		if count.Accuses < 2 {
			return fmt.Sprintf("%s, and %s answered only over TCP.", accused, text.CountWere(onlyTCP, "probe"))
		}
		return fmt.Sprintf("%s, and it accused others %s.", accused, times(count.Accuses))
	case Stalls:
		return fmt.Sprintf("%s. It was silent %s, and refuted the suspicion as it woke up.", accused, e.outagesText(t))
	case Restarted:
		return fmt.Sprintf("%s. It was down %s, without having left the pool.", accused, e.outagesText(t))
	case Crashed:
		return fmt.Sprintf("%s. It has been silent since about %s, and its log ends.", accused,
			e.clock(t.outages[0].From-e.noticeTime()))
	}
	return accused + "."
}

// outagesText returns words such as "7 times for about 8s".
func (e *evidence) outagesText(t trouble) string {
	length := roughly(e.usualOutage(t.outages))
	if len(t.outages) == 1 {
		return fmt.Sprintf("for about %s until %s", length, e.clock(t.outages[0].Until))
	}
	return fmt.Sprintf("%s for about %s", times(len(t.outages)), length)
}

// usualOutage returns the median length of some outages that end.
func (e *evidence) usualOutage(outages []agentlog.Span) time.Duration {
	var lengths []time.Duration
	for _, outage := range outages {
		lengths = append(lengths, outage.Until-outage.From)
	}
	return median(lengths) + e.noticeTime()
}

// noticeTime returns the usual time from the start of an outage to its first accusation. A member is probed about once
// per interval, and a probe takes one interval to fail.
func (e *evidence) noticeTime() time.Duration { return e.intervals(2) }

func (p *pool) clock(at time.Duration) string { return p.timeOf(at).Format(time.TimeOnly) }
