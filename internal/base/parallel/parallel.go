package parallel

import "sync"

// Limit is the largest number of calls that Each makes at the same time. It bounds the number of open sockets: a call
// that sends a request to a node takes a socket or two.
const Limit = 128

// Each calls ask for all elements, at most Limit at the same time, and returns the results in the same order.
func Each[T, A any](list []T, ask func(T) A) []A {
	results := make([]A, len(list))
	var workers sync.WaitGroup
	slots := make(chan struct{}, Limit) // holds one value for each running call
	for i, element := range list {
		slots <- struct{}{}
		workers.Go(func() {
			results[i] = ask(element)
			<-slots
		})
	}
	workers.Wait()
	return results
}
