package tuning

import (
	"encoding/json"
	"slices"
	"strconv"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/plugin/membership/swim"
)

// Settings are the parameters of swim that memberlist, Consul or Loki have too. Their JSON has the values as --param
// takes them.
type Settings struct {
	Interval       time.Duration // the period: the time between two probes of a node
	Timeout        time.Duration // how long a node waits for the reply to a direct probe
	GossipInterval time.Duration
	Sync           time.Duration // the time between exchanges of member lists; 0 for none
	TCPTimeout     time.Duration
	Reconnect      time.Duration // the time between attempts to contact dead members; 0 for none

	Indirect     int // the number of helpers for an indirect probe
	Suspicion    int // the multiplier of the suspicion timeout
	SuspicionMax int // the factor by which the timeout of an unconfirmed suspicion is longer
	Retransmit   int // the multiplier of how often a node sends each update
	Fanout       int // the number of members that a node gossips to per GossipInterval
}

// isSetting reports whether Settings has a field for a parameter, which must have its full name.
func isSetting(p param.Setting) bool {
	isNamed := func(name swim.SettingName) bool { return fullName(name.Param) == p.Name }
	return slices.ContainsFunc(swim.SettingNames(), isNamed)
}

// fields returns pointers to the durations and to the integers. The keys are the short names of their parameters.
func (s *Settings) fields() (map[string]*time.Duration, map[string]*int) {
	durations := map[string]*time.Duration{
		"interval":        &s.Interval,
		"timeout":         &s.Timeout,
		"gossip_interval": &s.GossipInterval,
		"sync":            &s.Sync,
		"tcp_timeout":     &s.TCPTimeout,
		"reconnect":       &s.Reconnect,
	}
	integers := map[string]*int{
		"indirect":      &s.Indirect,
		"suspicion":     &s.Suspicion,
		"suspicion_max": &s.SuspicionMax,
		"retransmit":    &s.Retransmit,
		"fanout":        &s.Fanout,
	}
	return durations, integers
}

func settingsOf(protocol *gossip.Protocol) (s Settings) {
	values := param.ByName(protocol.Settings())
	durations, integers := s.fields()
	for name, field := range durations {
		*field, _ = time.ParseDuration(values[fullName(name)]) // the protocol has checked all values
	}
	for name, field := range integers {
		*field, _ = strconv.Atoi(values[fullName(name)])
	}
	return s
}

// value returns the value of a parameter in a form that --param, Consul and Loki all read.
func (s Settings) value(name string) string {
	durations, integers := s.fields()
	if d := durations[name]; d != nil {
		return param.FormatDuration(*d)
	}
	return strconv.Itoa(*integers[name])
}

// MarshalJSON implements json.Marshaler.
func (s Settings) MarshalJSON() ([]byte, error) {
	values := make(map[string]string)
	for _, name := range swim.SettingNames() {
		values[fullName(name.Param)] = s.value(name.Param)
	}
	return json.Marshal(values)
}

// Change describes a changed setting: its names in gossip and in the real systems, and its old and new value.
type Change struct {
	Param      string `json:"param"`
	Memberlist string `json:"memberlist"`
	Consul     string `json:"consul"` // "" if Consul cannot set it
	Loki       string `json:"loki"`   // "" if Loki and Mimir cannot set it
	Old        string `json:"old"`
	New        string `json:"new"`
}

// changesFrom lists the settings that differ from the old ones.
func (s Settings) changesFrom(old Settings) []Change {
	changes := []Change{}
	for _, name := range swim.SettingNames() {
		before, after := old.value(name.Param), s.value(name.Param)
		if before != after {
			changes = append(changes, Change{
				Param:      fullName(name.Param),
				Memberlist: name.Memberlist,
				Consul:     name.Consul,
				Loki:       name.Loki,
				Old:        before,
				New:        after,
			})
		}
	}
	return changes
}
