package suggest

import (
	"math"
	"strconv"
	"strings"

	"gossip/internal/base/lazyre"
)

// This file has the rules for values that are written in another way than ours.

const number = `(\d+(?:\.\d+)?)`

var (
	foreignRange     = lazyre.New(`^` + number + `([a-zA-Z%]*)(?:-|\.\.\.|:)(\d[\w.%:]*)$`)
	rangeWithoutStep = lazyre.New(`^` + number + `([a-zA-Z%]*)\.\.` + number + `([a-zA-Z%]*)$`)
	unitOnlyOnStep   = lazyre.New(`\.\.` + number + `:` + number + `([a-zA-Z%]+)$`)
	thousands        = lazyre.New(`^\d{1,3}([,_]\d{3})+$`)
	multiple         = lazyre.New(`\b` + number + `([kKM])\b`)
	bareNumbers      = lazyre.New(`^` + number + `((,|\.\.|:)` + number + `)*$`)
	anyNumber        = lazyre.New(number)
	longTimeUnit     = lazyre.New(`(\d) ?(?:(ms)ecs?|(s)ec(?:ond)?s?|(m)in(?:ute)?s?|(h)ours?)\b`)
	distribution     = lazyre.New(`^(\w+)\((.*)\)$`)
	prefixedNode     = lazyre.New(`(?i)^(?:gossip-node|node|n)[-_ ]?(\d+)$`)
)

// respellValue corrects how a number, a range or a node is written.
func respellValue(r refusal) (candidates []candidate) {
	for _, i := range r.blamed() {
		item := r.Items[i]
		if !item.HasValue {
			continue
		}

		start := strings.Index(item.Value, "=") + 1 // skip the name of a parameter
		name, value := item.Value[:start], item.Value[start:]

		spellings := []string{
			respellRange(value),
			shortenTimeUnits(value),
			prefixedNode().ReplaceAllString(value, "$1"),
			multiple().ReplaceAllStringFunc(value, multiply),
			strings.TrimSuffix(value, "/s"),
			distribution().ReplaceAllString(value, "$1:$2"),
			withStep(value),
		}
		if thousands().MatchString(value) {
			spellings = append(spellings, strings.NewReplacer(",", "", "_", "").Replace(value))
		}
		if !item.IsArgument() && bareNumbers().MatchString(value) {
			spellings = append(spellings, withUnits(item.Name, value)...)
		}

		for _, spelling := range spellings {
			candidates = append(candidates, candidate{Line: r.WithValue(i, name+spelling)})
		}
	}
	return candidates
}

// respellRange turns 1-5 into 1..5, and 0:50:10% into 0..50%:10%.
func respellRange(value string) string {
	value = foreignRange().ReplaceAllString(value, "$1$2..$3")
	return unitOnlyOnStep().ReplaceAllString(value, "..$1$3:$2$3")
}

func shortenTimeUnits(value string) string {
	return longTimeUnit().ReplaceAllString(value, "$1$2$3$4$5")
}

// multiply writes a number such as 10k or 1M with all its digits.
func multiply(word string) string {
	exponent := strings.NewReplacer("k", "e3", "K", "e3", "M", "e6")
	x, _ := strconv.ParseFloat(exponent.Replace(word), 64)
	return strconv.FormatFloat(x, 'f', -1, 64)
}

// withStep adds a step that divides a range into a few parts. It returns any other value unchanged.
func withStep(value string) string {
	match := rangeWithoutStep().FindStringSubmatch(value)
	if match == nil {
		return value
	}
	low, _ := strconv.ParseFloat(match[1], 64)
	high, _ := strconv.ParseFloat(match[3], 64)
	lowUnit, unit := match[2], match[4]
	if high <= low || (lowUnit != "" && lowUnit != unit) {
		return value
	}

	const minSteps = 2
	step := math.Pow10(int(math.Floor(math.Log10((high - low) / minSteps))))
	return value + ":" + strconv.FormatFloat(step, 'f', -1, 64) + unit
}

// withUnits returns the numbers of a flag as percentages and as times. A flag accepts at most one of the two.
func withUnits(flag, value string) []string {
	timeUnit := "s"
	first, _ := strconv.ParseFloat(anyNumber().FindString(value), 64)
	isDelay := strings.Contains(flag, "latency") || strings.Contains(flag, "delay")
	if isDelay && first != math.Trunc(first) { // 0.5 may be meant in either unit
		return nil
	}
	if isDelay || (flag == "param" && first >= 50) {
		timeUnit = "ms"
	}

	return []string{
		anyNumber().ReplaceAllString(value, "${1}%"),
		anyNumber().ReplaceAllString(value, "${1}"+timeUnit),
	}
}

// valuePart matches a member of a list, or one side of NAME=VALUE.
var valuePart = lazyre.New(`[^,=]+`)

func partsOf(value string) []string { return valuePart().FindAllString(value, -1) }

func replacePart(value, wrong, right string) string {
	return valuePart().ReplaceAllStringFunc(value, func(part string) string {
		if part == wrong {
			return right
		}
		return part
	})
}
