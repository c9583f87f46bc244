package judge

import "time"

// The limits of a run. doc/reference/limits.md lists them.
const (
	// MaxNodes is the largest number of nodes.
	MaxNodes = 1000
	// MaxClients is the largest number of clients of the workload.
	MaxClients = 10_000
	// MaxOperations limits the requests of the workload, and separately those of the probes.
	MaxOperations = 1_000_000
	// MaxFirstValue keeps all values within a signed integer of 32 bits.
	MaxFirstValue = 1_000_000_000
	// MaxTime limits each duration of a Config.
	MaxTime = 24 * time.Hour

	// maxLineSize is the longest line that a node may write, in bytes. In large networks it is lower, so that
	// the unfinished lines of all nodes stay within maxLinesSize.
	maxLineSize  = 8 << 20
	maxLinesSize = 512 << 20

	// maxBacklog limits the bytes of all packets that are in flight or wait for their receiver. Each packet
	// counts with packetOverhead more than its line.
	maxBacklog     = 128 << 20
	packetOverhead = 256

	// maxRecordSize limits the bytes of history.History.Packets. Later packets are counted, but not recorded.
	maxRecordSize = 128 << 20
	// recordedBodyLength is how many characters of its body a recorded packet keeps.
	recordedBodyLength = 80
	// maxReadsSize limits the bytes of the values of all reads. Only gaps between the values take space.
	maxReadsSize = 512 << 20
	// maxPacketTypes is how many values of the type field are distinguished.
	maxPacketTypes = 1000

	// maxExplainedValues limits the lost values for which a result has reasons, and maxReasons their product
	// with the number of nodes.
	maxExplainedValues = 1000
	maxReasons         = 100_000

	// excerptLength is how many characters of a program's line a message shows.
	excerptLength = 160
)
