package tuning

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/plugin/membership/swim"
	"gossip/internal/study/experiment"
)

// Settings are the parameters of swim that memberlist has too. Their JSON has the values as --param takes them.
type Settings struct {
	Interval       time.Duration // the period: the time between two probes of a node
	Timeout        time.Duration // how long a node waits for the reply to a direct probe
	GossipInterval time.Duration
	Sync           time.Duration // the time between exchanges of member lists; 0 for none
	TCPTimeout     time.Duration

	Indirect     int // the number of helpers for an indirect probe
	Suspicion    int // the multiplier of the suspicion timeout
	SuspicionMax int // the factor by which the timeout of an unconfirmed suspicion is longer
	Retransmit   int // the multiplier of how often a node sends each update
	Fanout       int // the number of members that a node gossips to per GossipInterval
}

// fields returns pointers to the durations and to the integers. The keys are the short names of their parameters.
func (s *Settings) fields() (map[string]*time.Duration, map[string]*int) {
	durations := map[string]*time.Duration{
		"interval":        &s.Interval,
		"timeout":         &s.Timeout,
		"gossip_interval": &s.GossipInterval,
		"sync":            &s.Sync,
		"tcp_timeout":     &s.TCPTimeout,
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

func presetSettings(name string) (Settings, error) {
	design, err := experiment.ParseDesign("--preset", name)
	if err != nil {
		return Settings{}, err
	}
	return settingsOf(design.Points[0].Setup.Protocol), nil
}

// value returns the value of a parameter in a form that --param and Consul both read.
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

// Change describes a changed setting: its names in gossip, memberlist and Consul, and its old and new value.
type Change struct {
	Param      string `json:"param"`
	Memberlist string `json:"memberlist"`
	Consul     string `json:"consul"` // "" if Consul cannot set it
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
				Old:        before,
				New:        after,
			})
		}
	}
	return changes
}

// changeText lists the settings that differ from the old ones, as --param takes them.
func (s Settings) changeText(old Settings) string {
	var changes []string
	for _, c := range s.changesFrom(old) {
		changes = append(changes, c.Param+"="+c.New)
	}
	return text.And(changes)
}

// consulConfig returns a block in HCL with the changes that Consul can make, or "" if there are none. pool is the name
// of the block: gossip_lan or gossip_wan.
func consulConfig(pool string, changes []Change) string {
	var lines strings.Builder
	for _, c := range changes {
		if c.Consul == "" {
			continue
		}
		value := c.New
		if _, err := strconv.Atoi(value); err != nil { // a duration, which is a string in HCL
			value = strconv.Quote(value)
		}
		fmt.Fprintf(&lines, "  %s = %s\n", c.Consul, value)
	}

	if lines.Len() == 0 {
		return ""
	}
	return pool + " {\n" + lines.String() + "}\n"
}
