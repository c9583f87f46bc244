package declare

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/blame"
	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/protocol"
)

// BuiltIn returns the row of a protocol of this module. It panics on a mistake.
func BuiltIn(p protocol.Protocol, x gossip.Extension) gossip.ProtocolInfo { return must(newRow(p, x)) }

// Added returns the row of a user's protocol. The error names the protocol and the mistake.
func Added(p protocol.Protocol) (row gossip.ProtocolInfo, err error) {
	if row, err = newRow(withTexts(p), gossip.Extension{}); err != nil {
		return row, fmt.Errorf("protocol %q: %w", p.Name, err)
	}
	row.IsAdded, row.Prepare = true, checked(row)
	defer reportPanic(p.Name, &err) // of a DefaultFrom
	_, err = gossip.NewProtocol(gossip.Selection{Protocol: row})
	return row, err
}

// withTexts fills the optional texts, so that the help and the web UI have no gaps.
func withTexts(p protocol.Protocol) protocol.Protocol {
	const noDoc, noSource = "not described", "no source given"
	p.Summary, p.Source = cmp.Or(p.Summary, "added by this program"), cmp.Or(p.Source, noSource)
	p.Doc = cmp.Or(p.Doc, "It has no further description.")
	p.Params, p.Metrics = slices.Clone(p.Params), slices.Clone(p.Metrics)
	for i, d := range p.Params {
		p.Params[i].Doc, p.Params[i].Source = cmp.Or(d.Doc, noDoc), cmp.Or(d.Source, noSource)
	}
	for i, m := range p.Metrics {
		p.Metrics[i].Doc = cmp.Or(m.Doc, noDoc)
	}
	return p
}

func newRow(p protocol.Protocol, x gossip.Extension) (row gossip.ProtocolInfo, err error) {
	switch {
	case (p.New == nil) == (p.Prepare == nil):
		return row, errors.New("set either New or Prepare")
	case strings.Contains(p.Summary, "\n"):
		return row, errors.New("the Summary must be one line")
	case p.Degree < 0:
		return row, errors.New("the Degree must not be negative")
	case p.Reliable && p.KeepsFirstText:
		return row, errors.New("a Reliable protocol cannot set KeepsFirstText")
	}
	params, paramErr := newParams(p.Params)
	kinds, kindErr := newKinds(p.Kinds)
	metrics, metricErr := newMetrics(p.Name, p.Metrics)
	row = gossip.ProtocolInfo{
		Protocol: p, Extension: x, Metrics: metrics,
		Params: slices.Concat(params, x.InnerParams), Packets: slices.Concat(kinds, x.InnerKinds),
	}
	row.Prepare = completed(p, row.Params)
	return row, cmp.Or(checkName(p.Name), paramErr, kindErr, metricErr)
}

type prepareFunc = func(protocol.Values) (protocol.Setup, error)

// completed returns the Prepare of a row, which adds what package protocol promises by default.
func completed(p protocol.Protocol, params []param.Param) prepareFunc {
	return func(v protocol.Values) (setup protocol.Setup, err error) {
		if err := checkIntervals(params, v); err != nil {
			return setup, err
		}
		if setup.New = p.New; p.Prepare != nil {
			setup, err = p.Prepare(v)
		}
		if p.Periodic {
			setup.Interval = cmp.Or(setup.Interval, v.(param.Values).DurationOrZero("interval"))
		}
		return setup, err
	}
}

// checked returns the Prepare of a user's row, whose errors name the protocol.
func checked(row gossip.ProtocolInfo) prepareFunc {
	return func(v protocol.Values) (setup protocol.Setup, err error) {
		defer reportPanic(row.Name, &err)
		if setup, err = row.Prepare(v); err == nil {
			err = checkSetup(row.Protocol, setup)
		}
		if err != nil {
			err = &param.Error{Text: fmt.Sprintf("protocol %s: %v", row.Name, err), Advice: problem.HintOf(err)}
		}
		return setup, err
	}
}

func checkSetup(p protocol.Protocol, setup protocol.Setup) error {
	if setup.New == nil {
		return errors.New("its Prepare must set Setup.New")
	}
	behavior := setup.New()
	_, measures := behavior.(protocol.Measurer)
	_, splits := behavior.(protocol.Splitter)
	switch {
	case behavior == nil:
		return errors.New("its New returns nil")
	case len(p.Metrics) > 0 && !measures:
		return fmt.Errorf("it has Metrics, so %T must implement protocol.Measurer", behavior)
	case p.FormsTree && !splits:
		return fmt.Errorf("it sets FormsTree, so %T must implement protocol.Splitter", behavior)
	case min(setup.Interval, setup.Settle, setup.GivesUpAfter) < 0:
		return errors.New("the durations of its Setup must not be negative")
	case (p.Periodic || setup.Endless) && setup.Interval == 0:
		return errors.New("it is Periodic or Endless, so it needs a Setup.Interval; see also protocol.Cycles")
	}
	return nil
}

// reportPanic is deferred by functions that call a user's code.
func reportPanic(protocolName string, err *error) {
	if cause := recover(); cause != nil {
		*err = blame.Panic(protocolName, cause)
	}
}

func newMetrics(owner string, declared []protocol.Metric) (metrics []gossip.Metric, err error) {
	var names []string
	for _, m := range declared {
		metric := gossip.Metric{Name: owner + "_" + m.Name, Unit: m.Unit, Doc: m.Doc}
		switch err = checkName(m.Name); {
		case slices.Contains(names, m.Name):
			err = errTwice
		case m.Ratio == [2]string{}:
		case !slices.Contains(names, m.Ratio[0]) || !slices.Contains(names, m.Ratio[1]):
			err = errors.New("its Ratio must name two earlier metrics")
		default:
			metric.Ratio = [2]string{owner + "_" + m.Ratio[0], owner + "_" + m.Ratio[1]}
		}
		if err != nil {
			return nil, fmt.Errorf("metric %q: %w", m.Name, err)
		}
		metrics, names = append(metrics, metric), append(names, m.Name)
	}
	return metrics, nil
}

var errTwice = errors.New("it is declared twice")

const nameCharacters = "abcdefghijklmnopqrstuvwxyz0123456789_-"

func checkName(name string) error {
	if name == "" || name[0] < 'a' || strings.Trim(name, nameCharacters) != "" {
		return errors.New(`a name must begin with a lower-case letter, and have only such letters, digits, "_" and "-"`)
	}
	return nil
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
