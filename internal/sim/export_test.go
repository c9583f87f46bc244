package sim

// Holders returns how many live nodes have each message at the end of the worker's last run.
func (w *Worker) Holders() []int {
	holders := make([]int, len(w.sim.tally.messages))
	for i, m := range w.sim.tally.messages {
		holders[i] = m.holders
	}
	return holders
}

// HasCuts reports whether some links are still blocked at the end of the worker's last run.
func (w *Worker) HasCuts() bool { return len(w.sim.faults.active) > 0 }
