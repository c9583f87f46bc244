package uplink

// These constants keep urgent packets from starving ordinary packets. Both values are our own choice.
const (
	// urgentWeight is how many urgent bytes leave for each ordinary byte while both wait, so ordinary packets
	// keep a tenth of the link.
	urgentWeight = 9
	// minOvertakes is how many urgent packets may always overtake an ordinary packet, however large they are. Even if
	// urgent packets use a link half of the time, 32 of them rarely come in a row. At such a load, they therefore
	// almost never have to yield to an ordinary packet.
	minOvertakes = 32
)

// Share decides when an ordinary packet leaves although urgent packets wait. It is a deficit round robin
// that tolerates bursts. The ordinary packets earn a credit for each urgent byte that overtakes them, and pay
// urgentWeight credits for each of their own bytes. The zero value is the state of a link on which no ordinary packet
// waits.
type Share struct {
	overtakes int   // the urgent packets that have overtaken since the ordinary packets last used up their credit
	credit    int64 // the credits that the ordinary packets have earned and not spent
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

// Serve counts ordinary bytes that leave. nextSize is the size of the next ordinary packet, or 0 if there is none.
func (s *Share) Serve(bytes, nextSize int) {
	s.credit = max(s.credit-urgentWeight*int64(bytes), 0)
	if nextSize == 0 {
		s.credit = 0 // credit is not saved for later packets
	}

	// When the credit does not cover the next packet, the turn of the ordinary packets is over.
	if s.credit == 0 || s.credit < urgentWeight*int64(nextSize) {
		s.overtakes = 0
	}
}
