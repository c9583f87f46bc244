package uplink

// These constants keep urgent packets from starving ordinary packets. Both values are our own choice.
const (
	// urgentWeight is how many urgent bytes leave for each ordinary byte while both wait, so ordinary packets
	// keep a tenth of the link.
	urgentWeight = 9
	// minOvertakes is how many urgent packets may go first, whatever their size. If urgent packets use a link half of
	// the time, such a long run of them is rare, so their priority is in effect strict.
	minOvertakes = 32
)

// Share decides when an ordinary packet leaves although urgent packets wait. It is a deficit round robin
// that tolerates bursts. The zero value is the state of a link on which no ordinary packet waits.
type Share struct {
	overtakes int   // the urgent packets that have overtaken since the ordinary packets last used up their credit
	credit    int64 // the urgent bytes for which the ordinary packets have not had their share yet
}

// Overtake counts urgent packets that leave while an ordinary packet waits.
func (s *Share) Overtake(packets, bytes int) {
	s.overtakes += packets
	s.credit += int64(bytes)
}

// IsDue reports whether the next ordinary packet, which has the given size, leaves before the urgent packets.
func (s *Share) IsDue(size int) bool {
	return s.overtakes >= minOvertakes && s.credit >= urgentWeight*int64(size)
}

// Serve counts ordinary bytes that leave. next is the size of the next ordinary packet, or 0 if there is none.
func (s *Share) Serve(bytes, next int) {
	s.credit = max(s.credit-urgentWeight*int64(bytes), 0)
	if next == 0 {
		s.credit = 0
	}
	if s.credit == 0 || s.credit < urgentWeight*int64(next) {
		s.overtakes = 0
	}
}
