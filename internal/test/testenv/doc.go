// Package testenv has what the tests of several packages share: the built programs, waiting for a condition,
// reserved ports, samples of cases, and the marker for long tests. Only tests import it.
//
//	func TestMain(m *testing.M) { os.Exit(testenv.Run(m)) }
//
//	func TestLongChaos(t *testing.T) {
//		testenv.Long(t)
//		cmd := exec.CommandContext(testenv.Patience(t), testenv.Program(t), "start-network")
//		...
//	}
package testenv
