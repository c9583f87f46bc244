package settings

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/files/nodename"
	"gossip/internal/model/link"
	"gossip/internal/plugin/catalog"
)

// canonicalLatencyOrSource is canonicalLatency that also takes a LatencySource.
func canonicalLatencyOrSource(arg string) (string, error) {
	latency, err := ParseLatency(arg)
	return latency.String(), err
}

// delayDomain returns the domain of distributions in which constant times are numbers, so that a sweep over
// them has an axis. A range with a step, such as 0s..20ms:5ms, is a sweep, and one without is a distribution.
func delayDomain(distributions Domain) Domain {
	return Domain{parseOwn: func(arg string) ([]Value, error) {
		isDistribution := func(piece string) bool {
			_, notConstant := time.ParseDuration(strings.TrimSpace(piece))
			return notConstant != nil && !(strings.Contains(piece, "..") && strings.Contains(piece, ":"))
		}
		if slices.ContainsFunc(SplitList(arg), isDistribution) {
			return distributions.Parse(arg)
		}
		return Between(DurationValue, "0s", "1h").Parse(arg)
	}}
}

// parseUploads reads the values of --upload: rates, or settings with classes, which semicolons separate.
func parseUploads(arg string) ([]Value, error) {
	separator := ","
	if HasClasses(arg) {
		separator = ";"
	} else if !slices.ContainsFunc(SplitList(arg), IsUnlimited) {
		return rates().Parse(arg)
	}
	var values []Value
	for setting := range strings.SplitSeq(arg, separator) {
		setting = strings.TrimSpace(setting)
		if _, err := ParseUpload(setting); err != nil {
			return nil, err
		}
		values = append(values, Value{Text: setting})
	}
	return values, Domain{}.checkDistinct(values)
}

// canonicalLatency returns the one form that all spellings of a latency share.
func canonicalLatency(text string) (string, error) {
	latency, err := link.ParseLatency(text)
	return latency.String(), err
}

func canonicalTopic(name string) (string, error) { return name, gossip.CheckTopic(name) }

func canonicalMembership(text string) (string, error) {
	info, err := catalog.LookupMembership(text)
	if err != nil {
		return "", errors.New(problem.HintOf(problem.AsUsage(err)))
	}
	return info.Name, nil
}

// canonicalOrigin returns the number of a node that may be given by its name.
func canonicalOrigin(arg string) (string, error) {
	if arg == "all" || arg == "random" {
		return arg, nil
	}
	node, err := text.ParseNode(arg)
	if err != nil {
		return "", errors.New("it must be all, random, or a node ID")
	}
	return strconv.Itoa(node), nil
}

// MayNameOrigins reports whether the text of --from can be read, or its error explained, only with the names of
// the nodes. Node 0 exists only in a file.
func MayNameOrigins(list string) bool {
	return nodename.HasNames(list, "all", "random") || slices.Contains(strings.Split(list, ","), "0")
}

// Integers returns the domain of the whole numbers from low to high.
func Integers(low, high int) Domain { return Between(Whole, strconv.Itoa(low), strconv.Itoa(high)) }

func fraction() Domain { return Between(Share, "0", "1") }

// Text returns the domain of all texts but the empty one.
func Text(noun string) Domain { return Words(noun + " (is a shell variable unset?)") }

// File returns the domain of the paths of input files, and of some keywords. A keyword that ends with a colon stands
// for all values that begin with it.
func File(noun string, keywords ...string) Domain {
	d := Text(noun)
	d.isFile, d.keywords = true, keywords
	return d
}

// NamesFile reports whether a value is the path of an input file. In a scenario file it is relative to that file,
// and no output may overwrite it.
func (d Domain) NamesFile(value string) bool {
	matches := func(keyword string) bool {
		return value == keyword || strings.HasSuffix(keyword, ":") && strings.HasPrefix(value, keyword)
	}
	return d.isFile && value != "" && !slices.ContainsFunc(d.keywords, matches)
}

// unchecked returns the domain of a list of names that the catalog checks later, because its errors have better hints.
func unchecked(spell func(name string) string) Domain {
	return Domain{parseOwn: func(arg string) ([]Value, error) {
		names := strings.Split(arg, ",")
		for i, name := range names {
			names[i] = spell(name)
		}
		return []Value{{Text: strings.Join(names, ",")}}, nil
	}}
}

func rates() Domain { return Between(Rate, "1", "1000GB") }

// parseBandwidths reads rates. Those in bytes keep the spelling that sizes have in results.
func parseBandwidths(arg string) ([]Value, error) {
	if sizes, err := Between(Size, "1", "1000GB").Parse(arg); err == nil {
		return sizes, nil
	}
	return rates().Parse(arg)
}

// Origins returns the domain of --from, once the names of nodes are replaced by their IDs.
func Origins() Domain {
	return Domain{noun: "all, random, or a node ID", canonical: canonicalOrigin,
		numbers: new(Integers(1, gossip.MaxNodeID))}
}

// parseOrigins leaves a list with names as one value, until the graph is known.
func parseOrigins(arg string) ([]Value, error) {
	if MayNameOrigins(arg) {
		return []Value{{Text: arg}}, nil
	}
	return Origins().Parse(arg)
}

func canonicalRetention(arg string) (string, error) {
	d, err := time.ParseDuration(arg)
	if err != nil || d != 0 && d < time.Second {
		return "", errors.New("it must be a duration of at least 1s, such as 10m, or 0 to keep all messages")
	}
	return d.String(), nil
}
