package table

import (
	"slices"
	"strings"
	"time"

	"gossip/internal/base/lazyre"
)

// A Title is what the title of a column, or the name of an attribute, says about its numbers.
type Title struct {
	Text    string        // the title as the file spells it
	Name    string        // the words without a unit of time, in lower case: "rtt avg" for RTT_us_avg
	Unit    time.Duration // the unit of time; 0 if the title names none
	Meaning Meaning

	HasOtherUnit   bool // the title ends with a unit that latencies cannot have, such as km, MB/s or hours
	BeginsLikeTime bool // the first word is usual for times, even if the rest is not, as in rtt_count
	IsRoundTrip    bool

	// IsSecondary says that another column of times is the better choice. A column "time" beside a column "rtt" has
	// timestamps, ping_sent counts packets, and the extremes say less than the mean.
	IsSecondary bool
}

// A Meaning is the kind of numbers that a title announces.
type Meaning int

// The meanings, with examples.
const (
	Unknown       Meaning = iota // cost
	Latency                      // rtt, one_way_delay, avgLatencyUs
	PossibleTime                 // time, value, rtt_min
	Statistic                    // rtt_count, rtt_std, timestamp
	Length                       // distance, link_km
	OtherQuantity                // bandwidth, value_mbps, hops
)

// These lists of words are parts of the patterns below.
const (
	roundTripWords = `rtt|ping|round ?trip`
	latencyWords   = `latency|latencies|delay|` + roundTripWords
	neutralWords   = `avg|average|mean|median|link|one ?way|time|in`
	extremeWords   = `min|max|minimum|maximum`
	lengthUnits    = `km|mi|miles|(kilo)?met(er|re)s`
	otherUnits     = `[kmgt]?(bps|bits?|bytes)|[kmg] bps|[km]b|hops|minutes|hours|days|percent|pct|%`
)

// These patterns match the text of a title.
var (
	timeBeginning = lazyre.New(`(?i)^(rtt|latency|delay|time|ping|weight|value|avg|mean|median|ms)(\PL|$)`)
	perSecond     = lazyre.New(`(?i)((b|bits?|bytes?|packets|msgs?|\bk?m)/|per[ _]?)s(ec|econd)?\PL*$`)
	camelCase     = lazyre.New(`(\p{Ll})(\p{Lu})`)
	titleWord     = lazyre.New(`[\pL\d]+|%`)
)

// These patterns match the words of a title, in lower case and with one space between them.
var (
	splitUnit  = lazyre.New(`(^| )([munµμ]|milli|micro|nano) (s|secs?|seconds?)\b`)
	joinedUnit = lazyre.New(`\b(` + latencyWords + `|weight|value|cost|distance|dist|length)([munµμ]s(ec)?)\b`)

	// qualifiers matches the words that may follow a unit, as in rtt_us_avg and rtt_us_p50.
	qualifiers    = lazyre.New(`( (` + neutralWords + `|` + extremeWords + `|p?\d+))+$`)
	endsWithOther = lazyre.New(`(^|\D )(` + lengthUnits + `|` + otherUnits + `)$`) // "64 bytes" is an amount.

	onlyLatency  = lazyre.New(`^((` + neutralWords + `|` + latencyWords + `)( |$))+$`)
	hasLatency   = lazyre.New(anyWord(latencyWords))
	hasRoundTrip = lazyre.New(anyWord(roundTripWords))
	hasSecondary = lazyre.New(`^time$|` + anyWord(`sent|received|`+extremeWords))
	hasStatistic = lazyre.New(anyWord(`std|(std?|m)?dev|deviation|jitter|counts?|cnt|loss|(time)?stamp`))
	hasLength    = lazyre.New(anyWord(`distance|dist|length|` + lengthUnits))
	hasQuantity  = lazyre.New(anyWord(`bandwidth|bw|throughput|capacity|speed|bitrate|` + otherUnits))
)

func anyWord(words string) string { return `(^|\PL)(` + words + `)(\PL|$)` }

