// Package ctxtime waits on the real clock in a way that a context can interrupt. A loop that polls until
// its context ends looks like this:
//
//	for ctxtime.Sleep(ctx, time.Second) {
//		poll()
//	}
package ctxtime
