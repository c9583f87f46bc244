package sim

import (
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"gossip/internal/base/blame"
	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/model/measure"
)

// This file calls the observers of a user, and looks for their mistakes. It does not rely on the guard, because runs of
// built-in protocols have none.

// observerMeter measures the metrics of observers.
type observerMeter struct {
	sim *simulation
	ctx context.Context // the context of the run; one measurement can take many seconds
}

// measure sets the metrics of the observers that the request has. After an error the simulation must not be used again,
// because an observer may still be reading it.
func (m observerMeter) measure(r *measure.Result) error {
	q := &m.sim.cfg.Request
	for _, o := range q.Observers {
		known := make(map[string]float64)
		for _, metric := range o.Metrics {
			if !q.Has(metric.Name) {
				continue
			}

			value, err := m.valueOf(o, metric.Name, known)
			if err != nil {
				return err
			}
			if metric.Unit == "time" { // the observer returns seconds, but the times of a result may be in rounds
				value /= m.sim.timeUnit().Seconds()
			}
			if !math.IsNaN(value) {
				r.SetOther(metric.Name, value)
			}
		}
	}
	return nil
}

// measureTwice is measure, but also returns an error if a second measurement gives other values.
func (m observerMeter) measureTwice(r *measure.Result) error {
	if len(m.sim.cfg.Request.Observers) == 0 {
		return nil
	}

	var again measure.Result
	if err := m.measure(r); err != nil {
		return err
	}
	if err := m.measure(&again); err != nil {
		return err
	}

	for _, o := range m.sim.cfg.Request.Observers {
		for _, metric := range o.Metrics {
			first, second := r.ValueOrNaN(metric.Name), again.ValueOrNaN(metric.Name)
			if !areAlike(first, second) {
				return &problem.Error{
					Text: fmt.Sprintf("observer %s is not deterministic: %s is %v and then %v for the same network",
						o.Name, metric.Name, first, second),
					Hint: "draw only from the Rand of a node, change no Behavior and no global variable, and do not " +
						"depend on the order of a map",
				}
			}
		}
	}
	return nil
}

// areAlike reports whether two values differ at most by rounding, as sums in different orders do. Refusing these would
// end a long sweep at a random run, for a difference that no table shows.
func areAlike(a, b float64) bool {
	const tolerance = 1e-9
	return math.Abs(a-b) <= tolerance*math.Abs(a) || (math.IsNaN(a) && math.IsNaN(b))
}

// valueOf returns the value of a metric, or NaN. known has the values of this moment that were needed before.
func (m observerMeter) valueOf(o measure.Observer, name string, known map[string]float64) (value float64, err error) {
	if value, isKnown := known[name]; isKnown {
		return value, nil
	}

	i := slices.IndexFunc(o.Metrics, func(metric gossip.Metric) bool { return metric.Name == name })
	if ratio := o.Metrics[i].Ratio; ratio[0] != "" {
		value, err = m.ratioOf(o, ratio, known)
	} else {
		value, err = m.call(o, name)
	}

	if math.IsInf(value, 0) {
		value = math.NaN()
	}
	known[name] = value
	return value, err
}

func (m observerMeter) ratioOf(o measure.Observer, ratio [2]string, known map[string]float64) (float64, error) {
	dividend, err := m.valueOf(o, ratio[0], known)
	if err != nil {
		return 0, err
	}
	divisor, err := m.valueOf(o, ratio[1], known)
	return dividend / divisor, err
}

// call calls the Measure function of an observer. It turns a panic or an endless loop into an error.
func (m observerMeter) call(o measure.Observer, metric string) (float64, error) {
	network := &observedNetwork{sim: m.sim, observer: o.Name}
	defer network.isOver.Store(true)

	var value float64
	work := func() (err error) {
		defer reportObserverPanic(o.Name, &err)
		value = o.Measure(network, o.Values, metric)
		return nil
	}

	// The watchdog alone would be slow to notice an interrupt, because its limit can be hours.
	watchdog := blame.Watchdog{Subject: "observer " + o.Name, Limit: m.callLimit()}
	_, err := parallel.Interruptible(m.ctx, func() (any, error) { return nil, watchdog.Run(m.ctx, work) })
	if err != nil {
		return 0, err
	}
	return value, nil
}

// callLimit returns how long one call of Measure may take. It grows with what the observer can read.
func (m observerMeter) callLimit() time.Duration {
	const nodesPerLimit, deliveriesPerLimit = 1000, 1_000_000
	limits := 1 + m.sim.n/nodesPerLimit + len(m.sim.tally.deliveries)/deliveriesPerLimit
	return time.Duration(limits) * maxCallTime
}

// reportObserverPanic recovers from a panic and stores it in *err. It must be deferred.
func reportObserverPanic(observer string, err *error) {
	switch cause := recover().(type) {
	case nil: // no panic
	case misuse:
		*err = &problem.Error{Text: string(cause), Hint: blame.PlaceOfPanic()}
	default:
		*err = &problem.Error{
			Text: fmt.Sprintf("observer %s panicked: %v", observer, cause),
			Hint: blame.PlaceOfPanic(),
		}
	}
}
