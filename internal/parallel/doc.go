// Package parallel makes one request to each of many nodes or hosts, with a bound on the open requests.
//
//	errs := parallel.Each(ids, func(id int) error { return ping(ctx, id) })
package parallel
