// Package keytls makes the connections that leave a machine: TLS 1.3, in which both ends prove the key of
// their network.
//
// The key is a secret in a file. Everybody who has it derives the same key pair from it, and accepts no
// certificate of another. So there are no authorities, no names, and no dates on which clocks could disagree.
//
//	key, err := keytls.ReadKey(path)
//	conn, err := key.Dial(ctx, "10.0.0.2:7400")
//
// A connection to another machine breaks when that has been silent for 4 s.
package keytls
