// Package private holds the definitions that the public package protocol shares with the core, but does not export.
package private

// Sealed is embedded in a public interface that only this module may implement, so that the interface can gain methods.
type Sealed interface{ sealed() }

// Seal implements Sealed. It takes no memory as the first field of a struct.
type Seal struct{}

func (Seal) sealed() {}

// MaxNodeID is the largest ID that a node can have.
const MaxNodeID = 1 << 24

// Limits for topics. For comparison, Ethereum's topic names have about 60 bytes, and its nodes have about 200 topics.
const (
	MaxTopicLength = 128  // in bytes
	MaxTopics      = 1024 // subscriptions of one node
)
