package sim

// The load of a node is the number of packets that it has sent and received. The low byte of the load is stored in
// Node.DriverCount, where counting a packet causes no further cache miss. The other bytes are in tally.highLoad.

func (t *tally) addLoad(i uint32) {
	count := &t.sim.nodes[i].DriverCount
	*count++
	if *count == 0 { // the low byte has overflowed
		t.highLoad[i]++
	}
}

func (t *tally) resetLoads() {
	t.highLoad = resized(t.highLoad, t.sim.n)
	clear(t.highLoad)
	for i := range t.sim.nodes {
		t.sim.nodes[i].DriverCount = 0
	}
}

func (t *tally) load(i int) int64 { return int64(t.highLoad[i])<<8 | int64(t.sim.nodes[i].DriverCount) }

// maxLoad returns the highest load of an honest node.
func (t *tally) maxLoad() (highest int64) {
	for i := range t.highLoad {
		if t.sim.audience.isHonest(uint32(i)) {
			highest = max(highest, t.load(i))
		}
	}
	return highest
}
