package agentlog

import (
	"maps"
	"slices"
)

// A group has the logs of one pool.
type group struct {
	software software
	isWAN    bool
	logs     []log
}

// A log is a segment as one pool sees it.
type log struct {
	*segment
	agent         nameID // the writer's name in the pool; 0 if it is unknown
	isNameGuessed bool
}

// keepLogs returns the segments that belong to a pool, and makes the notes about the streams.
func (r *reader) keepLogs() []*segment {
	var kept []*segment
	var zoneless []string
	hasZones := false
	isExplained := map[string]bool{} // by file
	hasInfo := map[string]bool{}     // by file, for the files that have a log
	writers := map[nameID]bool{}

	for _, s := range r.streams {
		file := s.source.file
		hasLog := false
		for _, g := range s.segments {
			isPasted := g.hasErrors && g.isNameGuessed
			isUntimed := g.precision == noTime && (s.lacksTimes || isPasted)
			if !g.isLog() || isUntimed {
				if g.hasErrors {
					g.keepOnlyErrors()
					kept = append(kept, g)
					isExplained[file] = true
				}
				continue
			}

			g.software = g.software.ofPool()
			kept = append(kept, g)
			hasLog = true
			hasInfo[file] = hasInfo[file] || g.hasInfo
			writers[g.writer] = true
			hasZones = hasZones || g.precision == withZone
			if g.precision == withoutZone || g.precision == withoutYear {
				zoneless = append(zoneless, file)
			}
			r.noteSegment(g, file)
		}

		if s.lacksTimes {
			r.notes.add(untimed, file)
		}
		isExplained[file] = isExplained[file] || hasLog || s.lacksTimes
	}

	for file, ok := range isExplained {
		if !ok {
			r.notes.add(noLines, file)
		}
	}
	for file, ok := range hasInfo {
		if !ok {
			r.notes.add(hiddenByLevel, file)
		}
	}
	if len(writers) == 1 { // a single log needs no name
		r.notes[guessed] = nil
	}
	if hasZones {
		r.notes[mixedZones] = zoneless
	}
	return kept
}

func (r *reader) noteSegment(g *segment, file string) {
	switch {
	case g.writer == 0 && !g.entries.isEmpty():
		r.notes.add(merged, file)
	case g.isNameGuessed:
		r.notes.add(guessed, file)
	}
	if g.precision == withoutYear {
		r.notes.add(yearless, file)
	}
}

func (g *segment) isLog() bool {
	return g.writer != 0 || (g.software >= anyMemberlist && !g.entries.isEmpty())
}

// keepOnlyErrors lets a segment that is no log join a pool. It shows no failed probes, so it adds no member.
func (g *segment) keepOnlyErrors() {
	g.software = max(g.software, anyMemberlist)
	g.writer = 0
	g.mentions = nil
}

// groupsOf divides segments into pools: by product, by LAN and WAN, by datacenter, and by cluster.
func (r *reader) groupsOf(segments []*segment) []group {
	bySoftware := map[software][]*segment{}
	for _, g := range segments {
		bySoftware[g.software] = append(bySoftware[g.software], g)
	}

	consuls := bySoftware[consul]
	for _, g := range consuls {
		if g.datacenter == "" && g.isStart {
			g.datacenter = r.datacenterOfWriter(g)
		}
	}
	adopt(consuls, "", func(g *segment) *string { return &g.datacenter }, func(name string) bool { return name != "" })

	groups := r.clustersOf(group{consul, true, r.wanLogs(consuls)})
	for _, software := range slices.Sorted(maps.Keys(bySoftware)) {
		byDatacenter := map[string][]log{}
		for _, g := range bySoftware[software] {
			byDatacenter[g.datacenter] = append(byDatacenter[g.datacenter], log{g, g.writer, g.isNameGuessed})
		}
		for _, name := range slices.Sorted(maps.Keys(byDatacenter)) {
			groups = append(groups, r.clustersOf(group{software, false, byDatacenter[name]})...)
		}
	}
	return groups
}

// clustersOf splits a group whose logs are surely from different clusters. A log that begins at a start has the join of
// every member, so two such logs are from different clusters if no chain of logs connects their names.
func (r *reader) clustersOf(whole group) []group {
	sets := nameSets{}
	anchors := make([]nameID, len(whole.logs)) // any name of each log
	isComplete := make([]bool, len(whole.logs))
	for i, l := range whole.logs {
		isWhole := l.isStart && l.agent != 0
		anchors[i] = l.agent
		for _, m := range l.mentions {
			if m.isWAN == whole.isWAN {
				anchors[i] = sets.unite(anchors[i], m.name)

				// An agent that is alone in the LAN pool has failed to join. In the WAN pool that is usual.
				hasMembers := m.hasJoined && (m.name != l.agent || whole.isWAN)
				isComplete[i] = isComplete[i] || (isWhole && hasMembers)
			}
		}
	}

	places := map[nameID]int{} // of the complete sets among the groups, from 1
	for i, anchor := range anchors {
		if isComplete[i] && places[sets.find(anchor)] == 0 {
			places[sets.find(anchor)] = len(places) + 1
		}
	}
	if len(places) < 2 {
		return []group{whole}
	}

	groups := slices.Repeat([]group{{software: whole.software, isWAN: whole.isWAN}}, len(places)+1)
	for i, l := range whole.logs {
		g := &groups[places[sets.find(anchors[i])]]
		g.logs = append(g.logs, l)
	}
	return groups
}

// nameSets is a union-find structure. It has the parent of each name that is no root.
type nameSets map[nameID]nameID

func (s nameSets) find(name nameID) nameID {
	root := name
	for s[root] != 0 {
		root = s[root]
	}
	for name != root {
		name, s[name] = s[name], root
	}
	return root
}

// unite joins the sets of two names, and returns their root. The first name may be 0.
func (s nameSets) unite(a, b nameID) nameID {
	a, b = s.find(a), s.find(b)
	if a != 0 && a != b {
		s[a] = b
	}
	return b
}
