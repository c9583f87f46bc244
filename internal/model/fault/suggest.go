package fault

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/lazyre"
)

// Suggest returns the fault that the user has probably meant, with the user's values. It replaces synonyms and usual
// spellings, and adds a required part that is missing:
//
//	kill node 3          crash 3
//	partition 1-8 9-16   partition 1..8 | 9..16
//	churn 5%             churn 5% every 1s
//
// A valid fault is returned unchanged. If ok is true, Parse accepts the result with the zero Clock. So there is no
// suggestion for a sweep, for names of nodes, or for a setting of all links such as "delay 200ms".
func Suggest(typed string) (corrected string, ok bool) {
	if _, err := parse(typed, Fault{}); err == nil {
		return typed, true
	}

	d, ok := newDraft(typed)
	if !ok || !d.placeLooseValue() {
		return "", false
	}
	d.correctKind()
	d.completeTargets()
	d.completeValues()

	corrected = d.String()
	if _, err := parse(corrected, Fault{}); err != nil {
		return "", false
	}
	return corrected, true
}

// NamesNodes reports whether a typed fault says which nodes it affects. If it does not, Suggest chooses some.
func NamesNodes(typed string) bool {
	d, ok := newDraft(typed)
	return ok && len(d.targets) > 0
}

// attackWord is the word for a crash of hubs.
const attackWord = "attack"

// respellings rewrite the usual spellings of nodes and keywords. They apply in this order.
var respellings = []struct{ pattern, replacement string }{
	{`\s*,\s*`, ","},
	{`^50%?/50%?( |$)`, "50%$1"},
	{`^(?:the )?hub( |$)`, "1 hub$1"},
	{`^(hubs|random) ([\d.]+%?)( |$)`, "$2 $1$3"},
	{`(\d)(?:-|\s*\.{2,3}\s*)(\d)`, "$1..$2"},
	{`\s*(<->|->|\|)\s*`, " $1 "},
	{`\b(?:and|between|vs|the)\b|/`, " "},
	{`\b(?:gossip-)?nodes?[ -]?([\d,.]+)( |$)`, "$1$2"},
	{`\bhalf\b`, "50%"},
	{`(%|\ball)\s+(?:of\s+)?nodes\b`, "$1"},
	{`\b(?:after|in)\b`, keyAt},
	{`\buntil\b`, keyTo},
	{`\b(?:by )?([\d.]+)x\b`, "by $1"},
}

var (
	// gluedKind matches a kind that no space separates from its nodes, as in "crash:10%".
	gluedKind = lazyre.New(`^([a-z]+)[:=-]?(\d)`)
	// targetPattern matches a count or a percentage with its word, or else any single word.
	targetPattern = lazyre.New(`[\d.]+%? (?:nodes?|hubs?|random)\b|\S+`)
	// secondSidePattern matches "from" or "to" between two sets of nodes, as in "1..8 from 9..16".
	secondSidePattern = lazyre.New(`^\s*(\S+)\s+(from|to)\s+([\d,.]+|rest|all)( |$)`)
	// linkPattern matches a single link such as 3-9, which in a cut is not a range.
	linkPattern   = lazyre.New(`^(?:link )?(\d+)-(\d+)($| (?:at|for|by) )`)
	linkWord      = lazyre.New(`\blinks?\b`)
	numberPattern = lazyre.New(`^\d+(\.\d+)?$`)
)

// A draft is a fault that Suggest corrects step by step.
type draft struct {
	kind     Kind
	isAttack bool
	targets  []string // the choices of nodes, and any separators between them
	values   []string // the keywords and their values
}

// newDraft splits a typed fault into its parts. It reports false if the first word resembles no kind.
func newDraft(typed string) (*draft, bool) {
	typed = gluedKind().ReplaceAllString(strings.ToLower(typed), "$1 $2")
	words := strings.Fields(typed)
	if len(words) == 0 {
		return nil, false
	}
	kind, ok := meantKind(words[0])
	if !ok {
		return nil, false
	}

	rest := strings.Join(words[1:], " ")
	if kind.separator == arrow {
		rest = linkPattern().ReplaceAllString(rest, "$1 <-> $2$3")
		rest = linkWord().ReplaceAllString(rest, " ")
	}
	for _, r := range respellings {
		rest = regexp.MustCompile(r.pattern).ReplaceAllString(rest, r.replacement)
	}
	if sides := secondSidePattern().FindStringSubmatch(rest); sides != nil && kind.separator != "" {
		replacement := "$1 $3$4"
		if sides[2] == keyTo && kind.separator == arrow {
			replacement = "$1 -> $3$4"
		}
		rest = secondSidePattern().ReplaceAllString(rest, replacement)
	}

	targets, values := untilKeyword(strings.Fields(rest), kind.keywords(rest))
	return &draft{
		kind:     kind,
		isAttack: words[0] == attackWord,
		targets:  targetPattern().FindAllString(targets, -1),
		values:   values,
	}, true
}

