package advise

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/text"
)

// WriteText writes the question, the candidates, the recommendation and the notes.
func (a Advice) WriteText(page text.Page) error {
	living := text.Thousands(a.Living)
	page.Paragraph(fmt.Sprintf("%s nodes, of which %s have crashed; %s%% packet loss. "+
		"Target: a message reaches all %s live nodes with probability %v.",
		text.Thousands(a.Nodes), text.Thousands(a.Nodes-a.Living), text.Number(100*a.Loss),
		living, a.Reliability))
	page.Printf("\n")
	a.table().Write(page)
	for _, c := range a.Candidates {
		if c.Unfit != "" {
			page.Paragraph(unfitMark + " Never recommended: " + c.Unfit + ".")
		}
	}
	page.Printf("\n")
	if a.Recommended != nil {
		a.writeRecommended(page)
		page.Printf("\n")
		page.Paragraph("Selection rule: " + a.Rule + ".")
	}
	if len(a.Candidates[0].Checks) == 0 { // the question was for theory alone
		page.Paragraph(fmt.Sprintf("In the formulas, L = %s live nodes, p = %v (packet loss), "+
			"f = %v (crashed fraction), a = (1-p)(1-f), d is the degree, and s is the fraction of live "+
			"nodes that the message misses.", living, a.Loss, a.Crash))
		for _, c := range a.Candidates {
			page.Paragraph(fmt.Sprintf("%s: %s [%s]", c.name(), c.Formula, c.Source))
		}
	} else {
		page.Paragraph("Rows without a run count are predictions; --theory shows their formulas.")
	}
	a.writeResolution(page)
	if a.Loss > 0 {
		page.Paragraph("Packet loss models a datagram network. The links of start-network lose no packets " +
			"unless you also pass --loss to it.")
	}
	return nil
}

// unfitMark follows the name of a candidate that is never recommended, and begins the footnote that says why.
const unfitMark = "*"

// table returns a table with a line for each prediction, and one for each check.
func (a Advice) table() *text.Table {
	var t text.Table
	t.Row("PROTOCOL", "SETTING", "PEERS", "RELIABILITY", "TIME", "PAYLOAD", "CONTROL")
	for _, c := range a.Candidates {
		name, peers, mark := c.name(), strconv.Itoa(c.Degree), ""
		if !c.Meets {
			mark = "below target"
		}
		if c.Unfit != "" {
			name += unfitMark
		}
		predicted := func(chosen int, p Prediction) {
			setting, payload, control := "-", "-", "-"
			if c.Level != "" {
				setting = c.Level + " " + text.Thousands(chosen)
			}
			if p.Packets != nil {
				payload, control = whole(p.Payload), whole(p.Control)
			}
			t.Row(name, setting, peers, chanceText(p.Reliability), "-", payload, control)
			if mark != "" {
				t.Row("", "", "", mark) // below the reliability
			}
			name, mark = "", ""
		}
		if len(c.Checks) == 0 || c.Checks[0].Nodes != a.Nodes {
			predicted(c.Chosen, c.Predicted)
		}
		for i, check := range c.Checks {
			if i > 0 && check.Nodes == c.Checks[0].Nodes {
				name = "  weaker setting"
			} else if check.Nodes != a.Nodes {
				name = "  " + text.Thousands(check.Nodes) + " nodes"
			}
			if check.Chosen != c.Chosen {
				peers = "" // the setting may be the degree, which differs then
			}
			predicted(check.Chosen, check.Predicted)
			t.Row("  "+text.Amount(check.Runs, "run"), "", "",
				fmt.Sprintf("%d of %d", check.Reached, check.Runs), check.time(),
				whole(check.Payload.Mean), whole(check.Control.Mean))
		}
	}
	return &t
}

// writeResolution says whether there were enough runs to confirm the reliability.
func (a Advice) writeResolution(page text.Page) {
	needed := int(3/(1-a.Reliability) + 0.5) // the rule of three, for 95 %
	tooFew, lowerLevels := false, ""
	for _, c := range a.Candidates {
		tooFew = tooFew || len(c.Checks) > 0 && c.Checks[0].Runs < needed
		if len(c.Checks) > 1 {
			lowerLevels = " The rows for a weaker setting test the prediction where failures are " +
				"frequent enough to count."
		}
	}
	if tooFew {
		page.Paragraph(fmt.Sprintf("There are too few runs to confirm a reliability of %v: "+
			"that would take %s runs without a failure.%s",
			a.Reliability, text.Thousands(needed), lowerLevels))
	}
}

func (a Advice) writeRecommended(page text.Page) {
	best := a.Candidates[a.Recommended.Candidate]
	heading := "Recommended: " + best.name()
	if p := best.Predicted.Packets; p != nil {
		heading += fmt.Sprintf(". Predicted cost: %s packets per message, %s of them with payload",
			whole(p.all()), whole(p.Payload))
	}
	if len(best.Checks) > 0 {
		heading += ". Simulated time to the last delivery: " + best.Checks[0].time()
	}
	heading += "."
	var equal []string
	for _, i := range a.Recommended.Equal {
		equal = append(equal, a.Candidates[i].name())
	}
	if len(equal) > 0 {
		alike := "need about as many packets"
		if a.Prefer == PreferTime {
			alike = "are about as fast"
		}
		heading += fmt.Sprintf(" Alternatives that %s: %s.", alike, strings.Join(equal, "; "))
	}
	page.Paragraph(heading)
	if a.canStart != nil && !a.canStart(a.Nodes, a.Nodes*best.Degree/2) {
		page.Paragraph("This machine cannot run that many processes; use gossip simulate instead.")
	}
	page.Printf("\n%s\n\n", text.FoldCommand(a.Recommended.Command))
	size := ""
	if simulated := best.forSimulation().question.Nodes; simulated != a.Nodes {
		size = " with " + text.Count(simulated, "node")
	}
	page.Paragraph("To check the recommendation in the simulator" + size + ":")
	page.Printf("\n%s\n", text.FoldCommand(a.Recommended.CheckCommand))
}

func (c Candidate) name() string {
	if c.Variant == "" {
		return c.Protocol
	}
	return c.Protocol + ", " + c.Variant
}

func (c Check) time() string {
	return text.ShortTime(time.Duration(c.TimeMS * float64(time.Millisecond)))
}

func whole(x float64) string { return text.Thousands(int(x + 0.5)) }

// chanceText writes a chance. It writes 1 only if the chance is 1 to nine digits.
func chanceText(x float64) string {
	digits := 4
	for ; digits < 9; digits++ {
		if text := strconv.FormatFloat(x, 'f', digits, 64); !strings.HasPrefix(text, "1") || x == 1 {
			break
		}
	}
	text := strconv.FormatFloat(x, 'f', digits+1, 64)
	return strings.TrimRight(strings.TrimRight(text, "0"), ".")
}
