package fault

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

const (
	keyBy    = "by"    // before an amount
	keyOn    = "on"    // before the transport of a cut
	keyEvery = "every" // before the time between two occurrences
	keyWith  = "with"  // before the value of a lie
)

// The words before a time. A kind is written with some of them, but takes them all.
const (
	keyAt   = "at"
	keyFrom = "from" // the same as "at"
	keyFor  = "for"
	keyTo   = "to"
)

// transportPattern finds "on" where it is not the name of a node.
var transportPattern = lazyre.New(`(?i)\son\s+(udp|tcp)\b`)

// keywords returns the words that precede a value in the text of a fault. "with" is one only in a lie, and "on" only
// before a transport; elsewhere they can name a node.
func (k Kind) keywords(text string) []string {
	words := []string{keyBy, keyEvery, keyAt, keyFrom, keyFor, keyTo}
	if k.takesValue {
		words = append(words, keyWith)
	}
	if transportPattern().MatchString(text) {
		words = append(words, keyOn)
	}
	return words
}

// LossHint gives the form of a fault that loses packets.
const LossHint = "to lose packets between some nodes, write 'cut 1..4 -> rest by 20% from 1s to 4s'"

// formHint returns the faults that a word may stand for, if the name of one kind would not be enough.
func formHint(word string) string {
	switch word {
	case "loss", "lose", "lossy", "lost", "packet", "packetloss", "packet-loss":
		return LossHint
	case "udp", "firewall":
		return "to block UDP, write 'cut 7 <-> rest on udp'"
	case "stall", "stalls", "gc":
		return "for nodes that stop, write 'pause 3 nodes for 12s every 40s'; for a slow one, 'lag 7 by 2s'"
	case "flap", "flaps", "flapping", "flaky":
		return "repeat a fault: 'pause 7 for 12s every 40s' for a node, 'cut 7 <-> rest for 12s every 40s' for its links"
	}
	return ""
}

// LookupKind returns the kind of the given name. The error suggests the kind that was probably meant.
func LookupKind(name string) (Kind, error) {
	kinds := Kinds()
	names := make([]string, len(kinds))
	for i, k := range kinds {
		if k.Name == name {
			return k, nil
		}
		names[i] = k.Name
	}
	meant := slices.IndexFunc(kinds, func(k Kind) bool { return slices.Contains(k.aliases, name) })
	if near := text.Nearest(name, names); meant < 0 && len(near) > 0 {
		meant = slices.Index(names, near[0])
	}
	hint := "the kinds of fault are " + strings.Join(names, ", ")
	if meant >= 0 {
		hint = fmt.Sprintf("did you mean %q? write %s", names[meant], kinds[meant].Synopsis)
	}
	return Kind{}, refuse(cmp.Or(formHint(name), hint), "there is no fault %q", name)
}

// Parse reads a fault, such as "crash 30% at 2s". The clock says how its times are written.
func Parse(text string, clock Clock) (Fault, error) {
	f, err := parse(text, Fault{clock: clock})
	if err != nil {
		return Fault{}, problem.Wrap(err, "fault %q", text)
	}
	return f, nil
}

// parse reads a kind, its nodes, and then values after keywords in any order. It completes f.
func parse(text string, f Fault) (_ Fault, err error) {
	if strings.ContainsAny(text, ";\n") {
		return f, refuse("pass each fault separately", "this is more than one fault")
	}
	fields := strings.Fields(text)
	if len(fields) == 0 {
		return f, refuse("write a fault such as 'crash 30% at 2s'", "the fault is empty")
	}
	kind, err := LookupKind(strings.ToLower(fields[0]))
	if err != nil {
		return f, err
	}
	if err := refuseSweeps(text); err != nil {
		return f, err
	}
	f.Kind = kind.Name
	targets, rest := untilKeyword(fields[1:], kind.keywords(text))
	if f.targets, err = kind.parseTargets(targets); err != nil {
		if kind.takesValue && endsWithValue(targets) {
			err = kind.refuse("%q is not a set of nodes, and a value needs %q before it", targets, keyWith)
		}
		return f, err
	}
	values := make(map[string]string)
	for len(rest) > 0 {
		key := strings.ToLower(rest[0])
		if _, twice := values[key]; twice {
			return f, kind.refuse("%q appears twice", key)
		}
		if values[key], rest = untilKeyword(rest[1:], kind.keywords(text)); values[key] == "" {
			return f, kind.refuse("missing value after %q", key)
		}
	}
	f.isBothWays = strings.Contains(targets, bothWays)
	err = kind.parseValues(&f, values)
	return f, err
}