// placeLooseValue puts a keyword before a value that follows the nodes without one, as in "pause 3 5s". It reports
// false for a value without nodes, as in "delay 200ms".
func (d *draft) placeLooseValue() bool {
	if len(d.targets) == 0 {
		return !slices.Contains(d.values, keyBy)
	}

	last := len(d.targets) - 1
	value := d.targets[last]
	isSecondNumber := last == 1 && numberPattern().MatchString(value)
	followsTwoSides := last >= 2 && !isSeparator(d.targets[last-1])

	var keyword string
	switch {
	case d.isDelay() && (isDuration(value) || isSecondNumber):
		keyword = keyBy
	case d.kind.amount == lossAmount && followsTwoSides && strings.HasSuffix(value, "%"):
		keyword = keyBy
	case d.kind.takesValue && isSecondNumber:
		keyword = keyWith
	case !isDuration(value):
		return true
	case d.kind.redraws:
		keyword = keyEvery
	case d.kind.end == "":
		keyword = keyAt
	default:
		keyword = keyFor
	}

	if !slices.Contains(d.values, keyword) {
		d.targets = d.targets[:last]
		d.values = append([]string{keyword, value}, d.values...)
	}
	return last > 0
}

func (d *draft) isDelay() bool { return d.kind.amount == factorAmount || d.kind.amount == delayAmount }

// correctKind changes to a similar kind if only that kind takes the given values.
func (d *draft) correctKind() {
	by := slices.Index(d.values, keyBy)
	hasFixedDelay := by >= 0 && by+1 < len(d.values) && isDuration(d.values[by+1])
	hasArrow := slices.Contains(d.targets, arrow) || slices.Contains(d.targets, bothWays)

	switch {
	case d.isDelay() && hasFixedDelay:
		d.kind, _ = LookupKind(Lag.Fault())
	case d.kind.Name == Drop.Fault() && hasArrow:
		d.kind, _ = LookupKind(Cut.Fault())
	}
}

// completeTargets corrects each choice of nodes, and adds the choices that are missing.
func (d *draft) completeTargets() {
	if len(d.targets) == 0 && d.isAttack {
		d.targets = []string{Hubs}
	} else if len(d.targets) == 0 {
		d.targets = []string{cmp.Or(d.kind.usualNodes, "1 node")}
	}

	for i, target := range d.targets {
		if percentage, isFraction := fractionAsPercentage(target); isFraction {
			target = percentage
		}

		isNumber := numberPattern().MatchString(target)
		switch {
		case target == Hubs || target == Random:
			target = "10% " + target
		case d.isAttack && (isNumber || strings.HasSuffix(target, "%")):
			target += " " + Hubs
		case d.kind.redraws && isNumber:
			target += "%"
		}
		d.targets[i] = target
	}

	if d.kind.separator == arrow && len(d.targets) == 1 {
		d.targets = append(d.targets, "rest")
	}
}

// completeValues adds a required value that is missing, and seconds to a time that has no unit.
func (d *draft) completeValues() {
	usual := strings.Fields(d.kind.usualValue)
	if len(usual) > 0 && !slices.Contains(d.values, usual[0]) {
		d.values = append(usual, d.values...)
	}

	quantities := quantitiesAfterKeywords(d.kind.Name)
	for i := 1; i < len(d.values); i++ {
		if quantities[d.values[i-1]].IsTime() && numberPattern().MatchString(d.values[i]) {
			d.values[i] += "s"
		}
	}
}

// String writes the draft as a fault. It puts separators between the choices of nodes, unless the user has done so.
func (d *draft) String() string {
	separator := ","
	switch {
	case slices.ContainsFunc(d.targets, isSeparator):
		separator = " "
	case d.kind.separator == bar:
		separator = " " + bar + " "
	case d.kind.separator == arrow:
		separator = " " + bothWays + " "
	}

	words := append([]string{d.kind.Name, strings.Join(d.targets, separator)}, d.values...)
	return strings.Join(words, " ")
}

func isSeparator(word string) bool { return word == arrow || word == bothWays || word == bar }

func isDuration(word string) bool {
	_, err := time.ParseDuration(word)
	return err == nil && word != "0"
}
