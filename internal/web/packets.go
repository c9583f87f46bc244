package web

// packetKind says what a packet meant to its receiver.
type packetKind int

const (
	firstCopy packetKind = iota
	duplicate
	lost
	control // it carried no message
)

// packets are what nodes sent to each other.
type packets struct {
	From    []int        `json:"from"`
	To      []int        `json:"to"`
	Start   []int64      `json:"start"`
	End     []int64      `json:"end"`
	Kind    []packetKind `json:"kind"`
	Message []int        `json:"message"` // -1: none
}

// add returns the index of the new packet.
func (p *packets) add(from, to int, start, end int64, kind packetKind, message int) int {
	p.From, p.To = append(p.From, from), append(p.To, to)
	p.Start, p.End = append(p.Start, start), append(p.End, end)
	p.Kind, p.Message = append(p.Kind, kind), append(p.Message, message)
	return len(p.Kind) - 1
}
