package recording

import "slices"

// HeldValues says which value each node has for each key: held[node][key] is the index of that value's delivery in
// Recording.Deliveries.
type HeldValues map[int]map[string]int

// AddValue records that node has received the value text for key, and that the sender was from. The page shows each
// value of a key as a message, which replaces the message of the previous value. AddValue returns the index of the new
// value's message, or -1 if the node already had the value.
func (r *Recording) AddValue(held HeldValues, node, from int, at int64, key, text string) int {
	if delivery, has := held[node][key]; has {
		previous := r.Deliveries.Message[delivery]
		if r.Messages[previous].Text == text {
			return -1
		}
	}

	message := slices.IndexFunc(r.Messages, func(m Message) bool { return m.Key == key && m.Text == text })
	if message < 0 {
		message = len(r.Messages)
		r.Messages = append(r.Messages, Message{Text: text, Origin: node, At: at, Key: key})
	}

	hop := 0
	if senderDelivery, has := held[from][key]; has {
		hop = r.Deliveries.Hop[senderDelivery] + 1
	}

	if held[node] == nil {
		held[node] = make(map[string]int)
	}
	held[node][key] = len(r.Deliveries.At) // the index of the delivery that is added next
	r.Deliveries.Add(node, from, at, hop, message)
	return message
}
