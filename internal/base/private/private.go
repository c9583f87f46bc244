// Package private has what the public package protocol shares with the core, but does not publish.
package private

// Sealed is embedded in a public interface that only this module implements, so that it can gain methods.
type Sealed interface{ sealed() }

// Seal implements Sealed. It takes no memory as the first field of a struct.
type Seal struct{}

func (Seal) sealed() {}

// MaxNodeID is the largest ID that a node can have.
const MaxNodeID = 1 << 24

// Limits for topics. Ethereum has names of about 60 bytes, and nodes with about 200 topics.
const (
	MaxTopicLength = 128  // bytes
	MaxTopics      = 1024 // subscriptions of one node
)
