package judge

import "time"

// The limits of a run. doc/reference/limits.md lists the main ones.
const (
	// MaxNodes is the largest number of nodes.
	MaxNodes = 1000
	// MaxClients is the largest number of clients of the workload.
	MaxClients = 10_000
	// MaxOperations limits the requests of the workload, and separately those of the probes.
	MaxOperations = 1_000_000
	// MaxFirstValue limits Config.FirstValue, so that all values fit in a signed 32-bit integer.
	MaxFirstValue = 1_000_000_000
	// MaxTime limits each duration of a Config.
	MaxTime = 24 * time.Hour

	// maxLineSize is the longest line that a node may write, in bytes. In large networks the limit is lower, so
	// that the unfinished lines of all nodes together stay within maxUnfinishedSize.
	maxLineSize       = 8 << 20
	maxUnfinishedSize = 512 << 20

	// maxBacklog limits the bytes of all packets that are in flight or wait for their receiver. Each packet
	// counts as the length of its line plus packetOverhead.
	maxBacklog     = 128 << 20
	packetOverhead = 256

	// maxRecordSize limits the bytes of history.History.Packets and Calls. Later packets are counted, but not recorded.
	maxRecordSize = 128 << 20
	// recordedBodyLength is the longest body, in bytes, that a recorded packet keeps whole; see abridge.
	recordedBodyLength = 80
	// maxReadsSize limits the bytes that the history needs for the results of all reads. The results are stored
	// as ranges, so their size depends on the number of gaps, not of values.
	maxReadsSize = 512 << 20
	// maxPacketTypes is how many values of the type field are distinguished.
	maxPacketTypes = 1000

	// maxExplainedValues limits the number of lost values that a result explains. In a large network the limit is
	// lower: maxReasons divided by the number of nodes.
	maxExplainedValues = 1000
	maxReasons         = 100_000

	// excerptLength is how many characters of a program's line an error or a warning quotes.
	excerptLength = 160
	// shortExcerptLength is how many characters of a single JSON value or field name are quoted.
	shortExcerptLength = 40
)
