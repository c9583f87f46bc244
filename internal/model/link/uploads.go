package link

// Uploads are the upload rates of the nodes of one network, in bytes per second. A rate of 0 means unlimited.
type Uploads struct {
	Text  string  `json:"text"`            // the value of --upload
	Rates []int64 `json:"rates,omitempty"` // the rate of each node, by index; nil if --upload has no classes
	Rest  int64   `json:"rest,omitempty"`  // the rate of the nodes that Rates does not cover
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
