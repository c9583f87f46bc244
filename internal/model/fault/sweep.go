package fault

import (
	"slices"
	"strings"

	"gossip/internal/base/lazyre"
	"gossip/internal/files/nodename"
)

// Quantity says what a number or a word in a fault stands for.
type Quantity string

// The quantities.
const (
	FractionOfNodes Quantity = "fraction" // crash 30%
	CountOfNodes    Quantity = "count"    // crash 5 nodes
	ChoiceOfNodes   Quantity = "choice"   // the last word of crash 30% hubs
	NodeID          Quantity = "node"     // crash 7
	Factor          Quantity = "factor"   // after "by" in the fault slow
	Loss            Quantity = "loss"     // after "by" in the fault cut
	Delay           Quantity = "delay"    // after "by" in the fault lag
	Value           Quantity = "value"    // after "with"
	Start           Quantity = "start"    // after "at" or "from"
	Duration        Quantity = "duration" // after "for"
	End             Quantity = "end"      // after "to"
	Interval        Quantity = "interval" // after "every"
)

// IsTime reports whether a Clock reads the quantity.
func (q Quantity) IsTime() bool {
	return slices.Contains([]Quantity{Start, Duration, End, Interval}, q)
}

// Template is the text of a fault in which lists and ranges may stand for numbers: crash 0..50%:10% at 1s,2s. A list
// may also stand for the word after a percentage or a count: crash 10% random,hubs.
type Template struct {
	Kind   string // the first word, in lower case
	Sweeps []Sweep

	hasHubs bool // the fault selects hubs at some point of its sweeps
	text    string
	names   nodename.Table
}

// Sweep is a list or a range in a Template.
type Sweep struct {
	Text     string // the list or range as it was written
	Quantity Quantity
	Target   int // the index of the group or of the side of the arrow, in a sweep over nodes

	offset int // the position of Text in the text of the template
}

var (
	// wordPattern splits the text of a fault into words.
	wordPattern = lazyre.New(
		`"(?:[^"\\]|\\.)*"` + // a quoted name
			`|->` + // an arrow, or the end of <->
			`|\|` + // a bar
			`|(?:,\s+|[^\s\pZ|"<-]|-[^\s\pZ|">])+`, // any other word; spaces after a comma do not end a list
	)

	// numbersPattern matches a number, a percentage, or a list or range of these.
	numbersPattern = lazyre.New(`^[0-9][0-9.,:%\s]*$`)

	// steppedPattern matches a range of integers with a step, such as 3..7:1.
	steppedPattern = lazyre.New(`^[0-9]+\.\.[0-9]+:[0-9]+$`)
)

// NewTemplate finds the lists and ranges in the text of a fault. Among node IDs, only a range with a step, such as
// 3..7:1, is a sweep, because 3,7 and 3..7 select several nodes at once. ParsePoint reports any errors in the text.
func NewTemplate(text string, names nodename.Table) Template {
	t := Template{text: text, names: names}
	spans := wordPattern().FindAllStringIndex(maskNames(text, names), -1)
	word := func(i int) string {
		if i >= len(spans) {
			return ""
		}
		return strings.ToLower(text[spans[i][0]:spans[i][1]])
	}

	t.Kind = word(0)
	afterKeyword := quantitiesAfterKeywords(t.Kind)

	target := 0       // the index of the group, or of the side of the arrow, that the current word belongs to
	firstWord := 1    // the index of the first word of that target
	inTargets := true // the targets end at the first keyword
	for i := 1; i < len(spans); i++ {
		quantity, followsKeyword := afterKeyword[word(i-1)]
		if followsKeyword {
			inTargets = false
		}
		if inTargets {
			quantity = quantityOfNodes(word(i), word(i+1))
		}

		// The words random and hubs can be part of a name, except after a number that begins a choice of nodes.
		followsAmount := inTargets && i == firstWord+1 && numbersPattern().MatchString(word(firstWord))
		if followsAmount && isDrawWordList(word(i)) {
			quantity = ChoiceOfNodes
			t.hasHubs = t.hasHubs || listsHubs(word(i))
		}
		if word(i) == arrow || word(i) == bar {
			target++
			firstWord = i + 1
		}

		isListOrRange := strings.Contains(word(i), ",") || strings.Contains(word(i), "..")
		if quantity == "" || !isListOrRange {
			continue
		}

		start, end := spans[i][0], spans[i][1]
		sweep := Sweep{Text: text[start:end], Quantity: quantity, offset: start}
		if inTargets {
			sweep.Target = target
		}
		t.Sweeps = append(t.Sweeps, sweep)
	}
	return t
}

// quantitiesAfterKeywords returns the quantity that follows each keyword in a kind of fault. The kind may be unknown.
func quantitiesAfterKeywords(kindName string) map[string]Quantity {
	quantities := map[string]Quantity{
		keyBy:    Factor,
		keyEvery: Interval,
		keyAt:    Start,
		keyFrom:  Start,
		keyFor:   Duration,
		keyTo:    End,
	}

	if kind, _ := LookupKind(kindName); kind.amount != nil {
		quantities[keyBy] = kind.amount.quantity
	}
	if kindName == Lie.Fault() {
		quantities[keyWith] = Value
	}
	return quantities
}

// quantityOfNodes returns what a word among the targets would sweep, or "" if it cannot be a sweep.
func quantityOfNodes(word, next string) Quantity {
	switch {
	case !numbersPattern().MatchString(word):
		return ""
	case strings.Contains(word, "%"):
		return FractionOfNodes
	case isCountUnit(next):
		return CountOfNodes
	case steppedPattern().MatchString(word):
		return NodeID
	}
	return ""
}

// IsAttack reports whether the fault harms hubs at some point of its sweeps.
func (t Template) IsAttack() bool { return t.hasHubs && t.Kind != Up.Fault() }

// Fill returns the text with one value in place of each sweep.
func (t Template) Fill(values []string) string {
	filled := t.text
	for i, s := range slices.Backward(t.Sweeps) { // backward, so that the remaining offsets stay valid
		filled = filled[:s.offset] + values[i] + filled[s.offset+len(s.Text):]
	}
	return filled
}

// ParsePoint reads the fault at one point of the sweeps, that is, with one value for each sweep. If a time is swept,
// ParsePoint accepts a fault that ends when it begins, which Parse refuses. This lets a sweep begin without the fault;
// see Fault.IsEmpty.
func (t Template) ParsePoint(values []string, clock Clock) (Fault, error) {
	text := t.Fill(values)
	sweepsTime := slices.ContainsFunc(t.Sweeps, func(s Sweep) bool { return s.Quantity.IsTime() })
	return parseWithNames(text, Fault{clock: clock, mayBeEmpty: sweepsTime}, t.names)
}

// IsEmpty reports whether the fault ends when it begins. Such a fault changes nothing, and Parse refuses its text.
func (f Fault) IsEmpty() bool { return f.isEmpty }

// refuseSweeps returns an error if the text of a fault has a list or a range in place of a number.
func refuseSweeps(text string, names nodename.Table) error {
	sweeps := NewTemplate(text, names).Sweeps
	if len(sweeps) == 0 {
		return nil
	}
	return refuse("write one value; only gossip simulate and gossip run sweep over the values in a fault",
		"%q is a sweep over several values", sweeps[0].Text)
}