// parseValues reads the texts after the keywords into f.
func (k Kind) parseValues(f *Fault, values map[string]string) (err error) {
	if f.amount, err = k.parseAmount(values); err != nil {
		return err
	}
	if transport, given := values[keyOn]; given {
		if f.isOnUDP = k.separator == arrow && strings.EqualFold(transport, "udp"); !f.isOnUDP {
			return refuse(formHint("udp"), "%s cannot be limited to %q", k.Name, transport)
		}
	}
	if text, given := values[keyWith]; given {
		f.value = new(float64)
		if *f.value, err = ParseValue(text); err != nil {
			return err
		}
	}
	if _, repeats := values[keyEvery]; repeats || k.redraws {
		return k.parseRepetition(f, values)
	}
	return k.parseTimes(f, values)
}

// untilKeyword joins the fields before the first keyword, and returns the others.
func untilKeyword(fields, keywords []string) (joined string, rest []string) {
	i := slices.IndexFunc(fields, func(field string) bool {
		return slices.Contains(keywords, strings.ToLower(field))
	})
	if i < 0 {
		i = len(fields)
	}
	return strings.Join(fields[:i], " "), fields[i:]
}

// parseTargets reads the nodes that a fault of this kind is about.
func (k Kind) parseTargets(text string) ([]Nodes, error) {
	text = strings.Replace(text, bothWays, arrow, 1)
	hasArrow := strings.Contains(text, arrow)
	switch {
	case text == "" && k.separator == bar:
		return nil, k.refuse("%s needs groups of nodes", k.Name)
	case text == "":
		return nil, k.refuse("%s needs target nodes", k.Name)
	case hasArrow && k.Name == Drop.Fault():
		return nil, refuse(LossHint, "drop makes nodes Byzantine, and takes no arrow")
	case hasArrow && k.separator != arrow:
		return nil, k.refuse("%s takes no arrow", k.Name)
	case k.separator == bar:
		return parseGroups(strings.Split(text, bar))
	case strings.Contains(text, bar):
		return nil, k.refuse("%s takes no groups", k.Name)
	case !hasArrow && k.separator == arrow:
		return nil, k.refuse("%s needs an arrow followed by nodes", k.Name)
	}
	var targets []Nodes
	for _, part := range strings.SplitN(text, arrow, 2) {
		nodes, err := parseNodes(part)
		if err != nil {
			return nil, err
		}
		targets = append(targets, nodes)
	}
	if targets[0].Which == Rest && targets[len(targets)-1].Which == Rest {
		return nil, refuse(nodesHint, "%q is allowed only on one side of the arrow of a cut", "rest")
	}
	return targets, nil
}

// parseTimes reads when the fault begins and ends. Without a beginning it is there from the start.
func (k Kind) parseTimes(f *Fault, values map[string]string) error {
	const noEnd = "omit the end time to keep the fault active until the run ends"
	times := make(map[string]time.Duration)
	for _, key := range []string{keyAt, keyFrom, keyFor, keyTo} {
		text, given := values[key]
		if !given {
			continue
		}
		if key != keyAt && k.end == "" {
			return k.refuse("%s takes no time after %q", k.Name, key)
		}
		var err error
		if times[key], err = f.clock.Parse(text); err != nil {
			return problem.Wrap(err, "%s", key)
		}
	}
	for _, same := range [][2]string{{keyAt, keyFrom}, {keyFor, keyTo}} {
		if values[same[0]] != "" && values[same[1]] != "" {
			return refuse("use only one of them", "%q and %q cannot be combined", same[0], same[1])
		}
	}
	f.from = times[keyAt] + times[keyFrom] // one of them is 0
	length, hasLength := times[keyFor]
	to, hasEnd := times[keyTo]
	if hasLength {
		if length > math.MaxInt64-f.from {
			return refuse(noEnd, "the end time is out of range")
		}
		to = f.from + length
	}
	f.isEmpty = f.mayBeEmpty && (hasLength || hasEnd) && to == f.from
	if (hasLength || hasEnd) && to <= f.from && !f.isEmpty {
		return refuse("choose a later end time, or "+noEnd,
			"the end time %s is not after the start time %s", f.clock.Format(to), f.clock.Format(f.from))
	}
	f.to = to
	return nil
}

// kind returns the fault's row of the table.
func (f Fault) kind() Kind {
	kind, _ := LookupKind(f.Kind) // Parse has found it before
	return kind
}

// refuse returns an error whose hint is the grammar of the kind.
func (k Kind) refuse(format string, args ...any) error {
	return refuse("write "+k.Synopsis, format, args...)
}

// refuse returns the error for a wrong fault. The hint says what would work.
func refuse(hint, format string, args ...any) error {
	return problem.Usagef(format, args...).WithHint(hint)
}
