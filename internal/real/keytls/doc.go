// Package keytls secures the connections between machines. It uses TLS 1.3, and both ends prove that they hold the
// key of their network.
//
// The key is a secret in a file. Every holder of the secret derives the same key pair from it, and accepts only
// certificates for that key pair. So there are no certificate authorities, no host names, and no expiry dates on which
// clocks could disagree.
//
//	key, err := keytls.ReadKey(path)
//	conn, err := key.Dial(ctx, "10.0.0.2:7400")
//
// A connection to another machine breaks when that machine has been silent for 4 s.
package keytls
