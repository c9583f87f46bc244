package statedir

import (
	"os"
	"time"
)

// StallVariable names the environment variable with which tests raise StallTimeout, as a duration such as 15s. On a
// machine that tests keep busy, a healthy node or its client can wait seconds for a CPU.
const StallVariable = "GOSSIP_TEST_STALL_TIMEOUT"

// StallTimeout returns how long to wait for the reply of a node that is using no CPU time. A healthy node replies
// within milliseconds.
func StallTimeout() time.Duration { return max(RaisedStallTimeout(), 2*time.Second) }

// RaisedStallTimeout returns the value of StallVariable, or 0 if no test has set it.
func RaisedStallTimeout() time.Duration {
	raised, _ := time.ParseDuration(os.Getenv(StallVariable))
	return raised
}
