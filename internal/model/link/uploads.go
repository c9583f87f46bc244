package link

// Uploads are the rates of the nodes of one network, in bytes per second. 0 means unlimited.
type Uploads struct {
	Text  string  `json:"text"`            // the value of --upload
	Rates []int64 `json:"rates,omitempty"` // by node index; nil if there are no classes
	Rest  int64   `json:"rest,omitempty"`  // of the nodes beyond Rates
}

// Of returns the rate of the node with index i. u may be nil.
func (u *Uploads) Of(i int) int64 {
	switch {
	case u == nil:
		return 0
	case i < len(u.Rates):
		return u.Rates[i]
	}
	return u.Rest
}

// Slowest returns the lowest limit, or 0 if there is none. u may be nil.
func (u *Uploads) Slowest() int64 {
	if u == nil {
		return 0
	}
	slowest := u.Rest
	for _, rate := range u.Rates {
		if rate > 0 && (slowest == 0 || rate < slowest) {
			slowest = rate
		}
	}
	return slowest
}
