// Package parallel makes one request to each of many nodes or hosts, with a bound on the open requests. It also
// divides a computation among goroutines, and runs work that its caller may have to abandon.
//
//	errs := parallel.Each(ids, func(id int) error { return ping(ctx, id) })
package parallel
