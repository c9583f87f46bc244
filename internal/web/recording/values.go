package recording

import "slices"

// HeldValues has, by node and key, the delivery of the value that the node has.
type HeldValues map[int]map[string]int

// AddValue notes what a key reads as at a node. The page shows each value of a key as a message, which takes
// the place of the one before. AddValue returns that message, or -1 if the node had it already.
func (r *Recording) AddValue(held HeldValues, node, from int, at int64, key, text string) int {
	if old, has := held[node][key]; has && r.Messages[r.Deliveries.Message[old]].Text == text {
		return -1
	}
	isSame := func(m Message) bool { return m.Key == key && m.Text == text }
	message := slices.IndexFunc(r.Messages, isSame)
	if message < 0 {
		message, r.Messages = len(r.Messages), append(r.Messages, Message{text, node, at, key})
	}
	hop := 0
	if before, has := held[from][key]; has {
		hop = r.Deliveries.Hop[before] + 1
	}
	if held[node] == nil {
		held[node] = make(map[string]int)
	}
	held[node][key] = len(r.Deliveries.At)
	r.Deliveries.Add(node, from, at, hop, message)
	return message
}
