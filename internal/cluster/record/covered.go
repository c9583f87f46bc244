package record

import (
	"slices"

	"gossip/internal/model/link"
)

// CoveredSetting is a link setting that is out of force while an injected setting of the same name is active.
type CoveredSetting struct {
	Fault
	Uploads *link.Uploads `json:"uploads,omitempty"` // the data of the setting upload
}

// IsInjected reports whether a command has begun the fault in the running network. Otherwise the fault is a link
// setting with which the network was started, or one that an earlier release has recorded.
func (f Fault) IsInjected() bool { return f.Run != 0 }

// IsFromStart reports whether f is no fault, but a link setting with which the network was started.
func (f Fault) IsFromStart() bool { return f.IsLinkSetting() && !f.IsInjected() }

// settingIndex returns the index of a link setting in r.Faults, or -1.
func (r *Network) settingIndex(name string) int {
	return slices.IndexFunc(r.Faults, func(f Fault) bool { return f.IsLinkSetting() && f.Name == name })
}

// cover takes the link setting with a name out of force, if there is one.
func (r *Network) cover(name string) {
	i := r.settingIndex(name)
	if i < 0 {
		return
	}

	covered := CoveredSetting{Fault: r.Faults[i]}
	if name == upload {
		covered.Uploads = r.Uploads
	}
	r.Covered = append(r.Covered, covered)
	r.Faults = slices.Delete(r.Faults, i, i+1)
}

// uncover ends the covered injections that isOver selects. It then puts those settings in force again that nothing
// covers any more.
func (r *Network) uncover(isOver func(Fault) bool) {
	var remaining []CoveredSetting
	for _, covered := range slices.Backward(r.Covered) {
		switch {
		case covered.IsInjected() && isOver(covered.Fault):
		case r.settingIndex(covered.Name) >= 0:
			remaining = slices.Insert(remaining, 0, covered)
		default:
			r.Faults = slices.Insert(r.Faults, 0, covered.Fault)
			r.setData(Fault{Name: covered.Name, uploads: covered.Uploads})
		}
	}
	r.Covered = remaining
}

// hasInjectedLatency reports whether an injected latency is active. It covers the latency table, too.
func (r *Network) hasInjectedLatency() bool {
	i := r.settingIndex(latency)
	return i >= 0 && r.Faults[i].IsInjected()
}

// SettingsOf returns the active link settings that an injected setting with a name would cover.
func (r *Network) SettingsOf(name string) []Fault {
	return slices.DeleteFunc(slices.Clone(r.Faults), func(f Fault) bool {
		isSameSetting := f.Name == name || (name == latency && f.Name == latencyTable && !r.hasInjectedLatency())
		return !f.IsLinkSetting() || !isSameSetting
	})
}

// Injections returns the faults that give the named link settings their values in s. A value without effect, such as a
// loss of 0, needs a fault only to cover an active setting.
func (r *Network) Injections(s link.Settings, names []string) []Fault {
	faults := slices.DeleteFunc(LinkFaults(s), func(f Fault) bool { return !slices.Contains(names, f.Name) })
	for _, name := range names {
		hasEffect := slices.ContainsFunc(faults, func(f Fault) bool { return f.Name == name })
		if !hasEffect && len(r.SettingsOf(name)) > 0 {
			faults = append(faults, Fault{Name: name, Text: name + " 0"})
		}
	}
	return faults
}
