package fault

import (
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/problem"
	"gossip/internal/files/nodename"
)

// The keywords of a fault, except those for its beginning and its end.
const (
	keyBy    = "by"    // before an amount
	keyOn    = "on"    // before the transport of a cut
	keyEvery = "every" // before the time between two occurrences
	keyWith  = "with"  // before the value of a lie
)

// The keywords for the beginning and the end of a fault. The parser accepts all four for any kind of fault that has a
// duration. String writes only some of them, depending on the kind.
const (
	keyAt   = "at"
	keyFrom = "from" // the same as "at"
	keyFor  = "for"
	keyTo   = "to"
)

// transportPattern finds the keyword "on" by the transport that follows it. Elsewhere, "on" may be the name of a node.
var transportPattern = lazyre.New(`(?i)\son\s+(udp|tcp)\b`)

// keywords returns the words that precede a value in the text of a fault. "with" is a keyword only in a lie, and "on"
// only before a transport. Elsewhere, these two words can name a node.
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

// sharedKinds returns the table of Kinds, which it builds only once. The caller must not modify the result.
var sharedKinds = sync.OnceValue(Kinds)

// LookupKind returns the kind of the given name. The error suggests the kind that was probably meant.
func LookupKind(name string) (Kind, error) {
	for _, k := range sharedKinds() {
		if k.Name == name {
			return k, nil
		}
	}
	return Kind{}, refuse(unknownKindHint(name), "there is no fault %q", name)
}

// Parse reads a fault, such as "crash 30% at 2s". The clock says how its times are written.
func Parse(text string, clock Clock) (Fault, error) {
	f, err := parse(text, Fault{clock: clock})
	if err != nil {
		return Fault{}, explain(err, text, clock)
	}
	return f, nil
}

// parse reads a kind, its nodes, and then keywords with values in any order. The argument f has the options for
// parsing (clock and mayBeEmpty), and the result is f with all other fields filled in.
func parse(text string, f Fault) (Fault, error) {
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
	if err := refuseSweeps(text, nodename.Table{}); err != nil {
		return f, err
	}
	f.Kind = kind.Name

	keywords := kind.keywords(text)
	targets, rest := untilKeyword(fields[1:], keywords)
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
		values[key], rest = untilKeyword(rest[1:], keywords)
		if values[key] == "" {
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
		isCut := k.separator == arrow
		if !isCut || !strings.EqualFold(transport, "udp") {
			return refuse(formHint("udp"), "%s cannot be limited to %q", k.Name, transport)
		}
		f.isOnUDP = true
	}

	if text, given := values[keyWith]; given {
		value, err := ParseValue(text)
		if err != nil {
			return err
		}
		f.value = &value
	}

	if _, repeats := values[keyEvery]; repeats || k.redraws {
		return k.parseRepetition(f, values)
	}
	return k.parseTimes(f, values)
}

// untilKeyword joins the fields before the first keyword. It also returns the remaining fields, from that keyword on.
func untilKeyword(fields, keywords []string) (joined string, rest []string) {
	i := slices.IndexFunc(fields, func(field string) bool {
		return slices.Contains(keywords, strings.ToLower(field))
	})
	if i < 0 {
		i = len(fields)
	}
	return strings.Join(fields[:i], " "), fields[i:]
}

// parseTargets reads the nodes that a fault of this kind affects.
func (k Kind) parseTargets(text string) ([]Nodes, error) {
	text = strings.Replace(text, bothWays, arrow, 1) // both arrows have the same targets; parse notes the direction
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

	// "rest" means the nodes that are not on the other side of the arrow. So it needs an arrow, and other
	// nodes on that side. Without an arrow, the first target is also the last.
	isOnlyRest := targets[0].Which == Rest && targets[len(targets)-1].Which == Rest
	if isOnlyRest {
		return nil, refuse(nodesHint, "%q is allowed only on one side of the arrow of a cut", "rest")
	}
	return targets, nil
}

// parseTimes reads when the fault begins and ends. A fault without a start time begins at time 0.
func (k Kind) parseTimes(f *Fault, values map[string]string) error {
	const noEndHint = "omit the end time to keep the fault active until the run ends"
	times, err := k.timesByKeyword(f.clock, values)
	if err != nil {
		return err
	}

	f.from = times[keyAt] + times[keyFrom] // at most one of them is given
	to, hasEnd := times[keyTo]
	if length, hasLength := times[keyFor]; hasLength {
		if length > math.MaxInt64-f.from {
			return refuse(noEndHint, "the end time is out of range")
		}
		to = f.from + length
		hasEnd = true
	}

	f.isEmpty = f.mayBeEmpty && hasEnd && to == f.from
	if hasEnd && to <= f.from && !f.isEmpty {
		return refuse("choose a later end time, or "+noEndHint,
			"the end time %s is not after the start time %s", f.clock.Format(to), f.clock.Format(f.from))
	}
	f.to = to
	return nil
}

// timesByKeyword parses the times after "at", "from", "for" and "to". It refuses two beginnings or two ends.
func (k Kind) timesByKeyword(clock Clock, values map[string]string) (map[string]time.Duration, error) {
	times := make(map[string]time.Duration)
	for _, key := range []string{keyAt, keyFrom, keyFor, keyTo} {
		text, given := values[key]
		if !given {
			continue
		}
		if key != keyAt && k.end == "" { // a fault without a duration takes only "at"
			return nil, k.refuse("%s takes no time after %q", k.Name, key)
		}

		var err error
		if times[key], err = clock.Parse(text); err != nil {
			return nil, problem.Wrap(err, "%s", key)
		}
	}

	for _, pair := range [][2]string{{keyAt, keyFrom}, {keyFor, keyTo}} {
		if values[pair[0]] != "" && values[pair[1]] != "" {
			return nil, refuse("use only one of them", "%q and %q cannot be combined", pair[0], pair[1])
		}
	}
	return times, nil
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
