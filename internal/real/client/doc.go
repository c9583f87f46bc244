// Package client talks to one node over a connection that stays open.
//
//	c, err := client.Dial(ctx, "127.0.0.1:7001")
//	defer c.Close()
//	accepted, err := c.Publish(ctx, "Hello World", 1)
//
// Use a Client in one goroutine at a time. Every call returns when its context ends. After any error except a
// RemoteError, the connection cannot be used any more.
package client
