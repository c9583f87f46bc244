package sim

// The load of a node is the number of packets that it has sent and received. Its low byte is Node.DriverCount,
// which a packet reaches without a further cache miss. The rest is in tally.highLoad.

func (t *tally) addLoad(i uint32) {
	count := &t.sim.nodes[i].DriverCount
	if *count++; *count == 0 {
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

// maxLoad returns the highest load of an honest node.
func (t *tally) maxLoad() (load int64) {
	for i, high := range t.highLoad {
		if t.sim.audience.isHonest(uint32(i)) {
			load = max(load, int64(high)<<8|int64(t.sim.nodes[i].DriverCount))
		}
	}
	return load
}
