package parallel

import "context"

// Interruptible returns the result of work, or the error of ctx if ctx ends first. In that case the work is abandoned,
// but keeps running. Use it for calls that cannot be interrupted, such as opening a pipe that nobody writes to.
func Interruptible[T any](ctx context.Context, work func() (T, error)) (T, error) {
	type outcome struct {
		result T
		err    error
	}
	done := make(chan outcome, 1)
	go func() {
		result, err := work()
		done <- outcome{result, err}
	}()

	select {
	case o := <-done:
		return o.result, o.err
	case <-ctx.Done():
		var zero T
		return zero, ctx.Err()
	}
}