// ParseTitle reads a title such as "latency_us", "RTT (s)" or "bandwidthMbps".
func ParseTitle(text string) Title {
	words := wordsOfTitle(text)
	t := Title{
		Text:           text,
		Name:           words,
		BeginsLikeTime: timeBeginning().MatchString(text),
		IsRoundTrip:    hasRoundTrip().MatchString(words),
	}
	t.IsSecondary = !t.BeginsLikeTime || hasSecondary().MatchString(words)

	unqualified := qualifiers().ReplaceAllString(words, "")
	t.HasOtherUnit = endsWithOther().MatchString(unqualified) || perSecond().MatchString(text)
	if !t.HasOtherUnit {
		t.cutUnit(strings.Count(unqualified, " "))
	}

	t.Meaning = t.findMeaning()
	return t
}

// wordsOfTitle returns "latency us" for spellings such as "Latency (uS)", latencyUs and LATENCYUS.
func wordsOfTitle(text string) string {
	text = camelCase().ReplaceAllString(text, "$1 $2")
	text = strings.ToLower(text)
	text = strings.Join(titleWord().FindAllString(text, -1), " ")
	text = splitUnit().ReplaceAllString(text, "$1$2$3")
	return joinedUnit().ReplaceAllString(text, "$1 $2")
}

// cutUnit moves the unit of time from t.Name to t.Unit. last is the index of the last word that is no qualifier. An
// earlier word is a unit only in brackets, because latency_us_east names a region.
func (t *Title) cutUnit(last int) {
	words := strings.Fields(t.Name)
	for i, word := range slices.Backward(words) {
		if UnitOf(word) == 0 {
			continue
		}

		isInBrackets := strings.Contains(t.Text, " ("+word+")") || strings.Contains(t.Text, "["+word+"]")
		if i == last || isInBrackets {
			t.Unit = UnitOf(word)
			t.Name = strings.Join(slices.Delete(words, i, i+1), " ")
		}
		return
	}
}

func (t *Title) findMeaning() Meaning {
	namesLatency := hasLatency().MatchString(t.Name)
	namesTime := t.Unit != 0 || (namesLatency && !t.HasOtherUnit)

	switch {
	case hasStatistic().MatchString(t.Name):
		return Statistic
	case !namesTime && hasLength().MatchString(t.Name):
		return Length
	case t.HasOtherUnit, !namesTime && hasQuantity().MatchString(t.Name):
		return OtherQuantity
	case namesLatency && onlyLatency().MatchString(t.Name):
		return Latency
	case t.BeginsLikeTime:
		return PossibleTime
	}
	return Unknown
}

// SuggestsTimes reports whether the column is a candidate in a file that is known to have latencies.
func (t Title) SuggestsTimes() bool { return t.Meaning == Latency || t.Meaning == PossibleTime }

// NamesOtherQuantity reports whether the numbers are measurements of something other than latency.
func (t Title) NamesOtherQuantity() bool { return t.Meaning == Length || t.Meaning == OtherQuantity }

// WithUnitFrom gives a title without a unit the first unit in the lines above the header, such as "Times in us".
func (t Title) WithUnitFrom(preamble []string) Title {
	followsNumber := false // An amount such as "every 5 s" does not give the unit of the table.
	for word := range strings.FieldsSeq(strings.Join(preamble, " ")) {
		unit := strings.Trim(word, `()[].,;:"`)
		isAmount := followsNumber && strings.HasPrefix(word, unit)
		if t.Unit == 0 && IsUnit(unit) && !isAmount && unit != "second" { // "second" may be an ordinal number.
			t.Unit = UnitOf(unit)
		}
		followsNumber = strings.TrimRight(word, "0123456789") != word
	}
	return t
}

// UnitOrDefault returns the unit of the numbers that have none of their own.
func (t Title) UnitOrDefault() time.Duration {
	if t.Unit == 0 {
		return time.Millisecond
	}
	return t.Unit
}

// OneWayRemark warns that a flag does not halve the times, although the title names round trips.
func (t Title) OneWayRemark(flag string) string {
	return flag + " takes " + Quote(t.Text) + " as one way (--rtt-matrix halves round trips)"
}
