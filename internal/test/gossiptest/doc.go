// Package gossiptest tests protocols and memberships without sockets, in virtual time. It imports no protocol, so
// the tests of a protocol may use it from inside their package.
//
// # The conformance suite
//
// CheckProtocol and CheckMembership check everything that the core and the drivers expect of a row, which is the entry
// of a protocol or a membership in the catalog. The tests of package catalog call them for every row, so a protocol in
// the catalog needs no call of its own. Package protocoltest calls both for users, and also CheckWithoutMessages.
//
// The checks that draw random schedules run two seeds. In a test whose name begins with TestLong, they run the
// remaining seeds, up to the number that the flag -seeds gives. A failure prints the command that repeats it.
//
// # Tests of one protocol
//
// A Network runs many nodes. Its seed decides in which order packets arrive, so a test always runs in the same
// way:
//
//	net := gossiptest.NewNetwork(t, Protocol, "k=1", 1, gossiptest.Triangle())
//	net.StartTranscript()
//	key := net.Publish(1, "hello", 1)
//	net.Elapse(time.Second)
//	assert.True(t, net.HasDelivered(3, key))
//	assert.Equal(t, 4, net.Sent[gossip.Relay])
//	net.CheckTranscript() // compares with a file in testdata, which the flag -update writes
//
// A SingleNode is one node whose peers are played by the test.
//
// The package registers the flags -seeds and -update, so a test of this module must not declare them.
package gossiptest
