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

// Observer returns the catalog row of a user's observer. The error names the observer and the mistake in its
// declaration.
func Observer(o protocol.Observer) (gossip.ObserverInfo, error) {
	row, err := newObserverRow(o)
	if err != nil {
		return row, fmt.Errorf("observer %q: %w", o.Name, err)
	}

	_, err = row.Parse(nil) // this tries the user's DefaultFrom functions
	return row, err
}

func newObserverRow(o protocol.Observer) (row gossip.ObserverInfo, _ error) {
	if err := checkObserver(o); err != nil {
		return row, err
	}

	prefix := o.Name + "_"
	described := withDefaultTexts(protocol.Protocol{Params: o.Params, Metrics: o.Metrics})
	params, paramErr := newParams(withPrefix(prefix, described.Params))
	metrics, metricErr := newMetrics(o.Name, described.Metrics)

	row = gossip.ObserverInfo{Name: o.Name, Params: params, Metrics: metrics}
	row.Parse = func(given map[string]string) (param.Values, error) { return parseForObserver(o.Name, params, given) }
	row.Measure = func(n protocol.Network, v param.Values, metric string) float64 {
		return o.Measure(n, v.Under(prefix), strings.TrimPrefix(metric, prefix))
	}
	return row, cmp.Or(paramErr, metricErr)
}

func checkObserver(o protocol.Observer) error {
	if err := checkName(o.Name); err != nil {
		return err
	}
	for _, p := range o.Params {
		if err := checkName(p.Name); err != nil { // the prefix would make an empty name look valid
			return fmt.Errorf("parameter %q: %w", p.Name, err)
		}
	}

	switch {
	case len(o.Metrics) == 0:
		return errors.New("it needs at least one entry in Metrics")
	case o.Measure == nil:
		return errors.New("it needs a Measure function")
	}
	return nil
}

// withPrefix returns the parameters under their full names. Their DefaultFrom functions still use the short names.
func withPrefix(prefix string, declared []protocol.Param) []protocol.Param {
	params := slices.Clone(declared)
	for i, d := range declared {
		p := &params[i]
		p.Name = prefix + d.Name
		if d.AtLeast != "" {
			p.AtLeast = prefix + d.AtLeast
		}
		if d.AtMost != "" {
			p.AtMost = prefix + d.AtMost
		}
		if d.DefaultFrom != nil {
			p.DefaultFrom = func(v protocol.Values) (any, string) {
				return d.DefaultFrom(v.(param.Values).Under(prefix))
			}
		}
	}
	return params
}

// parseForObserver is param.Parse, but turns a panic in a DefaultFrom function into an error.
func parseForObserver(name string, params []param.Param, given map[string]string) (_ param.Values, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = &problem.Error{Text: fmt.Sprintf("observer %s panicked: %v", name, cause), Hint: blame.PlaceOfPanic()}
		}
	}()

	owner := param.Owner{Kind: "observer", Name: name, Help: "gossip help simulate-metrics"}
	return param.Parse(owner, params, given)
}
