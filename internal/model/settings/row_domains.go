package settings

import (
	"errors"
	"os"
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

const latencyNoun = "a latency like 10ms, 5ms..20ms, exp:10ms or normal:10ms,2ms"

// latencies returns the domain of latency distributions.
func latencies() Domain {
	return Domain{noun: latencyNoun, canonical: canonicalLatency, numbers: new(delays()), hasUniform: true}
}

// latenciesOrSources is like latencies, but also has each LatencySource.
func latenciesOrSources() Domain {
	d := latencies()
	d.canonical = canonicalLatencyOrSource
	return d
}

// delays returns the domain of constant latencies.
func delays() Domain { return Between(DurationValue, "0s", "1h") }

// canonicalLatencyOrSource is like canonicalLatency, but also accepts a LatencySource.
func canonicalLatencyOrSource(arg string) (string, error) {
	latency, err := ParseLatency(arg)
	return latency.String(), err
}

// delayDomain extends a domain of latency distributions. If all values are constant times, it reads them as numbers,
// so that a sweep over them has a numeric axis.
func delayDomain(distributions Domain) Domain {
	return Domain{canonical: distributions.canonical, parseOwn: func(arg string) ([]Value, error) {
		if slices.ContainsFunc(SplitList(arg), isDistribution) {
			return distributions.parseAsTyped(arg)
		}
		return delays().parseAsTyped(arg)
	}}
}

// isDistribution reports whether an item of a list is neither a constant time nor a sweep over constant times. A range
// with a step, such as 0s..20ms:5ms, is a sweep. A range without a step is a uniform distribution.
func isDistribution(item string) bool {
	_, err := time.ParseDuration(strings.TrimSpace(item))
	isConstant := err == nil
	isSweep := strings.Contains(item, "..") && strings.Contains(item, ":")
	return !isConstant && !isSweep
}

// parseUploads reads the values of --upload. Commas separate plain rates. Values with classes contain commas
// themselves, so semicolons separate them.
func parseUploads(arg string) ([]Value, error) {
	// A list of plain rates is read as numbers. A list with classes or with "unlimited" is read as words.
	hasClasses := HasClasses(arg)
	if !hasClasses && !slices.ContainsFunc(SplitList(arg), IsUnlimited) {
		return rates().parseAsTyped(arg)
	}

	if !hasClasses {
		return Domain{noun: rates().noun, canonical: checkUpload, numbers: new(rates())}.parseAsTyped(arg)
	}

	var values []Value
	for setting := range strings.SplitSeq(arg, ";") {
		setting = strings.TrimSpace(setting)
		if _, err := ParseUpload(setting); err != nil {
			return nil, err
		}
		values = append(values, Value{Text: setting})
	}
	return values, DomainOf(WordValue).checkDistinct(values)
}

// checkUpload validates a value of --upload, and keeps its spelling.
func checkUpload(text string) (string, error) {
	_, err := ParseUpload(text)
	return text, err
}

// canonicalLatency returns the one form that all spellings of a latency share.
func canonicalLatency(text string) (string, error) {
	latency, err := link.ParseLatency(text)
	return latency.String(), err
}

func canonicalTopic(name string) (string, error) { return name, gossip.CheckTopic(name) }

// canonicalMembership returns the standard name of a membership. For an unknown name, it takes the hint from the
// catalog's error, and returns that hint as the error.
func canonicalMembership(text string) (string, error) {
	info, err := catalog.LookupMembership(text)
	if err != nil {
		hint := problem.HintOf(problem.AsUsage(err))
		return "", errors.New(hint)
	}
	return info.Name, nil
}

// canonicalOrigin returns all, random, hubs, or the plain ID of a node, which may be written like Gossip-Node-7.
func canonicalOrigin(arg string) (string, error) {
	if arg == "all" || arg == "random" || arg == "hubs" {
		return arg, nil
	}
	node, err := text.ParseNode(arg)
	if err != nil {
		return "", errors.New("it must be all, random, hubs, or a node ID")
	}
	return strconv.Itoa(node), nil
}

// MayNameOrigins reports whether the text of --from may refer to nodes as a graph file names them: by a name, or by the
// ID 0, which only a graph file can have. Such a text can be checked only after the graph has been read. That
// includes the word hubs, which means a node if one has that name.
func MayNameOrigins(list string) bool {
	return nodename.HasNames(list, "all", "random") || slices.Contains(strings.Split(list, ","), "0")
}

// Integers returns the domain of the whole numbers from low to high.
func Integers(low, high int) Domain { return Between(Whole, strconv.Itoa(low), strconv.Itoa(high)) }

func fraction() Domain { return Between(Share, "0", "1") }

// Text returns the domain of all nonempty texts.
func Text(noun string) Domain { return Words(noun + " (is a shell variable unset?)") }

// File returns the domain of the paths of input files. The keywords are values that are not paths. A keyword that ends
// with a colon stands for all values that begin with that keyword.
func File(noun string, keywords ...string) Domain {
	d := Text(noun)
	d.isFile = true
	d.keywords = keywords
	return d
}

// anyNumber is a keyword of File that matches every number, unless a file has that name.
const anyNumber = "NUMBER"

// NamesFile reports whether a value is the path of an input file. In a scenario file, such a path is relative to the
// scenario file. No output may overwrite an input file. dir is the directory of the scenario file with a final
// separator, or "".
func (d Domain) NamesFile(value, dir string) bool {
	matches := func(keyword string) bool {
		if keyword == anyNumber {
			_, err := strconv.ParseFloat(value, 64)
			return err == nil && !isFile(value) && !isFile(dir+value)
		}
		isPrefix := strings.HasSuffix(keyword, ":")
		return value == keyword || (isPrefix && strings.HasPrefix(value, keyword))
	}
	return d.isFile && value != "" && !slices.ContainsFunc(d.keywords, matches)
}

func isFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && !info.IsDir()
}

// unchecked returns a domain that accepts any list of names as one value, and only corrects their spelling. The
// catalog checks the names later, because its errors have better hints.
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

// parseBandwidths reads rates. If all of them are in bytes, it reads them as sizes, so that results spell them as
// they spell sizes.
func parseBandwidths(arg string) ([]Value, error) {
	if sizes, err := Between(Size, "1", "1000GB").parseAsTyped(arg); err == nil {
		return sizes, nil
	}
	return rates().parseAsTyped(arg)
}

// Origins returns the domain of --from, once the names of nodes are replaced by their IDs.
func Origins() Domain {
	return Domain{
		noun:      "all, random, hubs, or a node ID",
		canonical: canonicalOrigin,
		numbers:   new(Integers(1, gossip.MaxNodeID)),
	}
}

// parseOrigins reads the values of --from. A list with names of nodes stays a single value until the graph is known.
func parseOrigins(arg string) ([]Value, error) {
	if MayNameOrigins(arg) {
		return []Value{{Text: arg}}, nil
	}
	return Origins().Parse(arg)
}

func canonicalRetention(arg string) (string, error) {
	d, err := time.ParseDuration(arg)
	if err != nil || (d != 0 && d < time.Second) {
		return "", errors.New("it must be a duration of at least 1s, such as 10m, or 0 to keep all messages")
	}
	return d.String(), nil
}
