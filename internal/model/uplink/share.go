package uplink

// The rule that keeps urgent packets from starving ordinary ones. Both values are our choice.
const (
	// urgentWeight is how many urgent bytes leave for each ordinary byte while both wait, so ordinary packets
	// keep a tenth of the link.
	urgentWeight = 9
	// minOvertakes is how many urgent packets may go first whatever their size. A link that they use half of
	// the time rarely has so long a run of them, so the priority is strict there.
	minOvertakes = 32
)

// Share decides when an ordinary packet leaves although urgent ones wait. It is a deficit round robin
// that tolerates bursts. The zero value is for a link on which no ordinary packet waits.
type Share struct {
	overtakes int   // urgent packets since the ordinary ones last had their share
	credit    int64 // urgent bytes for which the ordinary packets have not had it
}

// Overtake counts urgent packets that leave while an ordinary one waits.
func (s *Share) Overtake(packets, bytes int) {
	s.overtakes += packets
	s.credit += int64(bytes)
}

// IsDue reports whether the next ordinary packet, which has this size, leaves before the urgent ones.
func (s *Share) IsDue(size int) bool {
	return s.overtakes >= minOvertakes && s.credit >= urgentWeight*int64(size)
}

// Serve counts ordinary bytes that leave. next is the size of the ordinary packet behind them, or 0 without one.
func (s *Share) Serve(bytes, next int) {
	s.credit = max(s.credit-urgentWeight*int64(bytes), 0)
	if next == 0 {
		s.credit = 0
	}
	if s.credit == 0 || s.credit < urgentWeight*int64(next) {
		s.overtakes = 0
	}
}
