package parallel

import "sync"

// Limit is the number of calls that Each makes at the same time. A request to a node takes a socket or two.
const Limit = 128

// Each calls ask for all elements, at most Limit at the same time, and returns the results in the same order.
func Each[T, A any](list []T, ask func(T) A) []A {
	results := make([]A, len(list))
	var workers sync.WaitGroup
	free := make(chan struct{}, Limit)
	for i, one := range list {
		free <- struct{}{}
		workers.Go(func() {
			results[i] = ask(one)
			<-free
		})
	}
	workers.Wait()
	return results
}
