package detection

import (
	"maps"
	"time"

	"gossip/internal/base/idset"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
)

// This file tells apart the false deaths that the pool believed and those that only a few nodes believed.

// addPrivate adds a death of a member that only the nodes in believers have believed.
func addPrivate(d measure.Deaths, member int, believers *idset.Set) {
	d.Private[member]++
	for id := range believers.All {
		d.Believers[id]++
	}
}

// SetDeaths sets the metrics that say who believed the false deaths, and whether the pool recovered until end. faults
// has all changes of the run, also those after its end. It does nothing unless the membership has a full view.
func (d *Meter) SetDeaths(r *measure.Result, faults fault.Timeline, end, unit time.Duration) {
	l := d.listings
	if l == nil {
		return
	}

	r.Deaths = measure.NewDeaths()
	r.Deaths.Add(d.endedAlarms)
	maps.Copy(r.Deaths.Pool, l.poolDeaths)
	for member, a := range d.alarms {
		a.addIfPrivate(r.Deaths, member)
	}
	r.Set("pool_deaths", float64(r.Deaths.Pool.Total()))
	r.Set("private_deaths", float64(r.Deaths.Private.Total()+r.Deaths.Brief.Total()))

	r.StillDead = l.stillDead()
	r.Set("still_dead", float64(l.wronglyGone.Len()))

	faultsEnd, doFaultsEnd := faults.LastEnd()
	hasRecovered := doFaultsEnd && faultsEnd <= end && l.wronglyGone.Len() == 0
	if hasRecovered {
		r.Set("t_recover", float64(max(l.recoveredAt-faultsEnd, 0))/float64(unit))
	}
}

// stillDead returns the live members that are currently listed as dead or as left.
func (l *listings) stillDead() measure.Deaths {
	deaths := measure.NewDeaths()
	for member := range l.wronglyGone.All {
		listed := l.byMember[member]
		believers := listed.asDead.Union(&listed.asLeft)
		if l.isMajority(believers, member) {
			deaths.Pool[member] = 1
		} else {
			addPrivate(deaths, member, believers)
		}
	}
	return deaths
}
