package catalog

import (
	"fmt"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
)

var observers []gossip.ObserverInfo

// Observers returns the observers that a user has added; none is built in. The caller must not change the list.
func Observers() []gossip.ObserverInfo { return observers }

// AddObserver adds a user's observer. It must be called before the program does anything else.
func AddObserver(row gossip.ObserverInfo) { observers = append(observers, row) }

// HasObserver reports whether an observer has this name.
func HasObserver(name string) bool {
	return slices.ContainsFunc(observers, func(o gossip.ObserverInfo) bool { return o.Name == name })
}

// ObserverWithMetric returns the name of the observer that declares a metric, or "" if there is none.
func ObserverWithMetric(metric string) string {
	for i := range observers {
		if observers[i].HasMetric(metric) {
			return observers[i].Name
		}
	}
	return ""
}

// ObserverWithParam returns the name of the observer that declares a parameter, and the declaration. The name is "" if
// there is no such observer. As in --param, an underscore may stand for a hyphen.
func ObserverWithParam(name string) (observer string, declared param.Param) {
	for _, o := range observers {
		if i := param.IndexAsTyped(o.Params, name); i >= 0 {
			return o.Name, o.Params[i]
		}
	}
	return "", param.Param{}
}

// IsObserverParam reports whether an observer declares a parameter; see ObserverWithParam.
func IsObserverParam(name string) bool {
	observer, _ := ObserverWithParam(name)
	return observer != ""
}

// ObserverParams returns the parameters of all observers.
func ObserverParams() (params []param.Param) {
	for _, o := range observers {
		params = append(params, o.Params...)
	}
	return params
}

// checkNotOfObserver refuses the parameter of an observer. A simulation passes no such parameter to its protocol.
func checkNotOfObserver(name string) error {
	observer, _ := ObserverWithParam(name)
	if observer == "" {
		return nil
	}
	return &param.Error{
		Text:   fmt.Sprintf("%s is a parameter of observer %s, which only gossip simulate runs", name, observer),
		Advice: "omit it, or use gossip simulate",
	}
}

// adviceForObservers returns a question with the parameters of observers that an unknown name resembles, with or
// without their prefix. It returns "" if there are none.
func adviceForObservers(name string) string {
	var names []string
	for _, o := range observers {
		for _, p := range o.Params {
			if p.Name == o.Name+"_"+name {
				return "did you mean " + p.Name + "?"
			}
			names = append(names, p.Name)
		}
	}
	return text.Suggest(name, names, "")
}
