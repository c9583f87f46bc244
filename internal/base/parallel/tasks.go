package parallel

import (
	"sync"
	"sync/atomic"
)

// Tasks calls work(worker, task) for the tasks 0 to tasks-1, on up to workers goroutines, and returns when all are
// done. The argument worker is the number of the goroutine, counted from 0.
func Tasks(workers, tasks int, work func(worker, task int)) {
	workers = min(workers, tasks)
	if workers <= 1 {
		for task := range tasks {
			work(0, task)
		}
		return
	}

	var next atomic.Int64
	var wg sync.WaitGroup
	for worker := range workers {
		wg.Go(func() {
			for {
				task := next.Add(1) - 1
				if task >= int64(tasks) {
					return
				}
				work(worker, int(task))
			}
		})
	}
	wg.Wait()
}
