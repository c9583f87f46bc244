package fault

import (
	"strconv"
	"strings"
	"time"

	"gossip/internal/model/link"
)

// amount describes the number after "by" in a kind of fault.
type amount struct {
	quantity Quantity
	implied  float64 // the amount of a fault without "by"; 0 if "by" is required
	neutral  float64 // the amount that changes nothing
	parse    func(text string) (float64, error)
	format   func(float64) string
}

// allPackets is the percentage that a cut drops without "by".
const allPackets = 100

var (
	factorAmount = &amount{quantity: Factor, neutral: 1, parse: parseFactor, format: formatFloat}

	lossAmount = &amount{
		quantity: Loss,
		implied:  allPackets,
		parse:    parseLoss,
		format:   func(percent float64) string { return formatFloat(percent) + "%" },
	}

	delayAmount = &amount{
		quantity: Delay,
		parse:    parseDelay,
		format:   func(ns float64) string { return Clock{}.Format(time.Duration(ns)) },
	}
)

// parseAmount reads the number after "by". It refuses "by" if the kind takes no amount.
func (k Kind) parseAmount(values map[string]string) (float64, error) {
	text, given := values[keyBy]
	switch {
	case given && k.amount == nil:
		return 0, k.refuse("%s takes no factor after %q", k.Name, keyBy)
	case given:
		return k.amount.parse(text)
	case k.amount == nil:
		return 0, nil
	case k.amount.implied == 0:
		return 0, k.refuse("%s needs a %s after %q", k.Name, k.amount.quantity, keyBy)
	}
	return k.amount.implied, nil
}

func parseFactor(text string) (float64, error) {
	hint := "write a factor from 1 to 1000"
	factor, err := strconv.ParseFloat(text, 64)
	if err != nil {
		if _, err := time.ParseDuration(text); err == nil {
			hint += ", or for a fixed delay: lag NODES by " + text
		}
		return 0, refuse(hint, "%q is not a factor", text)
	}

	if !(factor >= 1 && factor <= 1000) { // also refuses NaN
		return 0, refuse(hint, "the factor %s is out of range", formatFloat(factor))
	}
	return factor, nil
}

func parseLoss(text string) (percent float64, _ error) {
	number, hasPercentSign := strings.CutSuffix(text, "%")
	if !hasPercentSign {
		return 0, refuse("write the share of the packets that are lost, such as 20%", "%q is not a percentage", text)
	}
	share, err := parseShare(strings.TrimSpace(number))
	return share.Percent, err
}

func parseDelay(text string) (ns float64, _ error) {
	delay, err := time.ParseDuration(text)
	if err != nil || delay < 0 || delay > link.MaxLag {
		return 0, refuse("write a time from 0s to 1h, such as 2s or 500ms", "%q is not a valid delay", text)
	}
	return float64(delay), nil
}
