package sim

import (
	"maps"
	"time"

	"gossip/internal/model/fault"
)

// This file tells apart the false deaths that the pool believed and those that only a few nodes believed.

// Counts has a number for each of some nodes, by ID.
type Counts map[int]int

// Total returns the sum of the numbers.
func (c Counts) Total() (total int) {
	for _, count := range c {
		total += count
	}
	return total
}

// Deaths says which live members were listed as dead, and by whom.
type Deaths struct {
	// Pool counts, for each member, the deaths that more than half of the other running nodes believed.
	Pool Counts `json:"pool,omitempty"`
	// Private counts, for each member, the deaths that fewer nodes believed, for at least briefDeath.
	Private Counts `json:"private,omitempty"`
	// Believers counts, for each node, the deaths in Private that it believed for that long.
	Believers Counts `json:"believers,omitempty"`
	// Brief counts, for each member, the remaining deaths, which were refuted before the pool believed them.
	Brief Counts `json:"brief,omitempty"`
}

// NewDeaths returns empty counts, to which Add can add.
func NewDeaths() Deaths {
	return Deaths{Pool: Counts{}, Private: Counts{}, Believers: Counts{}, Brief: Counts{}}
}

// Add adds the counts of other.
func (d Deaths) Add(other Deaths) {
	add := func(to, from Counts) {
		for id, count := range from {
			to[id] += count
		}
	}
	add(d.Pool, other.Pool)
	add(d.Private, other.Private)
	add(d.Believers, other.Believers)
	add(d.Brief, other.Brief)
}

// IsZero reports whether there are no deaths.
func (d Deaths) IsZero() bool { return len(d.Pool)+len(d.Private)+len(d.Brief) == 0 }

// addPrivate adds a death of a member that only the nodes in believers have believed.
func addPrivate(d Deaths, member int, believers *idSet) {
	d.Private[member]++
	for id := range believers.all {
		d.Believers[id]++
	}
}

// SetDeaths sets the metrics that say who believed the false deaths, and whether the pool recovered until end. faults
// has all changes of the run, also those after its end. It does nothing unless the membership has a full view.
func (d *Detection) SetDeaths(r *Result, faults fault.Timeline, end, unit time.Duration) {
	l := d.listings
	if l == nil {
		return
	}

	r.Deaths = NewDeaths()
	r.Deaths.Add(d.endedAlarms)
	maps.Copy(r.Deaths.Pool, l.poolDeaths)
	for member, a := range d.alarms {
		a.addIfPrivate(r.Deaths, member)
	}
	r.Set("pool_deaths", float64(r.Deaths.Pool.Total()))
	r.Set("private_deaths", float64(r.Deaths.Private.Total()+r.Deaths.Brief.Total()))

	r.StillDead = l.stillDead()
	r.Set("still_dead", float64(l.wronglyGone.len))

	faultsEnd, doFaultsEnd := faults.LastEnd()
	hasRecovered := doFaultsEnd && faultsEnd <= end && l.wronglyGone.len == 0
	if hasRecovered {
		r.Set("t_recover", float64(max(l.recoveredAt-faultsEnd, 0))/float64(unit))
	}
}

// stillDead returns the live members that are currently listed as dead or as left.
func (l *listings) stillDead() Deaths {
	deaths := NewDeaths()
	for member := range l.wronglyGone.all {
		listed := l.byMember[member]
		believers := listed.asDead.union(&listed.asLeft)
		if l.isMajority(believers, member) {
			deaths.Pool[member] = 1
		} else {
			addPrivate(deaths, member, believers)
		}
	}
	return deaths
}
